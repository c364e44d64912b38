package io.nephio.recovery.cli;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Settings for a process that waits most of the time. They are no options of Java, because a jar
 * cannot bring any.
 */
final class JavaSettings {
  /** Hands nothing to the second compiler. The first one takes it instead. */
  private static final String DIRECTIVES = "[{match: \"*.*\", c2: {Exclude: true}}]";

  private JavaSettings() {}

  /** Sets them, before the first connection is made. Options of Java come first. */
  static void apply() {
    // With fewer than two threads in its common pool, Java 17 starts one for each answer.
    System.getProperties().putIfAbsent("java.util.concurrent.ForkJoinPool.common.parallelism", "2");
    if (!System.getProperty("java.vm.info", "").contains("emulated-client")) {
      excludeSecondCompiler();
    }
  }

  /**
   * Leaves out the compiler that optimizes. It would go on for minutes with what runs a few times a
   * minute, and take more time than all the rest. Another virtual machine may not know it.
   */
  private static void excludeSecondCompiler() {
    try {
      Path file = Files.createTempFile("recovery", ".json");
      try {
        Files.writeString(file, DIRECTIVES);
        var unused =
            ManagementFactory.getPlatformMBeanServer()
                .invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"),
                    "compilerDirectivesAdd",
                    new Object[] {new String[] {file.toString()}},
                    new String[] {String[].class.getName()});
      } finally {
        Files.delete(file);
      }
    } catch (JMException | IOException e) {
      // It only costs processor time.
    }
  }
}
