package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.PayloadException;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a plain copy of a backup that {@link BackupEncryption} has encrypted. */
public final class BackupDecryption {
  private static final int MAX_LISTINGS = 10;

  private static final byte[] AGE = "age-encryption.org/v1".getBytes(US_ASCII);
  private static final String PRIVATE_KEY = "AGE-SECRET-KEY-1";

  private final List<RecipientStanzaReader> identities = new ArrayList<>();
  private @Nullable StorageException firstFailure;
  private boolean decryptedAny;

  /**
   * Reads the private keys in a file that age-keygen wrote.
   *
   * @throws StorageException when it has none
   */
  public BackupDecryption(Path identityFile) throws IOException {
    // Whatever the encoding: a key has only letters, digits and hyphens.
    String text = Files.readString(identityFile, ISO_8859_1).replace("\0", "");
    for (MatchResult key :
        Pattern.compile(PRIVATE_KEY + "[0-9A-Z]*").matcher(text).results().toList()) {
      try {
        identities.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key.group()));
      } catch (GeneralSecurityException | RuntimeException _) {
        throw new StorageException(identityFile + " has an incomplete or mistyped private key.");
      }
    }
    if (identities.isEmpty()) {
      throw new StorageException(
          identityFile
              + " has no private key of the supported kind, X25519, which begins with "
              + PRIVATE_KEY
              + ".");
    }
  }

  /** Whether a full backup, or any node's part of a continuous one, is encrypted. */
  public static boolean isNeeded(Path backup) throws IOException {
    for (ClusterBackupFolder cluster : ClusterBackupFolder.listIn(backup)) {
      if (cluster.nodeFolders().stream().anyMatch(BackupDecryption::isEncryptedFolder)) {
        return true;
      }
    }
    Path manifest = BackupManifest.file(backup);
    return isAgeFile(manifest);
  }

  private static boolean isEncryptedFolder(Path node) {
    return String.valueOf(node.getFileName()).contains(BackupEncryption.FOLDER_MARK);
  }

  static boolean isAgeFile(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(AGE.length), AGE);
    }
  }

  /**
   * Copies a backup. Nodes may be writing to it meanwhile. In a continuous backup, a file that
   * cannot be decrypted is copied as it is: it then counts as damaged, and may not be needed.
   *
   * @throws StorageException when a file of a full backup cannot be decrypted, or no file can
   */
  public void copyDecrypted(Path backup, Path target) throws IOException {
    List<ClusterBackupFolder> clusters = ClusterBackupFolder.listIn(backup);
    if (clusters.isEmpty()) {
      copyTree(backup, target, 1);
    }
    for (ClusterBackupFolder cluster : clusters) {
      copyTree(cluster.path(), target.resolve(String.valueOf(cluster.path().getFileName())), 1);
    }
    if (firstFailure != null && (clusters.isEmpty() || !decryptedAny)) {
      throw firstFailure;
    }
  }

  /** The same, but of a continuous backup only the personal data. */
  public void copyPersonalData(Path backup, Path target) throws IOException {
    List<ClusterBackupFolder> clusters = ClusterBackupFolder.listIn(backup);
    if (clusters.isEmpty()) {
      copyDecrypted(backup, target);
    }
    for (ClusterBackupFolder cluster : clusters) {
      Path copy = target.resolve(String.valueOf(cluster.path().getFileName()));
      for (Path node : cluster.nodeFolders()) {
        Path people = node.resolve(NodeIdentity.PEOPLE);
        if (Files.isDirectory(people)) {
          copyTree(people, copy.resolve(cluster.path().relativize(people).toString()), 1);
        }
      }
    }
    if (firstFailure != null && !decryptedAny) {
      throw firstFailure;
    }
  }

  private void copyTree(Path from, Path to, int attempt) throws IOException {
    Files.createDirectories(to);
    List<Path> children;
    try (Stream<Path> all = Files.list(from)) {
      children = all.sorted().toList();
    }
    // In this order, the audit logs are copied after the states that need them.
    for (Path child : children) {
      String name = String.valueOf(child.getFileName());
      try {
        if (Files.isDirectory(child)) {
          copyTree(child, to.resolve(name), 1);
        } else if (!name.endsWith(LogBackupWriter.UNFINISHED)) {
          copyFile(child, to.resolve(name));
        }
      } catch (NoSuchFileException e) {
        if (!Files.isSymbolicLink(child)) {
          if (attempt == MAX_LISTINGS) {
            throw new IOException("The files in " + from + " keep changing. Try again.", e);
          }
          // It has expired since it was listed, and what replaces it was not listed.
          DurableFiles.deleteTree(to);
          copyTree(from, to, attempt + 1);
          return;
        }
      }
    }
  }

  private void copyFile(Path from, Path to) throws IOException {
    try (InputStream in = Files.newInputStream(from);
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(to))) {
      if (isAgeFile(from)) {
        decrypt(from, in, out);
      } else if (BackupSegment.isEncrypted(from)) {
        BackupSegment.decrypt(
            from, out, batch -> decrypt(from, new ByteArrayInputStream(batch), out));
      } else {
        in.transferTo(out);
      }
    } catch (StorageException e) {
      firstFailure = Objects.requireNonNullElse(firstFailure, e);
      Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private void decrypt(Path file, InputStream in, OutputStream out) throws IOException {
    try (InputStream plain =
        Channels.newInputStream(
            new StandardDecryptingChannelFactory()
                .newDecryptingChannel(Channels.newChannel(in), identities))) {
      plain.transferTo(out);
      decryptedAny = true;
    } catch (UnsupportedRecipientStanzaException e) {
      throw new StorageException(
          file + " was encrypted for another key. Add that private key to the identity file.", e);
    } catch (GeneralSecurityException | PayloadException | RuntimeException e) {
      // Jagged reports some malformed headers with unchecked exceptions.
      throw new StorageException(file + " is damaged and cannot be decrypted.", e);
    }
  }
}
