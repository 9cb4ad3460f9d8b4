package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class RollbackCheckTest {
  @TempDir private static Path root;
  private static TestServer original;

  @BeforeAll
  static void copyTheDirectoryBeforeAndAfterASale() throws IOException {
    Path backup = Files.createDirectory(root.resolve("backup"));
    TestServer server = TestServer.start(root.resolve("data"));
    TestShop shop = TestShop.open(server, "gala");
    server.close();
    DurableFiles.copyTree(root.resolve("data"), root.resolve("older"));
    server = server.restarted(PaymentSettings.builtIn(server.time()));
    server.server().startBackup(new BackupSettings(backup, 20, BackupSettings.KEEP_MILLIS), "n1");
    shop.on(server).buy("Stalls-A-1");
    server.closeWithBackup();
    original = server;
    DurableFiles.copyTree(root.resolve("data"), root.resolve("moved"));
  }

  @Test
  void shouldRejectACopyThatLacksASaleOfItsBackup() {
    assertThatExceptionOfType(NodeStartException.class)
        .isThrownBy(standalone("older", "backup")::run)
        .withMessageContainingAll("is an older copy", "admin restore")
        .matches(NodeStartException::isPermanent);
  }

  @Test
  void shouldAcceptADirectoryThatWasMovedWithAllItsSales() {
    assertThatNoException().isThrownBy(standalone("moved", "backup")::run);
  }

  @Test
  void shouldAcceptTheOriginalWhileTheBackupDiskIsAway() {
    assertThatNoException().isThrownBy(standalone("data", "away")::run);
  }

  @Test
  void shouldRejectACopyWhileTheBackupDiskIsAway() {
    assertThatExceptionOfType(NodeStartException.class)
        .isThrownBy(standalone("older", "away")::run)
        .withMessageContaining("Mount the backup's disk")
        .matches(failure -> !failure.isPermanent());
  }

  @Test
  void shouldRejectTheDirectoryFromBeforeARestoreOnceThatIsPromoted(@TempDir Path disks)
      throws Exception {
    Path backup = disks.resolve("backup");
    DurableFiles.copyTree(root.resolve("backup"), backup);
    Path restored = disks.resolve("restored");
    var _ =
        ClusterRestore.restore(
            RestorePoint.find(backup, null), SavedKeys.of(original), restored, original.time());
    BackupSettings settings = new BackupSettings(backup, 20, BackupSettings.KEEP_MILLIS);
    RollbackCheck check = new RollbackCheck(NodeConfig.in(root.resolve("data")), backup);

    TestServer quarantined = original.joinedBy(TestServer.config(restored));
    quarantined.server().startBackup(settings, "n1");
    quarantined.closeWithBackup();
    assertThat(check.findLaterHistory()).isEmpty();

    TestServer promoted = original.joinedBy(TestServer.config(restored));
    TestShop.succeeded(promoted.post("/v1/restore/promotion", "{}"));
    promoted.server().startBackup(settings, "n1");
    promoted.closeWithBackup();
    assertThat(check.findLaterHistory().orElseThrow()).contains("was replaced by a restore");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldFollowTheLastOfTwoRestoresOfOneBackup(boolean promotesBoth, @TempDir Path disks)
      throws Exception {
    Path backup = disks.resolve("backup");
    DurableFiles.copyTree(root.resolve("backup"), backup);
    for (String attempt : List.of("first", "second")) {
      Path data = disks.resolve(attempt);
      var _ =
          ClusterRestore.restore(
              RestorePoint.find(root.resolve("backup"), null),
              SavedKeys.of(original),
              data,
              original.time());
      TestServer server = original.joinedBy(TestServer.config(data));
      if (promotesBoth || attempt.equals("second")) {
        TestShop.succeeded(server.post("/v1/restore/promotion", "{}"));
        server.createEvent(attempt);
      }
      server.server().startBackup(new BackupSettings(backup, 20, BackupSettings.KEEP_MILLIS), "n1");
      server.closeWithBackup();
    }

    assertThat(new RollbackCheck(NodeConfig.in(disks.resolve("first")), backup).findLaterHistory())
        .isPresent();
    assertThat(new RollbackCheck(NodeConfig.in(disks.resolve("second")), backup).findLaterHistory())
        .isEmpty();
    assertThat(RestorePoint.find(backup, null).contentsAtEnd().catalogue().eventByKey("second"))
        .isNotNull();
  }

  @Test
  void shouldAcceptAnEmptyDirectory() {
    assertThatNoException().isThrownBy(standalone("new", "backup")::run);
  }

  @Test
  void shouldMarkOnlyARolledBackMemberAsACopy(@TempDir Path disks) throws Exception {
    assertThat(isCopyAfterCheck("older", disks)).isTrue();
    assertThat(isCopyAfterCheck("moved", disks)).isFalse();
  }

  private static RollbackCheck standalone(String data, String backup) {
    return new RollbackCheck(NodeConfig.in(root.resolve(data)), root.resolve(backup));
  }

  private static boolean isCopyAfterCheck(String snapshot, Path disks) throws Exception {
    Path data = disks.resolve(snapshot);
    DurableFiles.copyTree(root.resolve(snapshot), data);
    // A disk's snapshot keeps the identity of its files, so it does not look like a copy.
    try (DataDirectory directory = DataDirectory.openMember(data)) {
      directory.invalidateCopies();
    }
    ClusterConfig cluster = ClusterConfig.of("n1", "127.0.0.1:7101", List.of("127.0.0.1:7101"));

    new RollbackCheck(NodeConfig.in(data).inCluster(cluster), root.resolve("backup")).run();

    try (DataDirectory directory = DataDirectory.openMember(data)) {
      return directory.isCopy();
    }
  }
}
