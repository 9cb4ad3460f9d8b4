package io.seatkeeper.server.overload;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.seatkeeper.server.overload.AdaptiveAdmission.Completion;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.RetryAfterSpreader;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** More people than there are places, at an event loop that answers everybody who gets to it. */
class AdmissionQueueTest {
  private static final String BEGIN = "POST /v1/hold-tokens";
  private static final String HOLD = "POST /v1/events/show/holds";
  private static final String BOOK = "POST /v1/events/show/book";

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final AdaptiveAdmission admission = new AdaptiveAdmission(System.nanoTime());
  private final AtomicInteger turnedAway = new AtomicInteger();
  private final List<Caller> callers = new ArrayList<>();
  private final Queue<String> carriedOut = new ConcurrentLinkedQueue<>();
  private EventLoopMailbox loop;
  private int port;
  private volatile boolean hasThreads = true;

  private static final class Caller {
    private final Socket socket;
    private final BufferedReader answers;

    Caller(int port) throws IOException {
      socket = new Socket(InetAddress.getLoopbackAddress(), port);
      socket.setSoTimeout(20_000);
      answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    void ask(String... requests) throws IOException {
      StringBuilder text = new StringBuilder();
      for (String request : requests) {
        text.append(request).append(" HTTP/1.1\r\nhost: here\r\ncontent-length: 0\r\n\r\n");
      }
      socket.getOutputStream().write(text.toString().getBytes(US_ASCII));
    }

    /** The next answer: its status, and its body. */
    String answer() throws IOException {
      String status = answers.readLine().split(" ", -1)[1];
      int length = 0;
      for (String line = answers.readLine(); !line.isEmpty(); line = answers.readLine()) {
        if (line.startsWith("content-length: ")) {
          length = Integer.parseInt(line.substring("content-length: ".length()));
        }
        status += line.startsWith("retry-after: ") ? " later" : "";
      }
      char[] body = new char[length];
      for (int read = 0; read < length; ) {
        read += answers.read(body, read, length - read);
      }
      return status.contains("later") ? status : status + " " + new String(body);
    }
  }

  @BeforeEach
  void listen() {
    loop = new EventLoopMailbox(vertx.getOrCreateContext());
    ResponseWriter writer = new ResponseWriter(AllowedOrigins.ALL);
    AdmissionQueue admissionQueue =
        new AdmissionQueue(
            loop, admission, writer, (_, _) -> turnedAway.incrementAndGet(), () -> hasThreads);
    port =
        vertx
            .createHttpServer()
            .connectionHandler(
                connection -> admissionQueue.onConnection(((ConnectionBase) connection).channel()))
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
  }

  private void answer(HttpServerRequest request) {
    carriedOut.add(request.path());
    var _ = request.response().end(request.path());
  }

  @AfterEach
  void close() throws IOException {
    for (Caller caller : callers) {
      caller.socket.close();
    }
    vertx.close().await();
  }

  @Test
  void shouldPrioritiseFinishingPurchasesOverNewOnes() throws IOException {
    takeAllPlaces();
    List<Caller> begin = beginning(20);

    Caller books = caller();
    books.ask(BOOK);

    assertThat(books.answer()).isEqualTo("200 /v1/events/show/book");
    for (Caller caller : begin) {
      assertThat(caller.answer()).isEqualTo("503 later");
    }
    assertThat(turnedAway).hasValue(20);
  }

  @Test
  void shouldRejectAPurchaseLikeANewHoldToken() throws IOException {
    takeAllPlaces();
    Caller caller = caller();

    caller.ask("POST /v1/events/show/purchases");

    assertThat(caller.answer()).isEqualTo("503 later");
  }

  @Test
  void shouldHoldBackOnlyPurchasesWhileThreadsAreScarce() throws IOException {
    hasThreads = false;
    Caller caller = caller();

    caller.ask("POST /v1/events/show/purchases");
    assertThat(caller.answer()).isEqualTo("503 later");

    caller.ask(BEGIN);
    assertThat(caller.answer()).isEqualTo("200 /v1/hold-tokens");
  }

  @Test
  void shouldRejectWithTheSameProblemAsAdmissionControl() {
    HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/");
    request.headers().set("x-request-id", "mine-1");
    ResponseWriter writer = new ResponseWriter(AllowedOrigins.ALL);

    for (int seconds = 1; seconds <= RetryAfterSpreader.MAX_SECONDS; seconds++) {
      FullHttpResponse response = writer.overloadResponse(request, seconds);

      assertThat(ByteBufUtil.getBytes(response.content()))
          .isEqualTo(
              RetryAfterSpreader.overloadError(seconds).problem().withRequestId("mine-1").toJson());
      assertThat(response.headers().get("retry-after")).isEqualTo(String.valueOf(seconds));
    }
  }

  @Test
  void shouldServeFinishingPurchasesBeforeEarlierHolds() throws Exception {
    takeAllPlaces();
    List<Caller> all = new ArrayList<>();
    for (int number = 0; number < 10; number++) {
      Caller caller = caller();
      caller.ask("GET /");
      caller.answer();
      all.add(caller);
    }
    carriedOut.clear();
    CountDownLatch busy = new CountDownLatch(1);
    CountDownLatch sent = new CountDownLatch(1);
    loop.post(() -> {
      busy.countDown();
      awaitQuietly(sent);
    });
    busy.await();

    for (Caller caller : all.subList(0, 9)) {
      caller.ask(HOLD);
    }
    all.getLast().ask(BOOK);
    sent.countDown();

    for (Caller caller : all) {
      assertThat(caller.answer()).startsWith("200 ");
    }
    assertThat(carriedOut).hasSize(10).first().isEqualTo("/v1/events/show/book");
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void shouldAdmitQueuedRequestsOnceSlotsAreFree() throws IOException {
    List<Long> inside = takeAllPlaces();
    List<Caller> begin = beginning(2);

    leave(inside);

    for (Caller caller : begin) {
      String answer = caller.answer();
      for (int again = 0; again < 1000 && answer.equals("503 later"); again++) {
        caller.ask(BEGIN);
        answer = caller.answer();
      }
      assertThat(answer).isEqualTo("200 /v1/hold-tokens");
    }
  }

  @Test
  void shouldRespondInRequestOrderOnOneConnection() throws IOException {
    takeAllPlaces();
    Caller caller = caller();

    caller.ask(BEGIN, BOOK, BEGIN, BOOK);

    assertThat(caller.answer()).isEqualTo("200 /v1/hold-tokens");
    assertThat(caller.answer()).isEqualTo("200 /v1/events/show/book");
    assertThat(caller.answer()).isEqualTo("200 /v1/hold-tokens");
    assertThat(caller.answer()).isEqualTo("200 /v1/events/show/book");
  }

  @Test
  void shouldNotWaitForDisconnectedClients() throws IOException {
    takeAllPlaces();
    for (Caller caller : beginning(20)) {
      caller.socket.close();
    }
    Caller stays = caller();
    stays.ask(BEGIN);

    assertThat(stays.answer()).isEqualTo("503 later");
  }

  @Test
  void shouldSendHstsWithItsRejections() throws IOException {
    takeAllPlaces();
    Caller caller = caller();

    String request =
        BEGIN + " HTTP/1.1\r\nhost: here\r\nx-forwarded-proto: https\r\ncontent-length: 0\r\n\r\n";
    caller.socket.getOutputStream().write(request.getBytes(US_ASCII));

    assertThat(caller.answers.lines().takeWhile(line -> !line.isEmpty()))
        .contains(
            "HTTP/1.1 503 Service Unavailable", "strict-transport-security: max-age=31536000");
  }

  private List<Caller> beginning(int people) throws IOException {
    List<Caller> begin = new ArrayList<>();
    for (int number = 0; number < people; number++) {
      Caller caller = caller();
      caller.ask(BEGIN);
      begin.add(caller);
    }
    return begin;
  }

  private Caller caller() throws IOException {
    Caller caller = new Caller(port);
    callers.add(caller);
    return caller;
  }

  private List<Long> takeAllPlaces() {
    List<Long> inside = new ArrayList<>();
    for (long nowNanos = System.nanoTime();
        admission.tryAcquire(nowNanos) == 0;
        nowNanos = System.nanoTime()) {
      inside.add(nowNanos);
    }
    return inside;
  }

  private void leave(List<Long> inside) {
    long nowNanos = System.nanoTime();
    inside.forEach(entered -> admission.release(entered, nowNanos, 0, Completion.SERVED));
  }
}
