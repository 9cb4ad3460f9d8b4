package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.payment.PaymentSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class RollbackCheckTest {
  @TempDir private static Path root;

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
  void shouldAcceptAnyDirectoryWhileTheBackupDiskIsAway() {
    assertThatNoException().isThrownBy(standalone("older", "away")::run);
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
