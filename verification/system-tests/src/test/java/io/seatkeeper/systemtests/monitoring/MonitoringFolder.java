package io.seatkeeper.systemtests.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The operators' folder {@code deploy/monitoring}, or a copy of it that a test changes. */
public final class MonitoringFolder {
  private static final Path ORIGINAL = Repository.path("deploy/monitoring");

  private final Path path;

  private MonitoringFolder(Path path) {
    this.path = path;
  }

  /** The folder itself, to be read. */
  static MonitoringFolder original() {
    return new MonitoringFolder(ORIGINAL);
  }

  /** A copy of it in a folder that need not be there. */
  public static MonitoringFolder copy(Path to) throws IOException {
    for (Path file : filesUnder(ORIGINAL)) {
      Path target = to.resolve(ORIGINAL.relativize(file).toString());
      Files.createDirectories(target.resolveSibling(""));
      Files.copy(file, target);
    }
    return new MonitoringFolder(to);
  }

  private static List<Path> filesUnder(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** A file of it. */
  public Path file(String name) {
    return path.resolve(name);
  }

  /** The files of one of its folders, in order. */
  List<Path> files(String folder) {
    try {
      return filesUnder(path.resolve(folder));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The text of a file of it. */
  String text(String name) throws IOException {
    return Files.readString(file(name), UTF_8);
  }

  /** Puts other words into a file. */
  public MonitoringFolder change(String name, String from, String to) throws IOException {
    assertThat(text(name)).contains(from);
    Files.writeString(file(name), text(name).replace(from, to), UTF_8);
    return this;
  }

  /** Has Alertmanager send to these. */
  public MonitoringFolder sendTo(URI pages, URI tickets) throws IOException {
    return change("alertmanager.yml", "'${SEATKEEPER_PAGE_WEBHOOK}'", "'" + pages + "'")
        .change("alertmanager.yml", "'${SEATKEEPER_TICKET_WEBHOOK}'", "'" + tickets + "'");
  }
}
