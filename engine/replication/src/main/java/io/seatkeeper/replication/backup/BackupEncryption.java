package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;

/**
 * Encrypts backups in the age format. A node has only public keys, so it cannot read its own
 * backups; {@link BackupDecryption} needs a private key that is kept elsewhere.
 *
 * @param recipients the public keys, any of whose private keys decrypts; none for no encryption
 */
public record BackupEncryption(List<String> recipients) implements FullBackupWriter.Encryption {
  public static final BackupEncryption NONE = new BackupEncryption(List.of());

  /** Marks the name of a node's encrypted backup folder. */
  static final String FOLDER_MARK = ".age-";

  /** Bech32 data has no 1, so a second one ends a longer prefix such as age1pq. */
  private static final Pattern OTHER_KIND = Pattern.compile("age1[a-z0-9-]+1|ssh-");

  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int TAG_BYTES = 16;

  /**
   * @throws IllegalArgumentException when a recipient is not a public key
   */
  public BackupEncryption {
    recipients = recipients.stream().map(String::strip).sorted().distinct().toList();
    recipients.forEach(BackupEncryption::recipientWriter);
  }

  private static RecipientStanzaWriter recipientWriter(String recipient) {
    if (OTHER_KIND.matcher(recipient).lookingAt()) {
      throw new IllegalArgumentException(
          "must be an X25519 key from 'age-keygen -pq=false', not a post-quantum, plugin or SSH"
              + " key");
    }
    try {
      return X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
    } catch (GeneralSecurityException | RuntimeException _) {
      // Without the value or the cause: it may be a private key.
      throw new IllegalArgumentException(
          "must be a public key from age-keygen, which begins with age1");
    }
  }

  public boolean isEnabled() {
    return !recipients.isEmpty();
  }

  /** Ends the name of a node's folder, so that a change of keys begins a new backup. */
  String folderSuffix() {
    String keys = UUID.nameUUIDFromBytes(String.join(" ", recipients).getBytes(UTF_8)).toString();
    return isEnabled() ? FOLDER_MARK + keys.substring(0, 8) : "";
  }

  byte[] encrypt(byte[] plaintext) throws IOException {
    ByteArrayOutputStream ciphertext = new ByteArrayOutputStream(plaintext.length + 1024);
    try (OutputStream out = encrypting(ciphertext)) {
      out.write(plaintext);
    }
    return ciphertext.toByteArray();
  }

  @Override
  public OutputStream encrypting(OutputStream out) throws IOException {
    if (!isEnabled()) {
      return out;
    }
    List<RecipientStanzaWriter> writers =
        recipients.stream().map(BackupEncryption::recipientWriter).toList();
    try {
      return Channels.newOutputStream(
          new StandardEncryptingChannelFactory()
              .newEncryptingChannel(Channels.newChannel(out), writers));
    } catch (GeneralSecurityException e) {
      throw new IOException("encryption failed", e);
    }
  }

  /** Copies a file durably, in place of one that has the name. Returns the SHA-256 of the copy. */
  byte[] copy(Path from, Path to) throws IOException {
    MessageDigest digest = BackupKeys.newDigest();
    Files.deleteIfExists(to);
    try (InputStream in = Files.newInputStream(from);
        OutputStream out = Files.newOutputStream(to, StandardOpenOption.CREATE_NEW);
        OutputStream plaintext = encrypting(new DigestOutputStream(out, digest))) {
      in.transferTo(plaintext);
    }
    DurableFiles.syncFile(to);
    return digest.digest();
  }

  /** The size of a file's copy, by the size of the file. */
  LongUnaryOperator encryptedSizeFunction() throws IOException {
    if (!isEnabled()) {
      return LongUnaryOperator.identity();
    }
    long header = encrypt(new byte[1]).length - 1L - TAG_BYTES;
    return bytes -> header + bytes + TAG_BYTES * Math.max(1, Math.ceilDiv(bytes, CHUNK_BYTES));
  }
}
