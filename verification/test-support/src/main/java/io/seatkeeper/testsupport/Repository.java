package io.seatkeeper.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Locates files in the checkout from the tests of any module. */
public final class Repository {
  private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

  private Repository() {}

  /** The checkout's top folder, as an absolute path. */
  public static Path root() {
    Path start = Path.of("").toAbsolutePath();
    for (Path folder = start; folder != null; folder = folder.getParent()) {
      if (Files.exists(folder.resolve(".mvn/maven.config"))) {
        return folder;
      }
    }
    throw new IllegalStateException(start + " is not inside a checkout");
  }

  public static Path path(String relative) {
    return root().resolve(relative);
  }

  /** The folders of all modules, relative to the root. */
  public static List<String> modules() {
    try {
      return MODULE
          .matcher(Files.readString(path("pom.xml")))
          .results()
          .map(match -> match.group(1))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The production Java sources of a module, or of a group of modules such as {@code node}. */
  public static List<Path> mainSources(String folder) {
    List<Path> sources =
        modules().stream()
            .filter(module -> module.equals(folder) || module.startsWith(folder + "/"))
            .flatMap(module -> files(path(module + "/src/main/java")).stream())
            .toList();
    if (sources.isEmpty()) {
      throw new IllegalArgumentException("No module has sources below " + folder);
    }
    return sources;
  }

  private static List<Path> files(Path folder) {
    try (Stream<Path> paths = Files.walk(folder)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
