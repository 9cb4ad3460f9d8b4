package io.seatkeeper.testbed.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** An HAProxy process that ends with this program. */
final class HaproxyProcess {
  private HaproxyProcess() {}

  static Optional<Path> findExecutable() {
    return ExecutableFinder.find("haproxy");
  }

  static AttachedProcess start(Path program, Path config, Path log) throws IOException {
    return AttachedProcess.start(List.of(program.toString(), "-db", "-f", config.toString()), log);
  }
}
