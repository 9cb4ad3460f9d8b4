package io.seatkeeper.server.restore.offline;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.backup.BackupCopier;
import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.coordination.BackupSigning;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.offline.ClusterRestore.OnLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A forger replaces parts of a backup with those of a node whose API keys are the forger's. */
@Tag("integration")
class ForgedBackupTest {
  @TempDir private static Path root;
  @TempDir private Path folder;

  @BeforeAll
  static void makeBackups() throws Exception {
    var _ = SampleBackups.make(root.resolve("owner"), BackupEncryption.NONE);
    try (TestServer forger = TestServer.start(TestServer.config(root.resolve("forger/data")))) {
      forger.awaitPersonalData();
      forger.backUpTo(root.resolve("forger/full"));
    }
  }

  @Test
  void shouldAcceptEveryFileOfTheOwnersBackups() throws Exception {
    for (String kind : List.of("full", "continuous")) {
      BackupCopier.Report report = check(root.resolve("owner").resolve(kind));

      assertThat(report.rejected()).isEmpty();
      assertThat(report.omitted()).isEmpty();
    }
  }

  @Test
  void shouldRejectTheForgersOwnBackup() {
    assertThatThrownBy(() -> check(root.resolve("forger/full")))
        .hasMessageContaining("is signed by an unknown sealing key");
  }

  @Test
  void shouldRejectABackupWithoutASignature() throws Exception {
    Path backup = rewritten("forger/full", text -> text.replaceFirst("signature .*\n", ""));

    assertThat(new FullBackup(backup).condition().damage()).as("unchecked").isEmpty();
    assertThatThrownBy(() -> check(backup)).hasMessageContaining("is not signed");
  }

  @Test
  void shouldRejectAnotherSnapshotUnderTheOwnersSignature() throws Exception {
    String own = sha256(Files.readAllBytes(root.resolve("owner/full/main/snapshot")));
    String forged = sha256(Files.readAllBytes(root.resolve("forger/full/main/snapshot")));
    Path backup = rewritten("owner/full", text -> text.replace(own, forged));
    Files.copy(
        root.resolve("forger/full/main/snapshot"),
        backup.resolve("main/snapshot"),
        REPLACE_EXISTING);

    assertThatThrownBy(() -> check(backup)).hasMessageContaining("does not match its signature");
  }

  @Test
  void shouldRejectALineAfterTheSignature() throws Exception {
    Path backup = rewritten("owner/full", text -> text + "shards 2\n");

    assertThatThrownBy(() -> check(backup)).hasMessageContaining("is not signed");
  }

  @Test
  void shouldKeepEveryChangedFileOfAContinuousBackupOutOfTheRestore() throws Exception {
    Path backup = folder.resolve("backup");
    DurableFiles.copyTree(root.resolve("owner/continuous"), backup);
    List<Path> restored =
        files(backup).stream()
            .filter(file -> !file.toString().matches(".*/(signatures/.*|deleted-events)"))
            .toList();
    assertThat(restored).hasSizeGreaterThan(8);
    for (Path file : restored) {
      byte[] intact = Files.readAllBytes(file);
      Files.write(file, (new String(intact, ISO_8859_1) + "the forger's").getBytes(ISO_8859_1));

      assertThat(check(backup).rejected())
          .containsExactly(file + " has an end that is not signed.");
      for (Path copy : files(folder.resolve("copy"))) {
        assertThat(Files.readString(copy, ISO_8859_1)).doesNotContain("the forger's");
      }
      Files.write(file, intact);
    }
  }

  @Test
  void shouldRepeatNoErasureThatOnlyAForgedBackupRecords() throws Exception {
    Path own = folder.resolve("backups/own");
    DurableFiles.copyTree(root.resolve("owner/full"), own);
    DurableFiles.copyTree(root.resolve("forger/full"), folder.resolve("backups/forged"));
    FullBackup source = new FullBackup(own);
    OtherBackups.Keys keys = new OtherBackups.Keys(null, ownersKeys(), folder);

    LaterErasures erasures = new OtherBackups(own, keys).readErasures(null, source.condition());

    assertThat(
            ClusterRestore.restore(
                    source,
                    SealingKeys.NONE,
                    folder.resolve("data"),
                    TimeSource.SYSTEM,
                    erasures,
                    OnLoss.FAIL)
                .notices())
        .anyMatch(notice -> notice.contains("forged is signed by an unknown sealing key"));
  }

  @Test
  void shouldHaveTheNodesOfAClusterSignItsBackup() throws Exception {
    Path backup = folder.resolve("full");
    try (RestoreFixture cluster = RestoreFixture.inCluster(folder);
        ClusterSetup setup = new ClusterSetup(cluster.server.server().config().node())) {
      setup.backup(
          FullBackupWriter.unencrypted(backup), hash -> BackupSigning.request(setup, hash));

      BackupCopier copier = new BackupCopier(null, SavedKeys.of(cluster.server).backupKeys());
      assertThat(copier.copy(backup, folder.resolve("copy"), false).unusedKeys()).isEmpty();
    }
  }

  private BackupCopier.Report check(Path backup) throws IOException {
    DurableFiles.deleteTree(folder.resolve("copy"));
    return new BackupCopier(null, ownersKeys()).copy(backup, folder.resolve("copy"), false);
  }

  private static BackupKeys ownersKeys() throws IOException {
    return SealingKeys.readIn(root.resolve("owner/data")).backupKeys();
  }

  /** A copy of a full backup with another manifest, whose checksum is right. */
  private Path rewritten(String source, UnaryOperator<String> change) throws IOException {
    Path backup = folder.resolve("backup");
    DurableFiles.copyTree(root.resolve(source), backup);
    Path manifest = backup.resolve("manifest");
    String text = change.apply(Files.readString(manifest).replaceFirst("check .*\n", ""));
    Files.writeString(manifest, text + "check " + sha256(text.getBytes(UTF_8)) + "\n");
    return backup;
  }

  private static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(BackupKeys.newDigest().digest(bytes));
  }

  private static List<Path> files(Path tree) throws IOException {
    try (Stream<Path> all = Files.walk(tree)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
