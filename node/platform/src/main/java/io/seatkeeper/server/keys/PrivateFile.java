package io.seatkeeper.server.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/** Files that contain keys. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Writes a file that only its owner can read, durably, as a whole or not at all. */
  public static void write(Path file, String text) throws IOException {
    Path tempFile =
        Files.createTempFile(
            Objects.requireNonNull(file.toAbsolutePath().getParent()),
            "." + file.getFileName(),
            "",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try {
      Files.writeString(tempFile, text, UTF_8);
      DurableFiles.syncFile(tempFile);
      DurableFiles.rename(tempFile, file);
    } finally {
      Files.deleteIfExists(tempFile);
    }
  }
}
