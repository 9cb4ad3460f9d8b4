package io.seatkeeper.server.pages;

import static io.seatkeeper.server.pages.ServedPage.header;
import static io.seatkeeper.server.pages.ServedPage.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageHandlerTest {
  private static final Pattern INLINE_SCRIPT =
      Pattern.compile("<script type=\"(?:importmap|module)\">(.*?)</script>", Pattern.DOTALL);

  @AutoClose private static final ServedPage PAGE = new ServedPage();

  @Test
  void shouldHandThePageItsEventAndTestKey() {
    HttpResponse<byte[]> page = PAGE.get("/e/show");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(header(page, "content-type")).isEqualTo("text/html; charset=utf-8");
    assertThat(text(page)).contains("<seat-page event=\"show\" key=\"pk_test_abc\">");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      value = {
        "/e/show | - | - | en",
        "/e/show | de-CH, en;q=0.8 | - | de",
        "/e/show | nl, pl;q=0.9, it;q=0.5, en;q=0.3 | - | it",
        "/e/show | nl | - | en",
        "/e/show | ;;q=x | - | en",
        "/e/show | de | seatkeeper-language=fr | fr",
        "/e/show | de | seatkeeper-language=xx | de",
        "/e/show?from=a&lang=es | de | seatkeeper-language=fr | es",
        "/e/show?lang=xx | de | - | de",
        "/e/big-show | it | - | it",
        "/o/show/K7Q2-9XFD | fr | - | fr",
        "/admin | fr | - | fr"
      })
  void shouldRespondInTheVisitorsLanguage(
      String path, @Nullable String accepted, @Nullable String cookie, String language) {
    HttpRequest.Builder request = PAGE.request(path);
    if (accepted != null) {
      request.header("accept-language", accepted);
    }
    if (cookie != null) {
      request.header("cookie", cookie);
    }
    String page = text(PAGE.send(request));

    assertThat(page).contains("<html lang=\"" + language + "\">").doesNotContain("{{lang}}");
    Matcher texts = Pattern.compile("src=\"(/page/texts/[^\"]+)\"").matcher(page);
    assertThat(texts.find()).isTrue();
    assertThat(texts.group(1)).contains("/" + language + "/");
    assertThat(PAGE.get(texts.group(1)).statusCode()).isEqualTo(200);
  }

  @Test
  void shouldRememberALanguageThatALinkNames() {
    assertThat(header(PAGE.get("/e/show?lang=de"), "set-cookie"))
        .startsWith("seatkeeper-language=de;")
        .contains("Path=/");
    assertThat(header(PAGE.get("/e/show"), "set-cookie")).isEmpty();
    assertThat(header(PAGE.get("/e/show?lang=xx"), "set-cookie")).isEmpty();
  }

  @Test
  void shouldTranslateTheStaticTextsOfADocument() {
    String stranger = text(PAGE.get("/e/big-show?lang=fr&shop=https://other.example"));

    assertThat(stranger)
        .contains("Ce lien ne mène pas à la boutique", "<code>http.allowed-origins</code>")
        .doesNotContain("{{text.");
  }

  @Test
  void shouldHandThePageNoKeyOfAnotherEvent() {
    assertThat(text(PAGE.get("/e/live-show"))).contains("<seat-page event=\"live-show\" key=\"\">");
  }

  @Test
  void shouldShowTheLineBeforeAnEventWithAWaitingRoom() {
    assertThat(text(PAGE.get("/e/big-show")))
        .contains("<waiting-line event=\"big-show\" key=\"pk_test_abc\" shop=\"\">")
        .doesNotContain("<seat-page");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/e/show", "/e/big-show"})
  void shouldLetCachesKeepAnEventsPageForAllWhoReadItsLanguage(String path) {
    HttpResponse<byte[]> page = PAGE.get(path);

    assertThat(header(page, "cache-control")).startsWith("public, max-age=0, s-maxage=10");
    assertThat(page.headers().allValues("vary"))
        .containsExactly("accept-language, cookie, accept-encoding");
    assertThat(header(PAGE.get(path + "?lang=de"), "cache-control")).isEqualTo("private, no-store");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/e/unread-show", "/o/show/K7Q2-9XFD?key=secret"})
  void shouldLetNoCacheKeepAnOrdersPageOrOneWhoseKeyCouldNotBeRead(String path) {
    assertThat(header(PAGE.get(path), "cache-control")).isEqualTo("private, no-store");
  }

  @Test
  void shouldShowTheLineBeforeAShopsOwnPageInALiveWorkspace() {
    assertThat(text(PAGE.get("/e/live-show?shop=https%3A%2F%2Fshop.example%2F%22gala%22")))
        .contains(
            "<waiting-line event=\"live-show\" key=\"pk_live_line\""
                + " shop=\"https://shop.example/&quot;gala&quot;\">");
  }

  @Test
  void shouldSendPeopleOnToTheShopWithAPassWhereThereIsNoLine() {
    HttpResponse<byte[]> answer =
        PAGE.get("/e/show?shop=https://shop.example/g%C3%A4la%3Fday=2%23map");

    assertThat(answer.statusCode()).isEqualTo(302);
    assertThat(header(answer, "location"))
        .isEqualTo("https://shop.example/g%C3%A4la?day=2&seatkeeper_pass=pass-for-show#map");
    assertThat(header(answer, "cache-control")).isEqualTo("private, no-store");
  }

  @Test
  void shouldReportAnUnknownEventBeforeRedirectingToAShop() {
    assertThat(text(PAGE.get("/e/nothing?shop=https://shop.example/gala"))).contains("<seat-page");
  }

  @Test
  void shouldAllowARedirectToItsOwnSite() {
    assertThat(PAGE.get("/e/show?shop=http://127.0.0.1:" + PAGE.port() + "/gala").statusCode())
        .isEqualTo(302);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://other.example/gala",
        "http://shop.example/gala",
        "https://shop.example:8443/gala",
        "https://shop.example.other.example/gala",
        "https://shop.example@other.example/gala",
        "https://shop.example%5C@other.example/gala",
        "https://shop.example/%0D%0Aset-cookie:a=b",
        "//shop.example/gala",
        "javascript:alert(1)",
        "/gala",
        "%3Cscript%3E",
        ""
      })
  void shouldSendNobodyToASiteThatIsNotListed(String shop) {
    HttpResponse<byte[]> answer = PAGE.get("/e/big-show?shop=" + shop);

    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(text(answer)).contains("http.allowed-origins").doesNotContain("<script", "key=");
  }

  @Test
  void shouldEscapeTheEventsName() {
    assertThat(text(PAGE.get("/e/%22%3E%3Cscript%3E%7B%7Bkey%7D%7D")))
        .contains("event=\"&quot;&gt;&lt;script&gt;{{key}}\"")
        .doesNotContain("\"><script>");
  }

  @Test
  void shouldHandAnOrdersPageItsNames() {
    HttpResponse<byte[]> page = PAGE.get("/o/show/K7Q2-9XFD?key=abc");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(text(page)).contains("<order-page event=\"show\" order=\"K7Q2-9XFD\" key=");
    assertThat(header(page, "referrer-policy")).isEqualTo("no-referrer");
    assertThat(PAGE.get("/o/show").statusCode()).isEqualTo(404);
    assertThat(PAGE.get("/o/show/one/two/three").statusCode()).isEqualTo(404);
  }

  @Test
  void shouldShowAnOrderWhileItsEventCannotBeRead() {
    HttpResponse<byte[]> page = PAGE.get("/o/unread-show/K7Q2-9XFD?key=abc");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(text(page)).contains("order=\"K7Q2-9XFD\" key=\"\"");
  }

  @Test
  void shouldNameAContactForLostOrdersWhenNoMailIsSent() {
    HttpResponse<byte[]> page = PAGE.get("/orders");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(text(page)).contains("Contact the event organiser").doesNotContain("<form");
  }

  @Test
  void shouldHandATicketsPageItsNames() {
    HttpResponse<byte[]> page = PAGE.get("/o/show/K7Q2-9XFD/12-0?key=abc");

    assertThat(text(page))
        .contains("<ticket-page event=\"show\" order=\"K7Q2-9XFD\" ticket=\"12-0\">");
  }

  @Test
  void shouldLetTicketsBeKeptForOffline() {
    assertThat(header(PAGE.get("/page/ticket-worker.js"), "service-worker-allowed"))
        .isEqualTo("/o/");
    assertThat(header(PAGE.get("/page/ticket-page.js"), "service-worker-allowed")).isEmpty();
  }

  @Test
  void shouldForbidEveryScriptButItsOwn() throws Exception {
    HttpResponse<byte[]> page = PAGE.get("/e/show");
    StringBuilder hashes = new StringBuilder();
    for (MatchResult script : INLINE_SCRIPT.matcher(text(page)).results().toList()) {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(script.group(1).getBytes(UTF_8));
      hashes.append(" 'sha256-").append(Base64.getEncoder().encodeToString(hash)).append("'");
    }

    assertThat(hashes).isNotEmpty();
    assertThat(header(page, "content-security-policy"))
        .contains("default-src 'none'")
        .contains("script-src 'self'" + hashes + ";")
        .doesNotContain("unsafe");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/admin", "/admin/cluster"})
  void shouldServeTheBoxOffice(String path) {
    HttpResponse<byte[]> page = PAGE.get(path);

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(text(page)).contains("<box-office></box-office>");
    assertThat(header(page, "cache-control")).isEqualTo("private, no-store");
    assertThat(header(page, "content-security-policy"))
        .contains("default-src 'none'", "frame-ancestors 'none'")
        .doesNotContain("unsafe");
  }

  @Test
  void shouldRespondToHeadWithoutABody() {
    HttpResponse<byte[]> head =
        PAGE.send(PAGE.request("/page/page.css").method("HEAD", BodyPublishers.noBody()));

    assertThat(head.statusCode()).isEqualTo(200);
    assertThat(header(head, "content-length")).isNotEqualTo("0");
    assertThat(head.body()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/e/",
        "/e/a/b",
        "/e/%zz",
        "/page/",
        "/page/page.html",
        "/page/..%2fpage.html",
        "/page/../logback.xml",
        "/webjars/lit/",
        "/nowhere"
      })
  void shouldRespondNotFoundForOtherPaths(String path) throws Exception {
    assertThat(statusLine("GET " + path)).contains(" 404 ");
  }

  @ParameterizedTest
  @CsvSource({"/e/show?from=100%, 200", "/e/show?shop=100%, 403", "/e/show?shop=%zz&a=b, 403"})
  void shouldRespondToAMalformedQuery(String path, String status) throws Exception {
    assertThat(statusLine("GET " + path)).contains(" " + status + " ");
  }

  @Test
  void shouldLeadFromTheAddressThatANodePrintsToTheBoxOffice() {
    HttpResponse<byte[]> answer = PAGE.send(PAGE.request("/").GET());

    assertThat(answer.statusCode()).isEqualTo(302);
    assertThat(header(answer, "location")).isEqualTo("/admin");
  }

  @Test
  void shouldAllowOnlyReadMethods() {
    HttpResponse<byte[]> posted =
        PAGE.send(PAGE.request("/e/show").POST(BodyPublishers.ofString("x")));

    assertThat(posted.statusCode()).isEqualTo(405);
    assertThat(header(posted, "allow")).isEqualTo("GET, HEAD");
  }

  /** Sends a path as it is, which clients would tidy up, and reads the first line back. */
  private static String statusLine(String methodAndPath) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), PAGE.port())) {
      socket.setSoTimeout(10_000);
      String head = methodAndPath + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
      return answer.lines().findFirst().orElse("");
    }
  }
}
