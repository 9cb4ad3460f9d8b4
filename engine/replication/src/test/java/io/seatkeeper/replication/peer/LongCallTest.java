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
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Calls on which a neighbour works for longer than a server lets itself be pinged by default. All
 * are under way at one time: each takes as long.
 */
@Timeout(180)
@Order(1)
@Tag("integration")
final class LongCallTest {
  /** Three pings at ten seconds end a connection to a server that allows none. */
  private static final long WORK_MILLIS = 35_000;

  private static final long DEADLINE_MILLIS = 70_000;
  private static final byte[] DONE = {1};

  private static final List<AutoCloseable> OPENED = new CopyOnWriteArrayList<>();
  private static CompletableFuture<byte[]> toOlderBuild;
  private static CompletableFuture<byte[]> toSameBuild;
  private static CompletableFuture<byte[]> fromOlderBuild;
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

    toOlderBuild = call(peers, start(onAnyPort().addService(olderService())).getPort());
    toSameBuild = call(peers, own.port());
    fromOlderBuild = callAsOlderBuild(own.port());
    toDeadNeighbour = callAndSilence(peers, own.port());
  }

  @AfterAll
  static void close() throws Exception {
    for (AutoCloseable one : OPENED) {
      one.close();
    }
  }

  @Test
  void shouldWaitForANeighbourThatForbidsPings() {
    assertThat(toOlderBuild).succeedsWithin(Duration.ofSeconds(60)).isEqualTo(DONE);
  }

  @Test
  void shouldWaitForANeighbourThatGivesSignsOfLife() {
    assertThat(toSameBuild).succeedsWithin(Duration.ofSeconds(60)).isEqualTo(DONE);
  }

  @Test
  void shouldLetNeighboursPingThatWait() {
    assertThat(fromOlderBuild).succeedsWithin(Duration.ofSeconds(60)).isEqualTo(DONE);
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

  private static NettyServerBuilder onAnyPort() {
    return NettyServerBuilder.forAddress(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  private static Server start(NettyServerBuilder builder) throws IOException {
    Server server = builder.build().start();
    OPENED.add(server::shutdownNow);
    return server;
  }

  /** What the build before has: no question whether it is there, and no word about pings. */
  private static ServerServiceDefinition olderService() {
    return ServerServiceDefinition.builder("seatkeeper.Peers")
        .addMethod(
            GrpcMethods.descriptorOf(PeerMethod.SNAPSHOT),
            ServerCalls.asyncUnaryCall(
                (byte[] _, StreamObserver<byte[]> answer) -> {
                  var _ =
                      work()
                          .thenAccept(
                              bytes -> {
                                answer.onNext(bytes);
                                answer.onCompleted();
                              });
                }))
        .build();
  }

  /** As the build before does it: with pings alone. */
  private static CompletableFuture<byte[]> callAsOlderBuild(int port) {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget("127.0.0.1:" + port)
            .usePlaintext()
            .keepAliveTime(5, TimeUnit.SECONDS)
            .keepAliveTimeout(5, TimeUnit.SECONDS)
            .build();
    OPENED.add(channel::shutdownNow);
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    ClientCalls.asyncUnaryCall(
        channel.newCall(
            GrpcMethods.descriptorOf(PeerMethod.SNAPSHOT),
            CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS)),
        new byte[0],
        new StreamObserver<>() {
          @Override
          public void onNext(byte[] bytes) {
            answer.complete(bytes);
          }

          @Override
          public void onError(Throwable failure) {
            answer.completeExceptionally(failure);
          }

          @Override
          public void onCompleted() {
            // The only message has completed the answer.
          }
        });
    return answer;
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
