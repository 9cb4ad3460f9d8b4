package io.seatkeeper.server.restore.offline;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestBackups;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.offline.ClusterRestore.OnLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Erased buyers neither come back with a restore, nor stay in the backups of earlier clusters. */
@Tag("integration")
class ErasureAfterRestoreTest {
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private static final String ADA = "{\"mail\":\"ada@example.org\"}";

  @TempDir private Path root;
  private final AdjustableTime time = new AdjustableTime();
  private BackupSettings continuous;
  private Path old;
  @AutoClose private TestServer server;
  private String order;
  private int nodes;

  @BeforeEach
  void start() throws Exception {
    continuous =
        new BackupSettings(
            Files.createDirectory(root.resolve("continuous")), 5_000, 14 * DAY_MILLIS);
    server = TestServer.start(config());
    server.awaitPersonalData();
    TestShop shop = TestShop.open(server, "gala");
    order = buy(shop, "Stalls-A-1", "ada");
    buy(shop, "Stalls-B-1", "bob");
    succeeded(server.put(order + "/receipt/recipient", "{\"name\":\"Example Ltd\"}"));
    old = Files.createDirectory(root.resolve("full")).resolve("old");
    server.backUpTo(old);
  }

  @Test
  void shouldRepeatAnErasureThatTheContinuousBackupRecords() throws Exception {
    server.server().startBackup(continuous, "n1");
    succeeded(server.post("/v1/people/removal", ADA));

    ClusterRestore.Report report = restoreOld(false);

    assertThat(report.notices()).anyMatch(notice -> notice.contains("erased again"));
    assertThat(server.post("/v1/people/copy", ADA).list("items")).isEmpty();
    assertThat(server.post("/v1/people/search", "{\"text\":\"bob\"}").list("items")).hasSize(1);
    assertThat(server.get(order + "/receipt").body()).contains("Example Ltd");
  }

  @Test
  void shouldRepeatAnErasureThatALaterFullBackupRecords() throws Exception {
    succeeded(server.delete(order + "/buyer"));
    server.backUpTo(old.resolveSibling("later"));

    restoreOld(false);

    assertThat(server.post("/v1/people/copy", ADA).list("items")).isEmpty();
  }

  @Test
  void shouldKeepABuyerWhoWasStoredAgainAfterTheErasure() throws Exception {
    server.server().startBackup(continuous, "n1");
    succeeded(server.post("/v1/people/removal", ADA));
    succeeded(server.put(order + "/buyer", ADA));
    old = old.resolveSibling("later");
    server.backUpTo(old);

    restoreOld(false);

    assertThat(server.get(order + "/buyer").json("mail")).isEqualTo("ada@example.org");
  }

  @Test
  void shouldRestoreBesideADamagedBackupAndNameIt() throws Exception {
    Path damaged = Files.createDirectory(old.resolveSibling("damaged"));
    Files.writeString(damaged.resolve("manifest"), "torn");

    assertThat(restoreOld(false).notices()).anyMatch(notice -> notice.contains(damaged.toString()));
  }

  @Test
  void shouldNameABackupWithARejectedSignatureAndRepeatItsIntactErasures() throws Exception {
    server.server().startBackup(continuous, "n1");
    succeeded(server.post("/v1/people/removal", ADA));
    SealingKeys keys = SavedKeys.of(server);
    server.closeWithBackup();
    Path entries = newestPersonalDataEntries();
    Files.write(entries, new byte[100], StandardOpenOption.APPEND);
    FullBackup source = new FullBackup(old);

    LaterErasures erasures =
        new OtherBackups(old, new OtherBackups.Keys(null, keys.backupKeys(), root))
            .readErasures(continuous, source.condition());

    assertThat(
            ClusterRestore.restore(source, keys, root.resolve("new"), time, erasures, OnLoss.ACCEPT)
                .notices())
        .anyMatch(notice -> notice.contains(entries + " has an end that is not signed"))
        .anyMatch(notice -> notice.contains("erased again"));
  }

  @ParameterizedTest
  @CsvSource({"changed, false", "changed, true", "cut, true", "gone, false", "gone, true"})
  void shouldNameABackupWhoseDamageMayHideAnErasure(String damage, boolean withKeys)
      throws Exception {
    startBackup();
    succeeded(server.post("/v1/people/removal", ADA));
    server.advance(Duration.ofSeconds(6));
    SealingKeys keys = SavedKeys.of(server);
    server.closeWithBackup();
    Path entries = newestPersonalDataEntries();
    byte[] bytes = Files.readAllBytes(entries);
    switch (damage) {
      case "gone" -> DurableFiles.deleteTree(Objects.requireNonNull(entries.getParent()));
      case "cut" -> Files.write(entries, Arrays.copyOf(bytes, bytes.length - 30));
      default -> {
        bytes[bytes.length / 2] ^= 1;
        Files.write(entries, bytes);
      }
    }
    Path scratch = Files.createDirectory(root.resolve("scratch"));
    FullBackup source = new FullBackup(old);

    LaterErasures erasures =
        new OtherBackups(
                old, withKeys ? new OtherBackups.Keys(null, keys.backupKeys(), scratch) : null)
            .readErasures(continuous, source.condition());

    assertThat(
            ClusterRestore.restore(source, keys, root.resolve("new"), time, erasures, OnLoss.ACCEPT)
                .notices())
        .filteredOn(notice -> notice.contains("could not be read"))
        .singleElement(STRING)
        .contains(continuous.folder().toString())
        .doesNotContain(scratch.toString());
  }

  private Path newestPersonalDataEntries() throws IOException {
    try (Stream<Path> files = Files.walk(continuous.folder())) {
      return files
          .filter(file -> file.toString().contains("/people/entries-"))
          .max(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  @Test
  void shouldDeleteTheBackupsOfAllEarlierClustersAfterKeepDays() throws Exception {
    server.server().startBackup(continuous, "n1");
    restoreOld(false);
    startBackup();
    restoreOld(false);
    startBackup();
    pass(Duration.ofDays(13));
    assertThat(RestorePoint.clusterFolders(continuous.folder())).hasSize(3);

    pass(Duration.ofDays(2));

    assertThat(DurableFiles.list(continuous.folder())).hasSize(1);
    server.closeWithBackup();
    assertThat(RestorePoint.find(continuous.folder(), null).condition().damage()).isEmpty();
  }

  @Test
  void shouldDeleteNoBackupInQuarantine() throws Exception {
    server.server().startBackup(continuous, "n1");
    restoreOld(true);
    startBackup();

    pass(Duration.ofDays(15));

    assertThat(RestorePoint.clusterFolders(continuous.folder())).hasSize(2);
  }

  @Test
  void shouldLeaveTheBackupOfAnotherInstallation() throws Exception {
    try (TestServer other = TestServer.start(TestServer.config(root.resolve("other")))) {
      other.server().startBackup(continuous, "n1");
    }
    restoreOld(false);
    startBackup();

    pass(Duration.ofDays(15));

    assertThat(RestorePoint.clusterFolders(continuous.folder())).hasSize(2);
  }

  @Test
  void shouldLeaveTheBackupOfAnOriginalThatWentOnBesideItsCopy() throws Exception {
    server.server().startBackup(continuous, "n1");
    restoreOld(false);
    try (Stream<Path> files = Files.walk(continuous.folder())) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(time.millis() + 3 * DAY_MILLIS));
      }
    }
    startBackup();

    pass(Duration.ofDays(40));

    assertThat(RestorePoint.clusterFolders(continuous.folder())).hasSize(2);
  }

  private String buy(TestShop shop, String seat, String name) {
    String path = shop.path("/orders/" + shop.buy(seat).order());
    String buyer =
        "{\"name\":\"%s\",\"mail\":\"%1$s@example.org\",\"marketingConsent\":true}".formatted(name);
    succeeded(server.put(path + "/buyer", buyer));
    return path;
  }

  private ServerConfig config() {
    ServerConfig config = TestServer.config(root.resolve("node-" + nodes));
    return config.withNode(config.node().withTime(time));
  }

  private ClusterRestore.Report restoreOld(boolean quarantined) throws Exception {
    server.closeWithBackup();
    nodes++;
    FullBackup source = new FullBackup(old);
    LaterErasures erasures =
        new OtherBackups(old, null).readErasures(continuous, source.condition());
    ClusterRestore.Report report =
        ClusterRestore.restore(
            source, SealingKeys.NONE, config().node().dataDirectory(), time, erasures, OnLoss.FAIL);
    server = server.joinedBy(config());
    server.awaitPersonalData();
    if (!quarantined) {
      TestBackups.promote(server);
    }
    return report;
  }

  private void startBackup() {
    server.server().startBackup(continuous, "n1");
    server.advance(Duration.ofSeconds(6));
  }

  /** A folder is deleted only after two looks at it. */
  private void pass(Duration duration) {
    server.advance(duration);
    for (int look = 0; look < 3; look++) {
      server.advance(Duration.ofSeconds(31));
    }
  }
}
