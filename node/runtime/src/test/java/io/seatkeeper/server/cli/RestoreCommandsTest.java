package io.seatkeeper.server.cli;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The defaults of the restore, the drill and the recovery. */
@Tag("integration")
class RestoreCommandsTest {
  @TempDir private Path root;
  @AutoClose private TestServer server;

  @BeforeEach
  void start() {
    server = TestServer.startAdjustable(root.resolve("old"));
    server.awaitPersonalData();
  }

  @Test
  void shouldQuarantineARestoreByDefault() throws Exception {
    server.backUpTo(root.resolve("backup"));
    server.close();

    assertThat(restore()).isEqualTo(ExitCode.OK);

    server = server.joinedBy(TestServer.config(root.resolve("new")));
    assertThat(server.post("/v1/hold-tokens", "{}").code()).isEqualTo("QUARANTINED");
  }

  @Test
  void shouldRestoreToBeforeGoingLiveOnlyIfTheLossIsAccepted() throws Exception {
    startContinuousBackup();
    String until = "--until=" + Instant.ofEpochMilli(server.restorePoint());
    succeeded(server.post("/v1/real-workspace", "{\"endTrial\":true}"));
    server.closeWithBackup();

    assertFailsClosed(until, "going live");
    assertThat(restore(until, "--accept-loss")).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldRestoreBeforeDamageOnlyIfTheLossIsAccepted() throws Exception {
    TestShop gala = startContinuousBackup();
    String until = "--until=" + Instant.ofEpochMilli(server.restorePoint());
    for (int seat = 1; seat <= 3; seat++) {
      server.closeWithBackup();
      server = server.joinedBy(server.server().config());
      server.server().startBackup(backupSettings(), "n1");
      gala.on(server).buy("Stalls-A-" + seat);
    }
    server.closeWithBackup();
    Path entries;
    try (Stream<Path> files = Files.walk(root.resolve("backup"))) {
      entries =
          files
              .filter(file -> file.toString().contains("/main/entries-"))
              .sorted()
              .toList()
              .getLast();
    }
    byte[] bytes = Files.readAllBytes(entries);
    bytes[30] ^= 1;
    Files.write(entries, bytes);

    assertFailsClosed(until, "The log main is damaged");
    assertThat(restore(until, "--accept-loss")).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldFailADrillOfAStaleBackupByDefault() throws Exception {
    server.close();
    ServerConfig config = TestServer.config(root.resolve("data"));
    AdjustableTime past = new AdjustableTime(Instant.now().minus(Duration.ofDays(2)));
    server = TestServer.start(config.withNode(config.node().withTime(past)));
    server.awaitPersonalData();
    server.backUpTo(root.resolve("backup"));
    String from = "--from=" + root.resolve("backup");

    assertThatThrownBy(() -> run(new RestoreCommand.Drill(), from))
        .hasMessageContaining("more than 26 hours ago");
    assertThat(run(new RestoreCommand.Drill(), from, "--max-age-hours=72")).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldQuarantineARecoveryAndStartANewReceiptSeries() throws Exception {
    server.close();
    Path data = root.resolve("data");
    String address = "127.0.0.1:" + FreePort.any();
    DataDirectory.initialise(data, NodeIdentity.founder(2));
    ServerConfig config =
        TestServer.config(data)
            .withNode(TestServer.stableMember(data, ClusterConfig.of("n1", address, List.of())));
    server = TestServer.start(config);
    server.awaitPersonalData();
    TestShop gala = TestShop.open(server, "gala");
    Opened earlier = gala.buy("Stalls-A-1");
    String receipt = receipt(gala, earlier);
    server.close();
    String cluster =
        "node: {name: n1}\ncluster: {address: '%s', seeds: ['%1$s'], plain-text: true}"
            .formatted(address);

    run(new RecoverCommand(), configOption(data, cluster), "--accept-loss");

    server = server.joinedBy(config);
    assertThat(server.post("/v1/hold-tokens", "{}").code()).isEqualTo("QUARANTINED");
    succeeded(server.post("/v1/restore/promotion", "{}"));
    assertThat(receipt(gala, earlier)).isEqualTo(receipt);
    assertThat(receipt(gala, gala.on(server).buy("Stalls-A-2")))
        .containsPattern("GALA/R[0-9A-F]{6}-000001");
  }

  @Test
  void shouldNeitherRecoverNorResumeADirectoryThatIsOlderThanItsBackup() throws Exception {
    TestShop gala = TestShop.open(server, "gala");
    server.close();
    DurableFiles.copyTree(root.resolve("old"), root.resolve("copy"));
    server = server.joinedBy(server.server().config());
    Files.createDirectory(root.resolve("backup"));
    server.server().startBackup(backupSettings(), "n1");
    gala.on(server).buy("Stalls-A-1");
    server.closeWithBackup();
    String config =
        configOption(
            root.resolve("copy"),
            "backup: {folder: '%s'}\nnode: {name: n1}\ncluster: {address: '%s', seeds: ['%2$s'], plain-text: true}"
                .formatted(root.resolve("backup"), "127.0.0.1:" + FreePort.any()));

    assertThatThrownBy(() -> run(new RecoverCommand(), config, "--accept-loss"))
        .hasMessageContainingAll("Nothing was changed", "admin restore");
    assertThatThrownBy(() -> run(new DataDirectoryMovedCommand(), config))
        .hasMessageContainingAll("is an older copy", "admin restore");
  }

  @Test
  void shouldDrillThePromotedClusterButAskWhoseLaterSalesToList() throws Exception {
    startContinuousBackup();
    server.closeWithBackup();
    assertThat(restore()).isEqualTo(ExitCode.OK);
    server = server.joinedBy(TestServer.config(root.resolve("new")));
    succeeded(server.post("/v1/restore/promotion", "{}"));
    server.server().startBackup(backupSettings(), "n1");
    server.closeWithBackup();
    String from = "--from=" + root.resolve("backup");

    assertThat(run(new RestoreCommand.Drill(), from)).isEqualTo(ExitCode.OK);
    assertThatThrownBy(() -> run(new LaterSalesCommand(), from)).hasMessageContaining("--after");
  }

  private String receipt(TestShop shop, Opened order) {
    return succeeded(server.get(shop.path("/orders/" + order.order() + "/receipt")))
        .list("receipts")
        .toString();
  }

  private TestShop startContinuousBackup() throws IOException {
    Files.createDirectory(root.resolve("backup"));
    server.server().startBackup(backupSettings(), "n1");
    return TestShop.open(server, "gala");
  }

  private BackupSettings backupSettings() {
    return new BackupSettings(root.resolve("backup"), 200, BackupSettings.KEEP_MILLIS);
  }

  private void assertFailsClosed(String until, String loss) {
    assertThatThrownBy(() -> restore(until))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("Nothing was restored", loss, "--accept-loss");
    assertThatThrownBy(() -> DataDirectory.open(root.resolve("new")))
        .hasMessageContaining("is incomplete");
  }

  private int restore(String... options) throws Exception {
    Stream<String> usual =
        Stream.of(configOption(root.resolve("new"), ""), "--from=" + root.resolve("backup"));
    return run(
        new RestoreCommand(), Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
  }

  private String configOption(Path data, String more) throws IOException {
    return "--config="
        + Files.writeString(
            root.resolve("seatkeeper.yaml"), "data: '" + data + "'\n" + more + "\n");
  }

  private static int run(Callable<Integer> command, String... arguments) throws Exception {
    return CommandLine.populateCommand(command, arguments).call();
  }
}
