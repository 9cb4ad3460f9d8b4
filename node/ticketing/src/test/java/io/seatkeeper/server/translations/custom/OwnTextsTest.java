package io.seatkeeper.server.translations.custom;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Texts of the pages in an organiser's own words. */
@Tag("integration")
class OwnTextsTest {
  private static final String FILE = "/page/texts/de/shop.js";

  @TempDir private Path directory;
  @AutoClose private TestServer server;

  @BeforeEach
  void start() {
    server = TestServer.start(directory);
  }

  private Response word(String text, String wording) {
    return send("PUT", text, wording);
  }

  private Response send(String method, String text, @Nullable String body) {
    return server.send(method, "/v1/texts/de/" + text, server.secretKey(), body, Map.of());
  }

  private String list() {
    return server.get("/v1/texts/de").body();
  }

  private String page() {
    return server.get(FILE).body();
  }

  @Test
  void shouldShowTheOrganisersCustomText() {
    assertThat(word("shop.hold", "{\"text\":\"</script> \\\"Sichern\\\"\"}").status())
        .isEqualTo(200);

    assertThat(page()).contains("</script> \\\"Sichern\\\"");
    assertThat(list()).contains("\"own\":{\"text\":\"</script> \\\"Sichern\\\"\"}");
  }

  @Test
  void shouldKeepOneCustomTextWhenAnotherIsSet() {
    word("shop.hold", "{\"text\":\"Sichern\"}");
    word("map.free", "{\"text\":\"zu haben\"}");

    assertThat(page()).contains("\"Sichern\"");
    assertThat(list()).contains("Sichern", "zu haben");
  }

  @Test
  void shouldGoBackToTheOriginal() {
    String original = page();
    word("shop.hold", "{\"text\":\"Sichern\"}");

    assertThat(send("DELETE", "shop.hold", null).status()).isEqualTo(204);

    assertThat(page()).isEqualTo(original);
  }

  @Test
  void shouldKeepACustomTextOverARestart() {
    word("shop.hold", "{\"text\":\"Sichern\"}");
    server.close();

    server = TestServer.start(directory);

    Until.holds("the page says it", () -> page().contains("\"Sichern\""));
  }

  @Test
  void shouldReportAnInvalidCustomText() {
    assertThat(word("shop.none", "{\"text\":\"x\"}").body()).contains("GET /v1/texts/de");
    assertThat(word("shop.hold", "{\"one\":\"x\",\"other\":\"y\"}").body())
        .contains("no plural forms");
    assertThat(word("shop.hold", "{\"text\":\" \"}").body()).contains("must not be blank");
    assertThat(word("shop.hold", "{\"text\":\"{price}\"}").body()).contains("without braces");
    assertThat(server.get("/v1/texts/xx").body()).contains("en, de, fr");
  }
}
