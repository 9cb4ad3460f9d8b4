package io.seatkeeper.server.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** How those who watch an event through a gateway share one feed of a data node. */
@Isolated("it looks at everything that is logged")
@Timeout(180)
class SharedFeedTest {
  private static final int LOOPS = Runtime.getRuntime().availableProcessors();
  private static final int SEVERAL = 4 * LOOPS;
  private static final int CROWD = 2_000;

  private final Vertx vertx = Vertx.vertx();
  private final List<HttpServerResponse> sources = new CopyOnWriteArrayList<>();
  private final List<Socket> browsers = new ArrayList<>();
  private FakeDataNode node;
  private GatewayServer gateway;

  @BeforeEach
  void start() throws Exception {
    node = new FakeDataNode(vertx);
    gateway =
        GatewayServer.start(
            new GatewayConfig(
                "127.0.0.1",
                0,
                List.of(node.address()),
                null,
                2_000,
                CROWD,
                HttpBounds.DEFAULT,
                new Rate(0, 1),
                TrustedProxies.NONE,
                AllowedOrigins.ALL));
    Until.holds("the node is ready", () -> gateway.statusLine().startsWith("gateway: 1 of 1"));
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket browser : browsers) {
      browser.close();
    }
    gateway.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void shouldBroadcastOneUpstreamFeedToAllWatchers() throws Exception {
    node.treating(request -> begin(request, "id: a\nevent: snapshot\ndata: {}\n\n: told 5\n\n"));
    List<BufferedReader> feeds = watch(SEVERAL);
    Until.holds("they share what comes", () -> open().size() <= LOOPS);

    tell(changes(6, "b"));

    for (BufferedReader feed : feeds) {
      assertThat(idsUpTo(feed, "b")).containsExactly("a", "b");
    }
  }

  @Test
  void shouldReplayEarlierMessagesToAJoiningWatcher() throws Exception {
    node.treating(request -> begin(request, "id: a\n\n: told 5\n\n"));
    List<BufferedReader> first = watch(LOOPS);
    tell(changes(6, "b"));
    for (BufferedReader feed : first) {
      idsUpTo(feed, "b");
    }

    List<BufferedReader> second = watch(SEVERAL);

    for (BufferedReader feed : second) {
      assertThat(idsUpTo(feed, "b")).containsExactly("a", "b");
    }
    Until.holds("they share what comes", () -> open().size() <= LOOPS);
  }

  @Test
  void shouldNotShareAFeedWithAWatcherThatIsAheadOfIt() throws Exception {
    node.treating(request -> begin(request, "id: a\n\n: told 5\n\n"));
    watch(LOOPS);
    List<HttpServerResponse> early = open();
    node.treating(request -> begin(request, "id: c\n\n: told 7\n\n"));

    List<BufferedReader> ahead = watch(LOOPS);
    Until.holds("they have feeds of their own", () -> open().size() == 2 * LOOPS);
    early.forEach(source -> source.write(changes(7, "d") + changes(8, "e")));

    for (BufferedReader feed : ahead) {
      assertThat(idsUpTo(feed, "e")).containsExactly("c", "e");
    }
  }

  @Test
  void shouldEndTheFeedsOfAllWhenTheDataNodeEndsIt() throws Exception {
    node.treating(request -> begin(request, "id: a\n\n: told 5\n\n"));
    List<BufferedReader> feeds = watch(SEVERAL);
    Until.holds("they share what comes", () -> open().size() <= LOOPS);

    open().forEach(source -> source.end(changes(6, "b")));

    for (BufferedReader feed : feeds) {
      assertThat(idsUpTo(feed, "b")).containsExactly("a", "b");
      Until.holds("the answer has ended", () -> endsWith(feed, "0"));
    }
  }

  @Test
  void shouldNotWaitForASlowWatcher() throws Exception {
    node.treating(request -> begin(request, "id: a\n\n: told 5\n\n"));
    List<BufferedReader> slow = watch(LOOPS);
    List<BufferedReader> quick = watch(LOOPS);
    Until.holds("they share what comes", () -> open().size() <= LOOPS);
    String filling = ": " + "x".repeat(100_000) + "\n\n";

    for (int version = 6; version < 150; version++) {
      tell(filling + changes(version, "v" + version));
      for (BufferedReader feed : quick) {
        idsUpTo(feed, "v" + version);
      }
    }

    for (BufferedReader feed : slow) {
      List<String> ids = new ArrayList<>();
      String line = feed.readLine();
      while (!line.equals("0")) {
        ids.add(line);
        line = feed.readLine();
      }
      assertThat(ids).contains("id: v6").doesNotContain("id: v149");
    }
  }

  @Test
  void shouldCloseTheUpstreamFeedWhenTheLastWatcherLeaves() throws Exception {
    node.treating(request -> begin(request, "id: a\n\n: told 5\n\n"));
    watch(SEVERAL);

    for (Socket browser : browsers) {
      browser.close();
    }

    Until.holds("nobody watches there", () -> open().isEmpty());
  }

  @Test
  void shouldReportItsWatcherCountWithARequestForFigures() throws Exception {
    node.treating(request -> begin(request, "id: a\n\n: told 5\n\n"));
    watch(SEVERAL);
    node.treating(
        request -> request.response().end("watching: " + request.getHeader("seatkeeper-watching")));

    try (HttpClient client = HttpClient.newHttpClient()) {
      URI figures = URI.create("http://127.0.0.1:" + gateway.port() + "/v1/events/e/figures");
      String answer =
          client.send(HttpRequest.newBuilder(figures).build(), BodyHandlers.ofString()).body();
      assertThat(answer).isEqualTo("watching: " + SEVERAL);
    }
  }

  @Test
  void shouldLogNothingWhenManyWatchersLeave() throws Exception {
    // This node does not say what it has told: everybody has a feed of their own.
    node.treating(request -> begin(request, "id: a\n\n"));
    watch(CROWD);
    long teller = vertx.setPeriodic(1, _ -> tell(changes(6, "b".repeat(2_000))));
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.addAppender(log);
    try {
      for (Socket browser : browsers) {
        // As when a process is killed with words unread.
        browser.setSoLinger(true, 0);
        browser.close();
      }
      Until.holds("nobody watches any more", () -> open().isEmpty());
    } finally {
      root.detachAppender(log);
      vertx.cancelTimer(teller);
    }

    // A busy machine may answer late when the gateway asks how the node is.
    assertThat(log.list)
        .filteredOn(line -> !line.getLoggerName().equals(DataNodes.class.getName()))
        .isEmpty();
  }

  private void begin(HttpServerRequest request, String beginning) {
    HttpServerResponse response = request.response();
    response.exceptionHandler(_ -> {});
    response.setChunked(true).putHeader("content-type", "text/event-stream").write(beginning);
    sources.add(response);
  }

  private List<HttpServerResponse> open() {
    return sources.stream().filter(source -> !source.closed() && !source.ended()).toList();
  }

  private void tell(String message) {
    open().forEach(source -> source.write(message));
  }

  private static String changes(long version, String id) {
    return "id: %s\nevent: changes\ndata: {\"version\":%d,\"from\":5}\n\n".formatted(id, version);
  }

  /** So many browsers that are shown something. */
  private List<BufferedReader> watch(int count) throws IOException {
    List<BufferedReader> feeds = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      Socket browser = new Socket(InetAddress.getLoopbackAddress(), gateway.port());
      browser.setSoTimeout(20_000);
      browser
          .getOutputStream()
          .write("GET /v1/events/e/changes HTTP/1.1\r\nHost: gateway\r\n\r\n".getBytes(US_ASCII));
      browsers.add(browser);
      feeds.add(new BufferedReader(new InputStreamReader(browser.getInputStream(), US_ASCII)));
    }
    for (BufferedReader feed : feeds) {
      feed.mark(8_192);
      while (!feed.readLine().startsWith("id: ")) {
        // The head, or the length of what follows.
      }
      feed.reset();
    }
    return feeds;
  }

  private static List<String> idsUpTo(BufferedReader feed, String last) throws IOException {
    List<String> ids = new ArrayList<>();
    while (ids.isEmpty() || !ids.getLast().equals(last)) {
      String line = feed.readLine();
      assertThat(line).as("a line behind %s", ids).isNotNull();
      if (line.startsWith("id: ")) {
        ids.add(line.substring("id: ".length()));
      }
    }
    return ids;
  }

  private static boolean endsWith(BufferedReader feed, String line) {
    try {
      return line.equals(feed.readLine());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
