package io.seatkeeper.replication.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerPort;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What arrives of a snapshot while its source goes on. */
final class SnapshotTransferTest {
  @TempDir private Path root;

  @Test
  void shouldTransferTheSnapshotThatIsNewestAfterTheAuditLogs() throws IOException {
    try (DataDirectory from = DataDirectory.open(root.resolve("from"));
        DataDirectory to = DataDirectory.open(root.resolve("to"));
        PeerChannels peers = new PeerChannels(null)) {
      RaftGroupDirectory source = from.group(DataDirectory.MAIN);
      SnapshotStore store = SnapshotStore.open(source.snapshots());
      write(store, 10);
      Path auditLog = Files.createDirectories(source.audit().resolve("7")).resolve("1");
      Files.writeString(auditLog, "until 10");
      SnapshotTransfer transfer = new SnapshotTransfer(source, store);
      PeerService service = new PeerService();
      service.register(PeerMethod.LIST_SNAPSHOT, _ -> answer(transfer::listFiles));
      service.register(
          PeerMethod.FETCH,
          request ->
              answer(() -> {
                byte[] piece = transfer.readChunk(request);
                if (newest(store) == 10) {
                  Files.writeString(auditLog, ", until 30", StandardOpenOption.APPEND);
                  Files.writeString(auditLog.resolveSibling("2"), "another one");
                  write(store, 20);
                  write(store, 30);
                }
                return piece;
              }));
      try (PeerPort port =
          new PeerPort(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, service)) {
        RaftGroupDirectory target = to.group(DataDirectory.MAIN);
        SnapshotStore taken = SnapshotStore.open(target.snapshots());

        SnapshotId fetched =
            new SnapshotTransfer(target, taken)
                .fetch(peers, "127.0.0.1:" + port.port(), _ -> false);

        assertThat(fetched).isEqualTo(new SnapshotId(1, 30));
        assertThat(taken.incomingFile()).hasSameBinaryContentAs(store.file(new SnapshotId(1, 30)));
        Path arrived = target.incomingAudit(30).resolve("7");
        assertThat(arrived.resolve("1")).hasContent("until 10, until 30");
        assertThat(arrived.resolve("2")).hasContent("another one");
      }
    }
  }

  private static void write(SnapshotStore store, long index) throws IOException {
    store.write(new SnapshotId(1, index), sink -> sink.frame(new byte[] {(byte) index}));
  }

  private static long newest(SnapshotStore store) {
    SnapshotId newest = store.newest();
    return newest == null ? -1 : newest.index();
  }

  private static CompletableFuture<byte[]> answer(Callable<byte[]> work) {
    try {
      return CompletableFuture.completedFuture(work.call());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
