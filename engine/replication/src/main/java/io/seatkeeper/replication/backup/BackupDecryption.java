package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.PayloadException;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.storage.StorageException;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decrypts the files of one backup that {@link BackupEncryption} has encrypted. */
public final class BackupDecryption {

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
   * Replaces the private copy of a file with its plain text. One that cannot be decrypted stays as
   * it is, and so counts as damaged.
   *
   * @param original the backup's file, for messages
   */
  void decryptInPlace(Path copy, Path original) throws IOException {
    boolean isWhole = isAgeFile(copy);
    if (!isWhole && !BackupSegment.isEncrypted(copy)) {
      return;
    }
    Path plainFile = copy.resolveSibling("plain" + LogBackupWriter.UNFINISHED);
    try (InputStream in = Files.newInputStream(copy);
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(plainFile))) {
      if (isWhole) {
        decrypt(original, in, out);
      } else {
        BackupSegment.decrypt(
            copy, out, batch -> decrypt(original, new ByteArrayInputStream(batch), out));
      }
    } catch (StorageException e) {
      firstFailure = Objects.requireNonNullElse(firstFailure, e);
      Files.delete(plainFile);
      return;
    }
    Files.move(plainFile, copy, StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * Throws the first failure, unless some file was decrypted and that is enough.
   *
   * @param needsAll whether every file must have been decrypted
   */
  void requireSuccess(boolean needsAll) {
    if (firstFailure != null && (needsAll || !decryptedAny)) {
      throw firstFailure;
    }
  }

  private void decrypt(Path file, InputStream in, OutputStream out) throws IOException {
    try (InputStream plaintext =
        Channels.newInputStream(
            new StandardDecryptingChannelFactory()
                .newDecryptingChannel(Channels.newChannel(in), identities))) {
      plaintext.transferTo(out);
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
