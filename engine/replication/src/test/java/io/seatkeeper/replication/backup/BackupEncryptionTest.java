package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups that their node cannot read. */
final class BackupEncryptionTest {
  @TempDir private Path root;
  private KeyPair keys;
  private BackupEncryption encryption;

  @BeforeEach
  void makeKeys() throws GeneralSecurityException {
    keys = new X25519KeyPairGenerator().generateKeyPair();
    KeyPair other = new X25519KeyPairGenerator().generateKeyPair();
    encryption =
        new BackupEncryption(List.of(keys.getPublic().toString(), other.getPublic().toString()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 131_072, 300_000})
  void shouldPredictTheSizeOfAFileAndDecryptIt(int size) throws Exception {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    Path encrypted = emptyBackup().resolve("file");

    encryption.copy(Files.write(root.resolve("file"), content), encrypted);

    assertThat(Files.size(encrypted))
        .isEqualTo(encryption.encryptedSizeFunction().applyAsLong(size));
    assertThat(decrypt(root.resolve("encrypted"), keys).resolve("file")).hasBinaryContent(content);
  }

  @Test
  void shouldContinueAnEncryptedBackupAfterARestart() throws Exception {
    Path folder = Files.createDirectory(root.resolve("backups"));
    backUpWhile(folder, "first-workspace");
    long content = backUpWhile(folder, "second-workspace");

    BackupContents restored =
        RestorePoint.find(decrypt(folder, keys), null).contentsAtRestorePoint();

    assertThat(restored.catalogue().contentHash()).isEqualTo(content);
    assertThat(ClusterBackupFolder.listIn(folder).getFirst().nodeFolders()).hasSize(1);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("-workspace");
      }
    }
  }

  @Test
  void shouldFindNoGapWhereTheKeysChanged() throws Exception {
    Path folder = Files.createDirectory(root.resolve("backups"));
    BackupEncryption later = encryption;
    encryption = BackupEncryption.NONE;
    backUpWhile(folder, "first-workspace");
    long point = RestorePoint.find(folder, null).wallMillis();
    encryption = later;
    backUpWhile(folder, "second-workspace");

    assertThat(RestorePoint.find(decrypt(folder, keys), point).condition().losses()).isEmpty();
  }

  @Test
  void shouldNameAWrongKeyAsTheCause() throws Exception {
    Path folder = encryptedFile();

    assertThatThrownBy(() -> decrypt(folder, new X25519KeyPairGenerator().generateKeyPair()))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("another key");
  }

  @Test
  void shouldRejectATruncatedFile() throws Exception {
    Path folder = encryptedFile();
    byte[] bytes = Files.readAllBytes(folder.resolve("file"));
    Files.write(folder.resolve("file"), Arrays.copyOf(bytes, bytes.length - 1));

    assertThatThrownBy(() -> decrypt(folder, keys)).hasMessageContaining("damaged");
  }

  @Test
  void shouldRejectAPrivateKeyAsARecipientWithoutShowingIt() {
    assertThatThrownBy(() -> new BackupEncryption(List.of(keys.getPrivate().toString())))
        .hasMessage("must be a public key from age-keygen, which begins with age1")
        .hasNoCause();
  }

  @ParameterizedTest
  @ValueSource(strings = {"age1pq1", "age1yubikey1", "ssh-ed25519 "})
  void shouldReportWhichKindOfKeyIsSupported(String prefix) {
    assertThatThrownBy(() -> new BackupEncryption(List.of(prefix + "q".repeat(1950))))
        .hasMessageContaining("age-keygen -pq=false");
  }

  private Path emptyBackup() throws IOException {
    Path folder = Files.createDirectory(root.resolve("encrypted"));
    Files.createFile(folder.resolve("manifest"));
    return folder;
  }

  private Path encryptedFile() throws IOException {
    Path folder = emptyBackup();
    encryption.copy(Files.write(root.resolve("file"), new byte[100_000]), folder.resolve("file"));
    return folder;
  }

  /** Creates a workspace on a node that is backed up, and returns the hash of its state. */
  private long backUpWhile(Path folder, String workspace) {
    BackupSettings settings =
        new BackupSettings(folder, 20, BackupSettings.KEEP_MILLIS, encryption);
    try (Node node =
            Node.open(
                NodeConfig.in(root.resolve("data")),
                (stop, cause) -> {
                  throw new AssertionError(stop.line(), cause);
                });
        ContinuousBackup _ = ContinuousBackup.start(node, settings, "n1")) {
      String hash = "%064x".formatted(workspace.length());
      CreateWorkspace create =
          new CreateWorkspace(
              workspace, Mode.TEST, hash, "f" + hash.substring(1), Bytes.copyOf(new byte[32]));
      assertThat(node.shard().submit(Request.unkeyed(create)).join().outcome())
          .isNotInstanceOf(Rejected.class);
      return node.shard().read(ShardView::contentHash);
    }
  }

  /** With a file as a Windows editor saves it, whose first key is another one. */
  private Path decrypt(Path backup, KeyPair identity) throws Exception {
    String unused = new X25519KeyPairGenerator().generateKeyPair().getPrivate().toString();
    Path file = root.resolve("identity");
    Files.writeString(
        file,
        "# two keys\r\n" + unused + "\r\n" + identity.getPrivate() + "\r\n",
        StandardCharsets.UTF_16);
    new BackupCopier(new BackupDecryption(file), BackupKeys.NONE)
        .copy(backup, root.resolve("plain"), false);
    return root.resolve("plain");
  }
}
