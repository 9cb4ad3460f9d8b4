package io.seatkeeper.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.ContinuousBackup;
import io.seatkeeper.replication.backup.PointInTimeRestore;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.testsupport.NodeFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Personal data in the copies that follow the log. */
@Timeout(300)
@Tag("integration")
final class CopiedPeopleTest {
  private static final String ADA = "ada.leaves@example.org";
  private static final String BOB = "bob.stays@example.org";

  @TempDir private Path root;

  @Test
  void shouldEraseADeletedPersonFromEarlierRestorePoints() throws Exception {
    Path folder = Files.createDirectory(root.resolve("backups"));
    long moment;
    try (Cluster cluster = Cluster.forgetting(root.resolve("cluster"), 1, 2_000)) {
      Node node = cluster.found();
      Hall.putOnSale(node, 2);
      Nodes.submit(
          node, Request.unkeyed(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION)));
      Nodes.await("people are kept", node.personalData()::isOpen);
      try (ContinuousBackup backup =
          ContinuousBackup.start(
              node, new BackupSettings(folder, 50, BackupSettings.KEEP_MILLIS), "n1")) {
        change(node, keep("K7", ADA), keep("K8", BOB));
        Nodes.await("Ada is copied", () -> has(folder, ADA));
        moment = node.shard().read(ShardView::wallMillis);

        change(
            node,
            PersonalDataChange.erase("arena", "order", "K7", PersonalDataChange.ANY_REVISION));

        Nodes.await("nothing of Ada is left", () -> !has(folder, ADA));
        assertThat(backup.lastError()).isEmpty();
      }
      assertThat(has(folder, BOB)).isTrue();
    }

    PointInTimeRestore.restore(RestorePoint.find(folder, moment), root.resolve("back"));
    try (Node back = Node.open(NodeConfig.in(root.resolve("back")), (_, _) -> {})) {
      Nodes.await("people are kept", back.personalData()::isOpen);
      assertThat(isKept(back, "K7")).isFalse();
      assertThat(isKept(back, "K8")).isTrue();
    }
  }

  /** Monitoring has only this time to notice that a restore would lack the latest buyers. */
  @Test
  void shouldNotReportProgressWhilePersonalDataCannotBeCopied() throws Exception {
    Path folder = Files.createDirectory(root.resolve("backups"));
    try (Cluster cluster = Cluster.forgetting(root.resolve("cluster"), 1, 2_000)) {
      Node node = cluster.found();
      Hall.putOnSale(node, 2);
      Nodes.submit(
          node, Request.unkeyed(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION)));
      Nodes.await("people are kept", node.personalData()::isOpen);
      BackupSettings settings = new BackupSettings(folder, 50, BackupSettings.KEEP_MILLIS);
      try (ContinuousBackup first = ContinuousBackup.start(node, settings, "n1")) {
        Nodes.await("it has copied", () -> first.copiedWallMillis() > 0);
      }
      Path people =
          DurableFiles.list(DurableFiles.list(folder).getFirst()).getFirst().resolve("people");
      DurableFiles.deleteTree(people);
      Files.createFile(people);

      try (ContinuousBackup backup = ContinuousBackup.start(node, settings, "n1")) {
        Nodes.await("it fails", () -> !backup.lastError().isEmpty());

        assertThat(backup.copiedWallMillis()).isZero();
      }
    }
  }

  /** After a long stop, a node purges before its backup has started. */
  @Test
  void shouldEraseAPersonWhoWasPurgedWhileTheBackupWasStalled() throws Exception {
    Path folder = Files.createDirectory(root.resolve("backups"));
    BackupSettings settings = new BackupSettings(folder, 50, BackupSettings.KEEP_MILLIS);
    try (Cluster cluster = Cluster.forgetting(root.resolve("cluster"), 1, 2_000)) {
      Node node = cluster.found();
      Hall.putOnSale(node, 2);
      Nodes.submit(
          node, Request.unkeyed(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION)));
      Nodes.await("people are kept", node.personalData()::isOpen);
      try (ContinuousBackup _ = ContinuousBackup.start(node, settings, "n1")) {
        change(node, keep("K7", ADA), keep("K8", BOB));
        Nodes.await("Ada is copied", () -> has(folder, ADA));
      }
      long erasedFrom = node.personalData().read(PersonalDataView::index);
      change(
          node, PersonalDataChange.erase("arena", "order", "K7", PersonalDataChange.ANY_REVISION));
      Nodes.await(
          "the node has purged her",
          () ->
              node.personalData().read(PersonalDataView::purgeBeforeIndex) > erasedFrom
                  && !has(root.resolve("cluster"), ADA));

      try (ContinuousBackup _ = ContinuousBackup.start(node, settings, "n1")) {
        Nodes.await("nothing of Ada is left", () -> !has(folder, ADA));
      }
      assertThat(has(folder, BOB)).isTrue();
    }
  }

  private static boolean isKept(Node node, String key) {
    return node.personalData().read(view -> view.record("arena", "order", key) != null);
  }

  private static PersonalDataChange keep(String key, String text) {
    return PersonalDataChange.store(
        "arena",
        "order",
        key,
        PersonalDataChange.ANY_REVISION,
        Long.MAX_VALUE,
        text.getBytes(UTF_8));
  }

  private static void change(Node node, PersonalDataChange... changes) {
    Nodes.get(node.personalData().submitChanges(List.of(changes)));
  }

  private static boolean has(Path folder, String text) {
    return !NodeFiles.containing(folder, text).isEmpty();
  }
}
