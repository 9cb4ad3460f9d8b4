package io.seatkeeper.server.api.admin.drafts;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.testsupport.Started;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
  void shouldAnswerStrangersAsForAnUnknownEventOnEveryRoute() {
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
  void shouldShowADraftFromItsAnnouncementUntilThatIsTakenBack() {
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
    assertThat(visit("/v1/events/guests/overview", cookieOf(read)).status()).isEqualTo(200);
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
