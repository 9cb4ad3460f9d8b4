package io.seatkeeper.server.events.drafts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Who learns what about an event that has not been announced. */
final class DraftGuardTest {
  private static final String UNKNOWN = "nobody";

  @Started("startAdjustable")
  private static TestServer server;

  @BeforeAll
  static void createChart() {
    server.createEvent("selling");
  }

  @Test
  void shouldRespondToStrangersAsForAnUnknownEventOnEveryRoute() {
    draft("hidden");
    server.put("/v1/events/hidden/waiting-room", "{\"on\":true}");
    List<Route> routes =
        server.allRoutes().stream()
            .filter(route -> route.access() != RouteAccess.SECRET)
            .filter(route -> route.template().contains("{event}"))
            .toList();
    SoftAssertions softly = new SoftAssertions();

    for (Route route : routes) {
      String path = route.template().replace("{event}", "EVENT").replaceAll("\\{\\w+}", "1");
      String body = route.maxBodyBytes() > 0 ? "{}" : null;
      for (String key : Arrays.asList(null, server.publicKey())) {
        for (String query : route.acceptsQuery("key") ? List.of("", "?key=x") : List.of("")) {
          softly
              .assertThat(outcome(route.method().name(), path + query, key, body, "hidden"))
              .as(route.name() + query)
              .isEqualTo(outcome(route.method().name(), path + query, key, body, UNKNOWN));
        }
      }
    }

    assertThat(routes).hasSizeGreaterThan(40);
    softly.assertAll();
  }

  @Test
  void shouldServeStrangersThePagesOfAnUnknownEvent() {
    draft("unseen");
    server.put("/v1/events/unseen/waiting-room", "{\"on\":true}");
    String shop = "?shop=http://localhost:" + server.port() + "/shop";

    for (String path :
        List.of(
            "/e/EVENT",
            "/e/EVENT" + shop,
            "/e/EVENT/embed",
            "/e/EVENT/show.ics",
            "/e/EVENT/waiting-list",
            "/o/EVENT/1")) {
      assertThat(outcome("GET", path, null, null, "unseen"))
          .as(path)
          .isEqualTo(outcome("GET", path, null, null, UNKNOWN));
    }
  }

  @Test
  void shouldHideADraftThatABodyNames() {
    draft("inbody");
    String body =
        "{\"holdToken\":\"%s\",\"selections\":[{\"event\":\"EVENT\",\"objects\":[\"none\"]}]}"
            .formatted(server.token());

    for (String path : List.of("/v1/holds", "/v1/bookings", "/v1/releases")) {
      assertThat(outcome("POST", path, server.publicKey(), body, "inbody"))
          .startsWith("404")
          .isEqualTo(outcome("POST", path, server.publicKey(), body, UNKNOWN));
    }
  }

  @Test
  void shouldShowADraftFromItsAnnouncementUntilThatIsWithdrawn() {
    draft("coming");
    assertThat(visit("/v1/events/coming", "").status()).isEqualTo(404);

    server.put("/v1/events/coming/sale/schedule", "{\"onSaleAt\":\"2099-01-01T00:00:00Z\"}");
    assertThat(visit("/v1/events/coming", "").status()).isEqualTo(200);

    server.put("/v1/events/coming/sale/state", "{\"state\":\"draft\"}");
    assertThat(visit("/v1/events/coming", "").status()).isEqualTo(404);
  }

  @Test
  void shouldKeepADraftHiddenWhenItIsStoppedOrClosed() {
    draft("dropped");

    for (String state : List.of("stopped", "closed")) {
      String body = "{\"state\":\"" + state + "\"}";
      assertThat(server.put("/v1/events/dropped/sale/state", body).status()).isEqualTo(200);
      assertThat(visit("/v1/events/dropped", "").status()).isEqualTo(404);
    }
  }

  @Test
  void shouldShowADraftInASession() {
    draft("staff");
    String login = "{\"secretKey\":\"" + server.secretKey() + "\"}";
    String session = cookieOf(server.send("POST", "/admin/session", null, login, Map.of()));

    assertThat(visit("/v1/events/staff/objects", session).status()).isEqualTo(200);
  }

  @Test
  void shouldLetNoCacheKeepAPreview() {
    draft("shown");
    String cookie = "seatkeeper-preview-shown=" + previewToken("shown");

    for (String path : List.of("/v1/events/shown/kept", "/v1/events/shown/chart", "/e/shown")) {
      Response response = visit(path, cookie);
      assertThat(response.status()).isEqualTo(200);
      assertThat(response.header("cache-control")).isEqualTo("private, no-store");
    }
  }

  @Test
  void shouldShowNoOtherDraftWithAPreviewToken() {
    draft("one");
    draft("other");

    String cookie = "seatkeeper-preview-other=" + previewToken("one");

    assertThat(visit("/v1/events/other", cookie).status()).isEqualTo(404);
  }

  @Test
  void shouldEndAPreviewAfterSevenDays() {
    draft("brief");
    String token = previewToken("brief");

    server.advance(Duration.ofDays(7));

    assertThat(visit("/v1/events/brief", "seatkeeper-preview-brief=" + token).status())
        .isEqualTo(404);
    assertThat(visit("/v1/events/brief", "seatkeeper-preview-brief=9" + token).status())
        .isEqualTo(404);
  }

  @Test
  void shouldShowADraftToTheHolderOfOneOfItsOrders() {
    draft("guests");
    String token = "{\"holdToken\":\"" + server.token() + "\"";
    server.post("/v1/events/guests/holds", token + ",\"objects\":[\"Stalls-A-1\"]}");
    Response order = server.post("/v1/events/guests/orders", token + "}");
    assertThat(order.status()).as(order.body()).isEqualTo(201);

    Response read =
        visit("/v1/events/guests/orders/" + order.json("order") + "?key=" + order.json("key"), "");

    assertThat(read.status()).isEqualTo(200);
    String path = "/v1/events/guests/orders/" + order.json("order") + "?key=" + order.json("key");
    assertThat(
            server
                .send("GET", path, null, null, Map.of("x-forwarded-proto", "https"))
                .header("set-cookie"))
        .endsWith("; Secure");
    assertThat(visit("/v1/events/guests/overview", cookieOf(read)).status()).isEqualTo(200);
  }

  @Test
  void shouldRespondToStrangersValidRequestsAsForAnUnknownEvent() {
    draft("probed");
    JsonObject paths = new JsonObject(visit("/openapi.json", "").body()).getJsonObject("paths");
    SoftAssertions softly = new SoftAssertions();
    int examples = 0;

    for (Route route : server.routes()) {
      if (route.access() != RouteAccess.SECRET && route.template().contains("{event}")) {
        String method = route.method().name();
        JsonObject operation =
            paths.getJsonObject(route.template()).getJsonObject(method.toLowerCase(Locale.ROOT));
        Object example =
            JsonPointer.from("/requestBody/content/application~1json/example").queryJson(operation);
        examples += example == null ? 0 : 1;
        String body = example == null ? route.maxBodyBytes() > 0 ? "{}" : null : example.toString();
        String path =
            route
                .template()
                .replace("{event}", "EVENT")
                .replace("{order}", "K7Q2-9XFD")
                .replace("{ticket}", "1-0")
                .replace("{entry}", "0123456789abcdef")
                .replace("{holdToken}", server.token())
                .replace("{label}", "Stalls-A-1");
        for (String key : Arrays.asList(null, server.publicKey())) {
          softly
              .assertThat(outcome(method, path, key, body, "probed"))
              .as(route.name())
              .isEqualTo(outcome(method, path, key, body, UNKNOWN));
        }
      }
    }

    assertThat(examples).isGreaterThan(15);
    softly.assertAll();
  }

  @Test
  void shouldKeepADeletedDraftHidden() {
    draft("gone");
    assertThat(server.delete("/v1/events/gone").status()).isBetween(200, 204);

    for (String part :
        List.of(
            "",
            "/show",
            "/overview",
            "/orders/1?key=x",
            "/orders/1/tickets?key=x",
            "/orders/1/receipt?key=x")) {
      assertThat(outcome("GET", "/v1/events/EVENT" + part, null, null, "gone"))
          .isEqualTo(outcome("GET", "/v1/events/EVENT" + part, null, null, UNKNOWN));
    }
  }

  @Test
  void shouldKeepAnAnnouncedEventWithoutADatePublicWhenItIsClosed() {
    draft("opened");
    server.put("/v1/events/opened/sale/state", "{\"state\":\"on-sale\"}");
    announce("never-opened");

    for (String event : List.of("opened", "never-opened")) {
      Response closed = server.put("/v1/events/" + event + "/sale/state", "{\"state\":\"closed\"}");

      assertThat(closed.json("state")).isEqualTo("closed");
      assertThat(visit("/v1/events/" + event, "").status()).isEqualTo(200);
    }
  }

  @Test
  void shouldUndeleteADraftAsADraft() {
    draft("back");
    server.delete("/v1/events/back");

    assertThat(server.put("/v1/deleted-events/back", "{\"deleted\":false}").status())
        .isEqualTo(204);

    assertThat(visit("/v1/events/back", "").status()).isEqualTo(404);
  }

  @Test
  void shouldShowADraftsPosterOnlyToThoseWhoSeeTheDraft() {
    draft("poster");
    String picture = poster("poster", "embargoed");

    Response previewed = visit(picture, "seatkeeper-preview-poster=" + previewToken("poster"));

    assertThat(visit(picture, "").code()).isEqualTo("PATH_UNKNOWN");
    assertThat(previewed.status()).isEqualTo(200);
    assertThat(previewed.header("cache-control")).isEqualTo("private, no-store");
    assertThat(server.get(picture).status()).isEqualTo(200);
  }

  @Test
  void shouldShowAPosterWhileAnyOfItsEventsIsAnnounced() {
    draft("revival");
    String picture = poster("revival", "shared");
    announce("premiere");
    poster("premiere", "shared");
    assertThat(visit(picture, "").header("cache-control")).startsWith("public");

    server.put("/v1/events/premiere/sale/state", "{\"state\":\"draft\"}");

    server.advanceUntil(
        "the poster is hidden", Duration.ofSeconds(3), () -> visit(picture, "").status() == 404);
  }

  @Test
  void shouldEndOpenFeedsWhenAnEventBecomesADraft() throws Exception {
    announce("watched");
    URI feed = URI.create("http://localhost:" + server.port() + "/v1/events/watched/changes");
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        Stream<String> lines =
            client.send(HttpRequest.newBuilder(feed).build(), BodyHandlers.ofLines()).body()) {
      server.put("/v1/events/watched/sale/state", "{\"state\":\"draft\"}");

      assertThat(CompletableFuture.supplyAsync(lines::count)).succeedsWithin(Duration.ofMinutes(1));
      assertThat(visit("/v1/events/watched/changes", "").status()).isEqualTo(404);
    }
  }

  private static void announce(String event) {
    draft(event);
    assertThat(
            server
                .put(
                    "/v1/events/" + event + "/sale/schedule",
                    "{\"onSaleAt\":\"2099-01-01T00:00:00Z\"}")
                .json("state"))
        .isEqualTo("scheduled");
  }

  /** Gives an event a poster, and returns its path. */
  private static String poster(String event, String content) {
    String name = server.sendPicture(("RIFF    WEBPVP8 " + content).getBytes(UTF_8));
    assertThat(
            server.put("/v1/events/" + event + "/show", "{\"picture\":\"" + name + "\"}").status())
        .isEqualTo(200);
    return "/v1/pictures/" + name;
  }

  private static void draft(String event) {
    String body = "{\"key\":\"" + event + "\",\"chart\":\"house\",\"draft\":true}";
    assertThat(server.post("/v1/events", body).status()).isEqualTo(201);
  }

  private static String previewToken(String event) {
    URI link = URI.create((String) server.get("/v1/events/" + event + "/preview-link").json("url"));
    assertThat(link).hasPath("/e/" + event).hasNoQuery();
    return link.getFragment().substring("preview=".length());
  }

  private static String cookieOf(Response response) {
    return response.header("set-cookie").split(";", -1)[0];
  }

  private static Response visit(String path, String cookie) {
    return server.send(
        "GET", path, null, null, cookie.isEmpty() ? Map.of() : Map.of("cookie", cookie));
  }

  /** The response for an event, without the event's key and the request's ID. */
  private static String outcome(
      String method, String path, @Nullable String key, @Nullable String body, String event) {
    Map<String, String> headers = new HashMap<>(TestServer.freshKey());
    headers.put("x-request-id", "same");
    Response response =
        server.send(
            method,
            path.replace("EVENT", event),
            key,
            body == null ? null : body.replace("EVENT", event),
            headers);
    return "%d %s %s"
        .formatted(
            response.status(),
            response.headers().get("cache-control"),
            response.body().replace(event, "EVENT"));
  }
}
