package io.seatkeeper.testbed.cluster;

import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory that is deleted recursively when it is closed. */
public record TemporaryFolder(Path path) implements ShutdownCleanup.Part {

  public static TemporaryFolder create(String prefix) {
    try {
      return new TemporaryFolder(Files.createTempDirectory(prefix));
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.BROKEN, "There is no room for temporary files: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    try {
      DurableFiles.deleteTree(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
