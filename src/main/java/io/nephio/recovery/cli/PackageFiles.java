package io.nephio.recovery.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.jgit.ignore.IgnoreNode;

/**
 * Finds the files that kpt reads in a package: YAML and JSON, also of its subpackages, except what
 * the {@code .krmignore} of each package names.
 */
record PackageFiles(Path root, Map<Path, IgnoreNode> ignored) {
  private static final List<String> ENDINGS = List.of(".yaml", ".yml", ".json");

  static List<Path> of(Path root) throws IOException {
    PackageFiles files = new PackageFiles(root, new HashMap<>());
    List<Path> found = new ArrayList<>();
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path file : tree.sorted().toList()) {
        String name = String.valueOf(file.getFileName());
        if (ENDINGS.stream().anyMatch(name::endsWith)
            && Files.isRegularFile(file)
            && !files.isIgnored(file)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  /** Asks only the package of the file: the ignore rules of a package end at its subpackages. */
  private boolean isIgnored(Path file) throws IOException {
    Path home = file.getParent();
    while (home != null && !home.equals(root) && !Files.exists(home.resolve("Kptfile"))) {
      home = home.getParent();
    }
    if (home == null) {
      return false;
    }
    Path inside = home.relativize(file);
    IgnoreNode rules = rules(home);
    for (int i = 1; i <= inside.getNameCount(); i++) {
      String path = inside.subpath(0, i).toString().replace('\\', '/');
      boolean directory = i < inside.getNameCount();
      if (path.equals(".git") || Boolean.TRUE.equals(rules.checkIgnored(path, directory))) {
        return true;
      }
    }
    return false;
  }

  private IgnoreNode rules(Path home) throws IOException {
    IgnoreNode known = ignored.get(home);
    if (known != null) {
      return known;
    }
    IgnoreNode rules = new IgnoreNode();
    Path file = home.resolve(".krmignore");
    if (Files.isRegularFile(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        rules.parse(in);
      }
    }
    ignored.put(home, rules);
    return rules;
  }
}
