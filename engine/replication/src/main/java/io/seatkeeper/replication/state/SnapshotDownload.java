package io.seatkeeper.replication.state;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads another node's newest snapshot with its audit logs, file by file and in chunks.
 *
 * @param snapshot the snapshot
 * @param file its file
 * @param auditFiles the audit logs' files, by their paths below their root
 */
public record SnapshotDownload(
    PeerChannels peers,
    String address,
    String group,
    SnapshotId snapshot,
    Item file,
    List<Item> auditFiles) {
  /** In a chunk request, selects the snapshot rather than an audit file. */
  static final String SNAPSHOT = "snapshot";

  private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotDownload.class);
  private static final String AUDIT = "audit";
  private static final long DEADLINE_MILLIS = 10_000;

  record Item(String path, long bytes) {}

  /** Lists the newest snapshot of the node at an address; null if it has none. */
  public static @Nullable SnapshotDownload of(PeerChannels peers, String address, String group)
      throws IOException {
    PeerReader reader =
        new PeerReader(
            call(peers, address, PeerMethod.LIST_SNAPSHOT, new PeerWriter().text(group).toBytes()));
    String name = reader.text();
    if (name.isEmpty()) {
      return null;
    }
    SnapshotId snapshot =
        SnapshotId.ofFileName(name)
            .orElseThrow(() -> new IOException("'" + name + "' is not a snapshot."));
    return new SnapshotDownload(
        peers,
        address,
        group,
        snapshot,
        new Item(name, reader.number()),
        reader.list(item -> new Item(item.text(), item.number())));
  }

  /** Fetches the snapshot's file. */
  public void downloadSnapshot(Path target) throws IOException {
    LOGGER
        .atInfo()
        .addKeyValue("shard", group)
        .log("Fetching {} of {} from {}", file.path(), group, address);
    Files.deleteIfExists(target);
    copy(SNAPSHOT, file, target);
  }

  /** Downloads the missing parts of the audit logs into a directory, durably. */
  public void downloadAuditLogs(Path root) throws IOException {
    DurableFiles.createDirectories(root);
    for (Item auditFile : auditFiles) {
      Path target = resolve(root, auditFile);
      DurableFiles.createDirectories(Objects.requireNonNull(target.getParent()));
      copy(AUDIT, auditFile, target);
    }
    DurableFiles.syncDirectories(root);
  }

  /** Streams the snapshot and the audit logs into a full backup. */
  public void backUp(FullBackupWriter backup, Path snapshotFile, Path auditRoot)
      throws IOException {
    backup.write(snapshotFile, out -> fetch(SNAPSHOT, file, 0, out));
    for (Item auditFile : auditFiles) {
      backup.write(resolve(auditRoot, auditFile), out -> fetch(AUDIT, auditFile, 0, out));
    }
  }

  private static Path resolve(Path root, Item auditFile) throws IOException {
    Path target = root.resolve(auditFile.path()).normalize();
    if (!target.startsWith(root)) {
      throw new IOException("'" + auditFile.path() + "' is not an audit file.");
    }
    return target;
  }

  private void copy(String kind, Item item, Path target) throws IOException {
    if (Files.exists(target) && Files.size(target) >= item.bytes()) {
      return;
    }
    try (FileChannel channel =
        FileChannel.open(target, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      fetch(kind, item, channel.size(), Channels.newOutputStream(channel));
      channel.force(true);
    }
  }

  private void fetch(String kind, Item item, long from, OutputStream out) throws IOException {
    long position = from;
    while (position < item.bytes()) {
      byte[] piece =
          call(
              peers,
              address,
              PeerMethod.FETCH,
              new PeerWriter().text(group).text(kind).text(item.path()).number(position).toBytes());
      if (piece.length == 0) {
        throw new IOException(item.path() + " shrank during the download.");
      }
      out.write(piece);
      position += piece.length;
    }
  }

  private static byte[] call(PeerChannels peers, String address, PeerMethod method, byte[] request)
      throws IOException {
    try {
      return peers.call(address, method, request, DEADLINE_MILLIS).join();
    } catch (CompletionException e) {
      throw new IOException(NodeHealth.rootMessage(e), e);
    }
  }
}
