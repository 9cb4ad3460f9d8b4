package io.seatkeeper.testbed.cluster;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates third-party programs installed on this machine. */
public final class ExecutableFinder {
  private static final List<String> USUAL_FOLDERS = List.of("/usr/sbin", "/usr/local/sbin");

  private ExecutableFinder() {}

  /** Tries the names in order of preference. */
  public static Optional<Path> find(String... names) {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    List<String> folders =
        Stream.concat(Stream.of(path.split(File.pathSeparator)), USUAL_FOLDERS.stream())
            .filter(folder -> !folder.isEmpty())
            .toList();
    return Stream.of(names)
        .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
