package io.seatkeeper.replication.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls between two nodes of this build, over real sockets. */
@Timeout(180)
@Tag("integration")
final class PeerPortTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final byte[] WORD = {1, 2, 3};

  /** Other releases rely on these bytes. */
  private static final byte[] GREETING =
      HexFormat.of()
          .parseHex(
              "505249202a20485454502f322e300d0a0d0a534d0d0a0d0a000006040000000000f5ea00000001");

  private final PeerService service = new PeerService();
  @AutoClose private final PeerChannels peers = new PeerChannels(null);
  @AutoClose private PeerPort port;

  @BeforeEach
  void listen() throws IOException {
    service.register(PeerMethod.FETCH, CompletableFuture::completedFuture);
    port = listen(0);
  }

  @Test
  void shouldCarryTheLargestMessageThereAndBack() {
    byte[] large = new byte[PeerFrame.MAX_BYTES];
    new Random(1).nextBytes(large);

    assertThat(Arrays.mismatch(call(PeerMethod.FETCH, large).join(), large)).isEqualTo(-1);
  }

  @Test
  void shouldRespondWhileAnEarlierCallWaits() {
    CompletableFuture<byte[]> slow = new CompletableFuture<>();
    service.register(PeerMethod.SNAPSHOT, _ -> slow);
    CompletableFuture<byte[]> earlier = call(PeerMethod.SNAPSHOT, new byte[0]);

    assertThat(call(PeerMethod.FETCH, WORD).join()).isEqualTo(WORD);
    assertThat(earlier).isNotDone();
    slow.complete(new byte[] {9});
    assertThat(earlier.join()).containsExactly(9);
  }

  @Test
  void shouldBringEntriesInTheirOrder() {
    List<Integer> came = new CopyOnWriteArrayList<>();
    service.register(
        PeerMethod.ENTRIES,
        request -> {
          came.add(ByteBuffer.wrap(request).getInt());
          return CompletableFuture.completedFuture(request);
        });
    List<Integer> sent = IntStream.range(0, 500).boxed().toList();

    sent.stream()
        .map(number -> call(PeerMethod.ENTRIES, ByteBuffer.allocate(4).putInt(number).array()))
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(came).isEqualTo(sent);
  }

  @Test
  void shouldPassOnTheMessageOfARejection() {
    service.registerBlocking(
        PeerMethod.MOVE,
        _ -> {
          throw new PeerRejectedException("Zürich stays.");
        });

    assertThatThrownBy(call(PeerMethod.MOVE, WORD)::join)
        .cause()
        .isInstanceOf(PeerRejectedException.class)
        .hasMessage("Zürich stays.");
  }

  @Test
  void shouldNotMistakeAFailureForARejection() {
    service.register(
        PeerMethod.FORWARD, _ -> CompletableFuture.failedFuture(new IOException("oh")));

    assertThatThrownBy(call(PeerMethod.FORWARD, WORD)::join)
        .cause()
        .isInstanceOf(PeerUnreachableException.class)
        .hasMessageContaining("oh");
  }

  @Test
  void shouldLeaveTheOutcomeOpenWhenTheCallerStops() {
    CompletableFuture<Void> came = new CompletableFuture<>();
    service.register(
        PeerMethod.FORWARD,
        _ -> {
          came.complete(null);
          return new CompletableFuture<>();
        });
    CompletableFuture<byte[]> call = call(PeerMethod.FORWARD, WORD);
    came.join();

    peers.close();

    assertThatThrownBy(call::join)
        .cause()
        .isInstanceOfSatisfying(
            PeerUnreachableException.class, why -> assertThat(why.wasSent()).isTrue());
    assertThatThrownBy(call(PeerMethod.FORWARD, WORD)::join)
        .hasCauseInstanceOf(PeerRejectedException.class);
  }

  @Test
  void shouldReportNotSentForAClosedPort() {
    String address = address();
    port.close();
    Until.holds("its port refuses", () -> isRejected(address));

    assertThatThrownBy(peers.call(address, PeerMethod.FORWARD, WORD, TIMEOUT.toMillis())::join)
        .cause()
        .isInstanceOfSatisfying(
            PeerUnreachableException.class, why -> assertThat(why.wasSent()).isFalse());
  }

  @Test
  void shouldTimeOutACallAtItsDeadline() {
    service.register(PeerMethod.SNAPSHOT, _ -> new CompletableFuture<>());

    assertThatThrownBy(peers.call(address(), PeerMethod.SNAPSHOT, WORD, 50)::join)
        .hasMessageContaining("does not respond in time");
  }

  @Test
  void shouldReachAPeerWithTheFirstCallAfterItIsBack() throws IOException {
    String address = address();
    int number = port.port();
    call(PeerMethod.FETCH, WORD).join();
    port.close();
    Until.holds("its port refuses", () -> isRejected(address));

    port = listen(number);

    assertThat(call(PeerMethod.FETCH, WORD).join()).isEqualTo(WORD);
  }

  @Test
  void shouldNotifyWhenALeadersConnectionEnds() {
    CompletableFuture<Void> lost = new CompletableFuture<>();
    service.onLostLeader(() -> lost.complete(null));
    service.register(PeerMethod.HEARTBEAT, CompletableFuture::completedFuture);
    call(PeerMethod.HEARTBEAT, WORD).join();

    peers.close();

    assertThat(lost).succeedsWithin(TIMEOUT);
  }

  @Test
  void shouldKeepItsWireFormatInEveryRelease() throws IOException {
    try (Socket socket = connect()) {
      for (byte each : GREETING) {
        socket.getOutputStream().write(each);
      }
      socket.getOutputStream().write(HexFormat.of().parseHex("00000002000000070cabcd"));

      assertThat(socket.getInputStream().readNBytes(15))
          .asHexString()
          .isEqualToIgnoringCase("53454154" + "000000020000000700abcd");
    }
  }

  @Test
  void shouldKeepTheNumbersOfItsMethods() {
    assertThat(Stream.of(PeerMethod.values()).map(method -> method.number() + method.name()))
        .startsWith(
            ("1HELLO 2ADMIT 3FORWARD 4READ_INDEX 5TRANSFER 6DRAIN 7MOVE 8GROUPS 9SNAPSHOT"
                    + " 10FEATURE_VERSION 11LIST_SNAPSHOT 12FETCH 13BACKED_UP 14REPORT 15REMOVE"
                    + " 16LEAVE 17REPLACES 18ALIVE 19LEADER_GONE 20ENTRIES 21HEARTBEAT"
                    + " 22SNAPSHOT_OFFER 23VOTE 24STAND 25EMPTY")
                .split(" ", -1));
  }

  @Test
  void shouldFailACallOfAnUnknownMethod() throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(GREETING);
      socket.getOutputStream().write(HexFormat.of().parseHex("00000000000000077f"));

      assertThat(socket.getInputStream().readNBytes(13)).endsWith(0, 0, 0, 7, PeerFrame.FAILED);
    }
  }

  @Test
  void shouldCloseTheConnectionOnAnOversizedMessage() throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(GREETING);
      socket.getOutputStream().write(HexFormat.of().parseHex("7fffffff000000070c"));

      assertThat(socket.getInputStream().readAllBytes()).asString(US_ASCII).isEqualTo("SEAT");
    }
  }

  @Test
  void shouldExplainToABrowserThatThisIsNotTheApi() throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII));

      assertThat(socket.getInputStream().readAllBytes()).asString(US_ASCII).contains("not its API");
    }
  }

  private PeerPort listen(int number) throws IOException {
    int free = number == 0 ? FreePort.any() : number;
    return new PeerPort(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), free), null, service);
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.port());
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    return socket;
  }

  private String address() {
    return "127.0.0.1:" + port.port();
  }

  private CompletableFuture<byte[]> call(PeerMethod method, byte[] request) {
    return peers.call(address(), method, request, TIMEOUT.toMillis());
  }

  private boolean isRejected(String address) {
    return peers
        .call(address, PeerMethod.FETCH, WORD, TIMEOUT.toMillis())
        .handle((_, failure) ->
            failure instanceof PeerUnreachableException why && why.isConnectionRefused())
        .join();
  }
}
