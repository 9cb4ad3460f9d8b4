package io.seatkeeper.server.http;

import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Makes a full backup, as {@code admin backup} does of a standalone node. */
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
}
