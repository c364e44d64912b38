package io.nephio.recovery.cli;

import io.nephio.recovery.api.PolicyDuration;
import io.nephio.recovery.record.RecordFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Deletes old records from a work tree. A person has to commit that. */
@Command(
    name = "prune",
    description =
        "Deletes records under recovery/ of a work tree that expired long ago, and prints them.",
    exitCodeList = {"0:done", "1:cannot read or delete", "2:wrong usage"})
final class PruneCommand extends TerminalCommand {
  private static final String RECORDS = "recovery";

  @Parameters(paramLabel = "DIR", description = "root of the work tree")
  @Nullable Path root;

  @Option(
      names = "--older-than",
      paramLabel = "DURATION",
      description = "how long ago they expired, 30 days is 720h (default: ${DEFAULT-VALUE})")
  String age = "720h";

  @Option(names = "--dry-run", description = "only print them")
  boolean dry;

  @Override
  public Integer call() throws IOException {
    PrintWriter out = commandLine().getOut();
    Path tree = Objects.requireNonNull(root, "required by picocli");
    if (!Files.isDirectory(tree)) {
      throw new IllegalArgumentException(tree + ": no such folder");
    }
    Instant before = Instant.now().minus(minimumAge().duration());
    for (Path record : records(tree.resolve(RECORDS))) {
      if (RecordFile.expiresAt(Files.readString(record)).filter(before::isAfter).isPresent()) {
        if (!dry) {
          Files.delete(record);
        }
        out.println(tree.relativize(record));
      }
    }
    out.flush();
    return 0;
  }

  private PolicyDuration minimumAge() {
    try {
      return new PolicyDuration(age);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(commandLine(), "--older-than: " + e.getMessage());
    }
  }

  /**
   * Returns the records, which are stored in one folder per cluster. Ignores symbolic links,
   * because they lead elsewhere.
   */
  private static List<Path> records(Path folder) throws IOException {
    if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(folder, 2)) {
      return all.filter(p -> Files.isRegularFile(p, LinkOption.NOFOLLOW_LINKS))
          .filter(p -> p.toString().endsWith(".yaml"))
          .sorted()
          .toList();
    }
  }
}
