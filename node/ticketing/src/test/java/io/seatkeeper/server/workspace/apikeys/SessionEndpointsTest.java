package io.seatkeeper.server.workspace.apikeys;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The box office's session, as a browser and as others would use it. */
class SessionEndpointsTest {
  private static final String SESSION = "/admin/session";
  private static final String BOOKINGS = "/v1/events/show/bookings";
  private static final String REPORT = "/v1/events/show/report";

  @TempDir static Path directory;

  @AutoClose private static TestServer server;
  private static int seats;

  @BeforeAll
  static void start() {
    server = TestServer.start(directory.resolve("main"));
    server.createEvent("show");
  }

  /** What a browser keeps of a session. */
  private record Browser(String cookie, String csrf) {
    static Browser loggedInAt(TestServer node) {
      Response begun = logIn(node, node.secretKey(), Map.of());
      assertThat(begun.status()).as(begun.body()).isEqualTo(200);
      String header = begun.header("set-cookie");
      return new Browser(
          header.substring(0, header.indexOf(';')), String.valueOf(begun.json("csrf")));
    }

    Map<String, String> headers(String... more) {
      Map<String, String> headers = new HashMap<>(TestServer.freshKey());
      headers.put("Cookie", "theme=dark; " + cookie);
      for (int at = 0; at < more.length; at += 2) {
        headers.put(more[at], more[at + 1]);
      }
      return headers;
    }

    Response book(String... headers) {
      return server.send("POST", BOOKINGS, null, oneSeat(), headers(headers));
    }

    Response read(String path, String... headers) {
      return server.send("GET", path, null, null, headers(headers));
    }
  }

  private static Response logIn(TestServer node, String key, Map<String, String> headers) {
    return node.send("POST", SESSION, null, "{\"secretKey\":\"" + key + "\"}", headers);
  }

  private static String oneSeat() {
    return "{\"objects\":[\"Stalls-A-" + (1 + seats++ % 8) + "\"]}";
  }

  private static String own() {
    return "http://localhost:" + server.port();
  }

  private static void assertRejected(Response rejected, ProblemCode code) {
    assertThat(rejected.code()).as(rejected.body()).isEqualTo(code.name());
    assertThat(rejected.status()).isEqualTo(code.status());
  }

  @Test
  void shouldSetACookieThatScriptsAndOtherSitesCannotUse() {
    Response begun = logIn(server, server.secretKey(), Map.of("Origin", own()));

    assertThat(begun.header("set-cookie"))
        .startsWith("seatkeeper-session=")
        .endsWith("; Path=/; Max-Age=43200; HttpOnly; SameSite=Strict");
    assertThat(begun.json()).containsEntry("workspace", "main").containsEntry("mode", "test");
    assertThat(begun.json("csrf").toString()).hasSizeGreaterThan(40);
  }

  @Test
  void shouldMarkTheCookieSecureBehindATlsProxy() {
    Response begun = logIn(server, server.secretKey(), Map.of("X-Forwarded-Proto", "https"));

    assertThat(begun.header("set-cookie")).endsWith("; HttpOnly; SameSite=Strict; Secure");
  }

  @Test
  void shouldGiveTheCookieTheRightsOfTheSecretKey() {
    Browser browser = Browser.loggedInAt(server);

    assertThat(browser.read(REPORT).status()).isEqualTo(200);
    assertThat(browser.read(REPORT, "Origin", own(), "Sec-Fetch-Site", "same-origin").status())
        .isEqualTo(200);
    Response booked =
        browser.book("Seatkeeper-Csrf", browser.csrf, "Origin", own(), "Sec-Fetch-Site", "none");
    assertThat(booked.status()).as(booked.body()).isEqualTo(201);
    Map<?, ?> sold = (Map<?, ?>) booked.list("objects").getFirst();
    assertThat(browser.read("/v1/events/show/objects/" + sold.get("label")).json("order"))
        .isEqualTo(booked.json("order"));
  }

  @Test
  void shouldReportTheLoggedInUser() {
    Browser browser = Browser.loggedInAt(server);

    assertThat(browser.read(SESSION).json())
        .containsEntry("workspace", "main")
        .containsEntry("csrf", browser.csrf);
    assertThat(server.get(SESSION).json()).containsEntry("csrf", "");
    assertRejected(server.send("GET", SESSION, null, null, Map.of()), ProblemCode.KEY_MISSING);
  }

  @Test
  void shouldRejectAChangeWithoutItsToken() {
    Browser browser = Browser.loggedInAt(server);
    Browser another = Browser.loggedInAt(server);

    assertRejected(browser.book(), ProblemCode.CSRF_TOKEN_WRONG);
    assertRejected(browser.book("Seatkeeper-Csrf", "ä"), ProblemCode.CSRF_TOKEN_WRONG);
    assertRejected(browser.book("Seatkeeper-Csrf", another.csrf), ProblemCode.CSRF_TOKEN_WRONG);
    assertRejected(
        server.send("DELETE", SESSION, null, null, browser.headers()),
        ProblemCode.CSRF_TOKEN_WRONG);
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://evil.example", "null", "http://localhost:1", "localhost"})
  void shouldRejectAnotherOriginsPage(String origin) {
    Browser browser = Browser.loggedInAt(server);

    assertRejected(
        browser.book("Seatkeeper-Csrf", browser.csrf, "Origin", origin),
        ProblemCode.ORIGIN_FOREIGN);
    assertRejected(browser.read(REPORT, "Origin", origin), ProblemCode.ORIGIN_FOREIGN);
    assertRejected(
        logIn(server, server.secretKey(), Map.of("Origin", origin)), ProblemCode.ORIGIN_FOREIGN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cross-site", "same-site"})
  void shouldRejectARequestThatTheBrowserMarksAsCrossSite(String site) {
    Browser browser = Browser.loggedInAt(server);

    assertRejected(
        browser.book("Seatkeeper-Csrf", browser.csrf, "Sec-Fetch-Site", site),
        ProblemCode.ORIGIN_FOREIGN);
    assertRejected(browser.read(REPORT, "Sec-Fetch-Site", site), ProblemCode.ORIGIN_FOREIGN);
  }

  @Test
  void shouldShowAnotherSitesPageOnlyPublicData() {
    Browser browser = Browser.loggedInAt(server);

    Response seen =
        browser.read("/v1/events/show/objects/Stalls-A-1", "Sec-Fetch-Site", "cross-site");

    assertThat(seen.status()).isEqualTo(200);
    assertThat(seen.json().get("order")).isNull();
  }

  @Test
  void shouldRejectAnInvalidSession() {
    Map<String, String> forged = Map.of("Cookie", "seatkeeper-session=" + "A".repeat(119));

    assertRejected(server.send("GET", REPORT, null, null, forged), ProblemCode.SESSION_UNKNOWN);
    assertThat(server.send("GET", "/v1/events/show/objects/T1", null, null, forged).status())
        .isEqualTo(200);
  }

  @Test
  void shouldPreferAKeyToTheCookie() {
    Browser browser = Browser.loggedInAt(server);

    Response rejected = server.send("GET", REPORT, server.publicKey(), null, browser.headers());

    assertRejected(rejected, ProblemCode.SECRET_KEY_NEEDED);
  }

  @Test
  void shouldShowTheEventsPageToALoggedInUser() {
    Browser browser = Browser.loggedInAt(server);

    Response kept = server.send("POST", "/v1/events/show/kept", null, "{}", browser.headers());

    assertThat(kept.status()).as(kept.body()).isEqualTo(200);
  }

  @Test
  void shouldEndWithTheCookie() {
    Browser browser = Browser.loggedInAt(server);

    Response ended =
        server.send(
            "DELETE", SESSION, null, null, browser.headers("Seatkeeper-Csrf", browser.csrf));

    assertThat(ended.status()).isEqualTo(204);
    assertThat(ended.header("set-cookie")).startsWith("seatkeeper-session=; Path=/; Max-Age=0;");
  }

  @Test
  void shouldEndCopiesOfTheCookie() {
    Browser browser = Browser.loggedInAt(server);
    Browser other = Browser.loggedInAt(server);

    server.send("DELETE", SESSION, null, null, browser.headers("Seatkeeper-Csrf", browser.csrf));

    assertRejected(
        server.send("GET", SESSION, null, null, browser.headers()), ProblemCode.SESSION_UNKNOWN);
    assertThat(server.send("GET", SESSION, null, null, other.headers()).status()).isEqualTo(200);
  }

  @Test
  void shouldRejectAPublicKey() {
    assertRejected(logIn(server, server.publicKey(), Map.of()), ProblemCode.SECRET_KEY_NEEDED);
  }

  @Test
  void shouldOpenNoLiveWorkspaceWithATestSession() {
    Browser browser = Browser.loggedInAt(server);
    try (TestServer live =
        TestServer.start(
            TestServer.config(directory.resolve("live")).withWorkspace("main", Mode.LIVE))) {
      live.createEvent("show");

      Response rejected = live.send("GET", REPORT, null, null, browser.headers());

      assertRejected(rejected, ProblemCode.SESSION_UNKNOWN);
    }
  }

  @Test
  void shouldRateLimitWrongKeysPerAddress() {
    try (TestServer node = TestServer.start(directory.resolve("tried"))) {
      for (int attempt = 0; attempt < FailedAttemptLimiter.MAX_FAILURES; attempt++) {
        assertRejected(logIn(node, "sk_test_" + "x".repeat(32), Map.of()), ProblemCode.KEY_UNKNOWN);
      }

      Response rejected = logIn(node, node.secretKey(), Map.of());

      assertRejected(rejected, ProblemCode.TOO_MANY_REQUESTS);
      assertThat(Integer.parseInt(rejected.header("retry-after"))).isBetween(1, 60);
    }
  }

  @Test
  @Tag("integration")
  void shouldBeValidOnAnotherNodeOfTheCluster() throws IOException {
    try (MovingNode first = new MovingNode(directory.resolve("n1"))) {
      first.server().createEvent("show");
      Browser browser = Browser.loggedInAt(first.server());
      try (TestServer second = first.join(directory.resolve("n2"))) {

        Response booked =
            second.send(
                "POST",
                BOOKINGS,
                null,
                oneSeat(),
                browser.headers("Seatkeeper-Csrf", browser.csrf));

        assertThat(booked.status()).as(booked.body()).isEqualTo(201);
      }
    }
  }

  @Test
  void shouldOutliveARestart() {
    Path folder = directory.resolve("restarted");
    Browser browser;
    try (TestServer before = TestServer.start(folder)) {
      before.createEvent("show");
      browser = Browser.loggedInAt(before);
    }
    try (TestServer after = TestServer.start(folder)) {
      Response read = after.send("GET", REPORT, null, null, browser.headers());

      assertThat(read.status()).as(read.body()).isEqualTo(200);
    }
  }
}
