package io.seatkeeper.server.http;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.restore.records.Restores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/** What {@code admin backup} does to a standalone node, and {@code admin promote} to any. */
public final class TestBackups {
  private TestBackups() {}

  public static void write(TestServer node, Path target, BackupEncryption encryption)
      throws IOException, InterruptedException {
    NodeIdentity own = node.server().node().identity();
    ClusterBackup.copyDirectory(
        node.server().config().node().dataDirectory(),
        new BackupManifest(
            own.cluster().toString(),
            own.incarnation(),
            own.shards(),
            ClusterBackup.takeSnapshots(node.server().node().logs()),
            Map.of()),
        new FullBackupWriter(target, encryption),
        SavedKeys.of(node).backupKeys());
  }

  /** Ends a quarantine without a key, because a restore may leave none. Returns the node. */
  public static TestServer promote(TestServer node) {
    Restores.StoredRestore latest = Objects.requireNonNull(new Restores(node.shard()).latest());
    Request promotion =
        Request.unkeyed(latest.restore().asPromoted().storeCommand(latest.workspace()));
    var token = node.shard().submit(promotion).join().token();
    node.shard().await(token, Duration.ofSeconds(30)).join();
    return node;
  }
}
