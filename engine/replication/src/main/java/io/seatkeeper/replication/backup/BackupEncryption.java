package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Encrypts backups in the age format. A node has only public keys, so it cannot read its own
 * backups; {@link BackupDecryption} needs a private key that is kept elsewhere.
 *
 * @param recipients the public keys, any of whose private keys decrypts; none for no encryption
 */
public record BackupEncryption(List<String> recipients) {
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

  byte[] encrypt(byte[] plain) throws IOException {
    ByteArrayOutputStream encrypted = new ByteArrayOutputStream(plain.length + 1024);
    encrypt(new ByteArrayInputStream(plain), encrypted);
    return encrypted.toByteArray();
  }

  private void encrypt(InputStream plain, OutputStream to) throws IOException {
    List<RecipientStanzaWriter> writers =
        recipients.stream().map(BackupEncryption::recipientWriter).toList();
    try (OutputStream encrypting =
        Channels.newOutputStream(
            new StandardEncryptingChannelFactory()
                .newEncryptingChannel(Channels.newChannel(to), writers))) {
      plain.transferTo(encrypting);
    } catch (GeneralSecurityException e) {
      throw new IOException("encryption failed", e);
    }
  }

  /** Copies a file durably, in place of one that has the name. */
  void copy(Path from, Path to) throws IOException {
    if (isEnabled()) {
      try (InputStream plain = Files.newInputStream(from);
          OutputStream encrypted = Files.newOutputStream(to)) {
        encrypt(plain, encrypted);
      }
    } else {
      Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    }
    DurableFiles.syncFile(to);
  }

  /** The size of a file's copy, by the size of the file. */
  LongUnaryOperator encryptedSizeFunction() throws IOException {
    if (!isEnabled()) {
      return LongUnaryOperator.identity();
    }
    long header = encrypt(new byte[1]).length - 1L - TAG_BYTES;
    return bytes -> header + bytes + TAG_BYTES * Math.max(1, Math.ceilDiv(bytes, CHUNK_BYTES));
  }

  /** Encrypts a full backup into an empty directory. The manifest is written last. */
  public void encryptBackup(Path plain, Path target) throws IOException {
    ClusterBackup.prepareTarget(target);
    Path manifest = BackupManifest.file(plain);
    List<Path> files;
    try (Stream<Path> all = Files.walk(plain)) {
      files = all.filter(file -> Files.isRegularFile(file) && !file.equals(manifest)).toList();
    }
    for (Path file : files) {
      Path copy = target.resolve(plain.relativize(file).toString());
      DurableFiles.createDirectories(Objects.requireNonNull(copy.getParent()));
      copy(file, copy);
    }
    DurableFiles.syncDirectories(target);
    DurableFiles.replace(BackupManifest.file(target), encrypt(Files.readAllBytes(manifest)));
  }
}
