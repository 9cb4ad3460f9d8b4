package io.seatkeeper.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.DURATION;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls that take longer than a peer may be silent. Both run at once, because each is slow. */
@Timeout(180)
@Order(1)
@Tag("integration")
final class LongCallTest {
  /** More than twice as long as a peer may be silent. */
  private static final long WORK_MILLIS = 35_000;

  private static final long DEADLINE_MILLIS = 70_000;
  private static final byte[] DONE = {1};

  private static final List<AutoCloseable> OPENED = new CopyOnWriteArrayList<>();
  private static CompletableFuture<byte[]> toLiveNeighbour;
  private static CompletableFuture<Duration> toDeadNeighbour;

  @BeforeAll
  static void callThemAll() throws IOException {
    PeerChannels peers = new PeerChannels(null);
    OPENED.add(peers);
    PeerService service = new PeerService();
    service.register(PeerMethod.SNAPSHOT, _ -> work());
    PeerPort own =
        new PeerPort(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, service);
    OPENED.add(own);

    toLiveNeighbour = call(peers, own.port());
    toDeadNeighbour = callAndSilence(peers, own.port());
  }

  @AfterAll
  static void close() throws Exception {
    for (AutoCloseable one : OPENED) {
      one.close();
    }
  }

  @Test
  void shouldWaitForANeighbourThatGivesSignsOfLife() {
    assertThat(toLiveNeighbour).succeedsWithin(Duration.ofSeconds(60)).isEqualTo(DONE);
  }

  @Test
  void shouldNoticeADeadNeighbourWhileACallIsUnderWay() {
    assertThat(toDeadNeighbour)
        .succeedsWithin(Duration.ofSeconds(60))
        .asInstanceOf(DURATION)
        .isLessThan(Duration.ofSeconds(20));
  }

  private static CompletableFuture<byte[]> call(PeerChannels peers, int port) {
    return peers.call("127.0.0.1:" + port, PeerMethod.SNAPSHOT, new byte[0], DEADLINE_MILLIS);
  }

  private static CompletableFuture<byte[]> work() {
    return CompletableFuture.supplyAsync(
        () -> DONE, CompletableFuture.delayedExecutor(WORK_MILLIS, TimeUnit.MILLISECONDS));
  }

  /** Calls through a line that carries nothing any more once the call is there. */
  private static CompletableFuture<Duration> callAndSilence(PeerChannels peers, int port)
      throws IOException {
    ServerSocket line = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    OPENED.add(line);
    Thread.startVirtualThread(() -> carryForASecond(line, port));
    long startNanos = System.nanoTime();
    return call(peers, line.getLocalPort())
        .handle((_, _) -> Duration.ofNanos(System.nanoTime() - startNanos));
  }

  private static void carryForASecond(ServerSocket line, int port) {
    try {
      Socket from = line.accept();
      Socket to = new Socket(InetAddress.getLoopbackAddress(), port);
      OPENED.add(from);
      OPENED.add(to);
      long endNanos = System.nanoTime() + Duration.ofSeconds(1).toNanos();
      Thread.startVirtualThread(() -> carry(from, to, endNanos));
      Thread.startVirtualThread(() -> carry(to, from, endNanos));
    } catch (IOException _) {
      // The test is over.
    }
  }

  private static void carry(Socket from, Socket to, long endNanos) {
    byte[] bytes = new byte[4096];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        if (System.nanoTime() - endNanos < 0) {
          out.write(bytes, 0, count);
        }
      }
    } catch (IOException _) {
      // One side is gone.
    }
  }
}
