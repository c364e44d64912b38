# The operator as an image. Needs `mvn package` before; from the root of the repository:
#
#   docker build -f deploy/Dockerfile -t ghcr.io/nephio-project/recovery-operator:v0.1.0 .
#
# BASE is any image with a shell and its common programs, and a Java of 17 or newer with keytool on its PATH.
ARG BASE=docker.io/library/eclipse-temurin:25-jre
FROM ${BASE}
COPY target/recovery.jar deploy/recovery-operator /opt/recovery/
RUN chmod 0755 /opt/recovery/recovery-operator \
    && /opt/recovery/recovery-operator --archive \
    && chmod a+r /opt/recovery/*
# nobody, as a number: Kubernetes cannot tell by a name that it is not root.
USER 65534:65534
ENTRYPOINT ["/opt/recovery/recovery-operator"]
CMD ["operator"]
