package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.keys.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file in a data directory that keeps the first workspace's keys until they have been shown.
 *
 * <p>The log has only their digests. A node that dies between creating the workspace and showing
 * its keys shows them at its next start.
 */
final class InitialKeysFile {
  private static final String NAME = "keys.untold";

  private final Path file;

  InitialKeysFile(Path dataDirectory) {
    file = dataDirectory.resolve(NAME);
  }

  /** Returns the keys that have not been shown yet; null if there are none. */
  @Nullable WorkspaceKeys read() throws IOException {
    if (!Files.exists(file)) {
      return null;
    }
    List<String> lines = Files.readAllLines(file, US_ASCII);
    return new WorkspaceKeys(lines.get(0), Mode.valueOf(lines.get(1)), lines.get(2), lines.get(3));
  }

  /** Keeps keys, durably, in a file that only its owner can read. */
  void write(WorkspaceKeys keys) throws IOException {
    PrivateFile.write(
        file,
        String.join(
            "\n", keys.workspace(), keys.mode().name(), keys.secretKey(), keys.publicKey() + "\n"));
  }

  /** Called once the keys have been shown, or if they belong to no workspace. */
  void delete() throws IOException {
    Files.deleteIfExists(file);
  }
}
