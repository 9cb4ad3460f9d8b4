package io.seatkeeper.replication.state;

import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends a snapshot with its audit logs to other nodes, and receives theirs. */
public final class SnapshotTransfer {
  private static final int PIECE_BYTES = 1024 * 1024;

  private final RaftGroupDirectory directory;
  private final SnapshotStore store;

  public SnapshotTransfer(RaftGroupDirectory directory, SnapshotStore store) {
    this.directory = directory;
    this.store = store;
  }

  /** Lists the newest snapshot's file, then the audit files. */
  public byte[] listFiles() throws IOException {
    SnapshotId newest = store.newest();
    if (newest == null) {
      return new PeerWriter().text("").toBytes();
    }
    List<SnapshotDownload.Item> items = new ArrayList<>();
    Path audit = directory.audit();
    if (Files.isDirectory(audit)) {
      try (Stream<Path> files = Files.walk(audit)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          items.add(new SnapshotDownload.Item(audit.relativize(file).toString(), Files.size(file)));
        }
      }
    }
    return new PeerWriter()
        .text(newest.fileName())
        .number(Files.size(store.file(newest)))
        .list(items, (writer, item) -> writer.text(item.path()).number(item.bytes()))
        .toBytes();
  }

  public byte[] readChunk(byte[] request) throws IOException {
    PeerReader reader = new PeerReader(request);
    reader.text();
    boolean snapshot = reader.text().equals(SnapshotDownload.SNAPSHOT);
    String name = reader.text();
    long position = reader.number();
    Path root = snapshot ? directory.snapshots() : directory.audit();
    Path file = root.resolve(name).normalize();
    if (!file.startsWith(root) || !Files.isRegularFile(file)) {
      throw new PeerRejectedException("There is no file " + name + " any more.");
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long left = Math.max(0, channel.size() - position);
      ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, left));
      while (piece.hasRemaining() && channel.read(piece, position + piece.position()) >= 0) {
        // Reads until the piece is whole.
      }
      return piece.array();
    }
  }

  /**
   * Fetches the newest snapshot of the node at an address, with its audit logs.
   *
   * <p>The audit logs come first: they may take so long that the snapshot is outdated by then. They
   * only grow, so little remains to be fetched for a later snapshot.
   *
   * @param isHere whether this node already has everything in a snapshot
   * @return null when there is none that shows more; otherwise the snapshot: its file is at {@link
   *     SnapshotStore#incomingFile}, the audit logs at {@link RaftGroupDirectory#incomingAudit}
   */
  @Nullable
  public SnapshotId fetch(PeerChannels peers, String address, Predicate<SnapshotId> isHere)
      throws IOException {
    SnapshotDownload first = SnapshotDownload.of(peers, address, directory.group());
    if (first == null || isHere.test(first.snapshot())) {
      return null;
    }
    SnapshotId newest = store.newest();
    directory.dropIncomingAudits(newest == null ? -1 : newest.index());
    Path tempFolder = directory.unfinishedAudit();
    first.downloadAuditLogs(tempFolder);
    SnapshotDownload latest = SnapshotDownload.of(peers, address, directory.group());
    if (latest == null) {
      throw new IOException("the snapshot is gone");
    }
    latest.downloadSnapshot(store.incomingFile());
    latest.downloadAuditLogs(tempFolder);
    Path audit = directory.incomingAudit(latest.snapshot().index());
    DurableFiles.deleteTree(audit);
    DurableFiles.rename(tempFolder, audit);
    return latest.snapshot();
  }
}
