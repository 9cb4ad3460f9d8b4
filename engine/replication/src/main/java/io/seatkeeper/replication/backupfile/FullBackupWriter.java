package io.seatkeeper.replication.backupfile;

import io.seatkeeper.replication.storage.DurableFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Writes the files of a full backup. It hashes and encrypts them on their way, so that plain text
 * reaches no disk, and nothing is signed that was read back from the backup's storage.
 */
public final class FullBackupWriter {
  private final Path root;
  private final Encryption encryption;
  private final Map<String, String> hashes = new TreeMap<>();

  @FunctionalInterface
  public interface Encryption {
    /** A stream for the plain text. Closing it closes the other. */
    OutputStream encrypting(OutputStream out) throws IOException;
  }

  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  public FullBackupWriter(Path root, Encryption encryption) {
    this.root = root.toAbsolutePath().normalize();
    this.encryption = encryption;
  }

  public static FullBackupWriter unencrypted(Path root) {
    return new FullBackupWriter(root, out -> out);
  }

  public Path root() {
    return root;
  }

  /** Writes a new file below the root. */
  public void write(Path file, Content content) throws IOException {
    DurableFiles.createDirectories(Objects.requireNonNull(file.getParent()));
    MessageDigest digest = BackupKeys.newDigest();
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
        OutputStream plaintext = encryption.encrypting(out)) {
      content.writeTo(new DigestOutputStream(plaintext, digest));
    }
    DurableFiles.syncFile(file);
    hashes.put(root.relativize(file).toString(), HexFormat.of().formatHex(digest.digest()));
  }

  /** The SHA-256 of each file's plain text, by its path below the root. */
  public Map<String, String> hashes() {
    return Map.copyOf(hashes);
  }

  /** Writes the last file, which appears only once all others are durable. */
  public void finish(Path file, byte[] content) throws IOException {
    DurableFiles.syncDirectories(root);
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    try (OutputStream plaintext = encryption.encrypting(buffer)) {
      plaintext.write(content);
    }
    DurableFiles.replace(file, buffer.toByteArray());
  }
}
