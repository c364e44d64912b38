package io.nephio.recovery.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.FieldLimits;
import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.clusters.ApiErrors;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes events, which {@code kubectl describe} shows, and logs them. */
record EventRecorder(KubernetesClient client, String instance, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger("io.nephio.recovery.Events");
  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);
  private static final int MAX_NOTE_BYTES = 1000;
  private static final int MAX_NAME_LENGTH = 240;

  enum Type {
    Normal,
    Warning
  }

  /** Writes an event. If that fails, only the event is lost. */
  void record(HasMetadata about, Type type, String reason, String action, String note) {
    String name = about.getMetadata().getName();
    LOG.info("{} {}: {}: {}", about.getKind(), name, reason, note);
    Event event =
        new EventBuilder()
            .withNewMetadata()
            .withNamespace(about.getMetadata().getNamespace())
            .withGenerateName(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)) + "-")
            .endMetadata()
            .withEventTime(new MicroTime(MICROS.format(clock.instant())))
            .withReportingController(WellKnownNames.REPORTING_CONTROLLER)
            .withReportingInstance(instance)
            .withType(type.name())
            .withReason(reason)
            .withAction(action)
            .withNote(fit(note, MAX_NOTE_BYTES))
            .withNewRegarding()
            .withApiVersion(about.getApiVersion())
            .withKind(about.getKind())
            .withNamespace(about.getMetadata().getNamespace())
            .withName(name)
            .withUid(about.getMetadata().getUid())
            .endRegarding()
            .build();
    try {
      client.events().v1().events().resource(event).create();
    } catch (KubernetesClientException e) {
      LOG.warn("the event {} of {} could not be written: {}", reason, name, ApiErrors.text(e));
    }
  }

  private static String fit(String note, int length) {
    String cut = FieldLimits.truncate(note, length);
    boolean fits = cut.getBytes(StandardCharsets.UTF_8).length <= MAX_NOTE_BYTES;
    return fits ? cut : fit(note, length - 20);
  }
}
