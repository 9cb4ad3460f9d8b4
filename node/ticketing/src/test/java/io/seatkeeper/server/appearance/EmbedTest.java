package io.seatkeeper.server.appearance;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class EmbedTest {
  private static final String SITES = "/v1/embed-sites";
  private static final String SITE = "?site=https://www.venue.example";
  private static final String POLICY = "content-security-policy";

  @Started private static TestServer server;

  @BeforeAll
  static void start() {
    TestShop.open(server, "gala");
    List.of("gala.2099-03-06", "gala.2099-03-07", "other", "bare").forEach(server::createEvent);
    succeeded(
        server.post(
            "/v1/events",
            JsonObject.of(
                    "key",
                    "draft",
                    "chart",
                    server.get("/v1/events/gala").json("chart"),
                    "draft",
                    true)
                .encode()));
    for (String event : List.of("gala", "gala.2099-03-06", "other", "draft")) {
      put("/v1/events/" + event + "/show", "{'listed':true,'subtitle':'<i>{{lang}}'}");
    }
    put("/v1/events/gala.2099-03-07/show", "{'listed':false}");
    put(SITES, "{'sites':['Venue.example','https://www.venue.example/a','bühne.example']}");
  }

  private static void put(String path, String json) {
    succeeded(server.put(path, json.replace('\'', '"')));
  }

  @Test
  void shouldStoreEachSiteOnce() {
    assertThat(new JsonObject(server.get(SITES).body()).getJsonArray("sites"))
        .containsExactly("https://venue.example", "https://bühne.example");
  }

  @Test
  void shouldPointToAnInvalidSite() {
    assertThat(server.put(SITES, "{\"sites\":[\"a.example\",\"*\"]}").body())
        .contains("VALUE_INVALID", "/sites/1");
  }

  @Test
  void shouldLetOnlyTheNamedSitesFrameIt() {
    assertThat(server.get("/embed").header(POLICY)).endsWith("frame-ancestors 'self'");
    assertThat(server.get("/embed" + SITE + "&site=https://xn--bhne-0ra.example").header(POLICY))
        .endsWith("frame-ancestors 'self' https://www.venue.example https://xn--bhne-0ra.example");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://other.example", "null", "", "venue.example%20*"})
  void shouldShowOnlyANoticeBelowASiteThatIsNotAllowed(String site) {
    Response frame = server.get("/e/gala/embed" + SITE + "&site=" + site);

    assertThat(frame.status()).isEqualTo(403);
    assertThat(frame.header(POLICY)).doesNotContain("frame-ancestors");
    assertThat(frame.body()).contains("can’t be shown on this website").doesNotContain("<a ");
  }

  @Test
  void shouldBeCacheableAndSetNoCookieInAChosenLanguage() {
    Response frame = server.get("/e/gala/embed" + SITE + "&lang=de");

    assertThat(frame.body()).contains("<html lang=\"de\"");
    assertThat(frame.header("cache-control")).startsWith("public");
    assertThat(frame.header("vary")).isEqualTo("accept-language, accept-encoding");
    assertThat(frame.header("set-cookie")).isNullOrEmpty();
  }

  @Test
  void shouldListNeitherDraftsNorUnlistedEvents() {
    assertThat(server.get("/embed").body())
        .contains("/e/gala", "/e/other")
        .doesNotContain("/e/draft", "/e/bare", "2099-03-07");
  }

  @Test
  void shouldShowTheListedDatesOfARun() {
    assertThat(server.get("/embed?run=gala").body())
        .contains("/e/gala\"", "/e/gala.2099-03-06")
        .doesNotContain("/e/other", "2099-03-07");
    assertThat(server.get("/embed?run=none").body()).contains("no upcoming events");
  }

  @Test
  void shouldShowAnEventWithoutDetailsByItsKey() {
    assertThat(server.get("/e/bare/embed").body()).contains("href=\"/e/bare\"", "Free entry");
  }

  @Test
  void shouldTreatADraftAsUnknown() {
    Response draft = server.get("/e/draft/embed");

    assertThat(draft.status()).isEqualTo(404);
    assertThat(draft.body())
        .contains("not available")
        .isEqualTo(server.get("/e/%3Cnone/embed").body());
  }

  @Test
  void shouldEscapeTheOrganisersTexts() {
    assertThat(server.get("/e/gala/embed").body()).contains("&lt;i&gt;{{lang}}");
  }
}
