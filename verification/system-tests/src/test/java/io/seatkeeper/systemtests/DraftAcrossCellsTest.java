package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer.Response;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A draft's own cell decides who sees it, whichever cell is asked. */
final class DraftAcrossCellsTest {
  @Test
  void shouldShowAnotherCellsDraftOnlyWithAKeyOrAPreviewLink(@TempDir Path folder)
      throws Exception {
    try (TwoCells cells = new TwoCells(folder, 1, null)) {
      succeeded(
          cells.eu.post(
              "/v1/events",
              "{\"key\":\"tour\",\"chart\":\"house\",\"region\":\"america\",\"draft\":true}"));
      String link = (String) cells.eu.get("/v1/events/tour/preview-link").json("url");
      String cookie = "seatkeeper-preview-tour=" + link.substring(link.indexOf('=') + 1);

      assertThat(cells.eu.get("/v1/events/tour").status()).isEqualTo(200);
      assertThat(visit(cells, "/v1/events/tour", "a=b").code()).isEqualTo("EVENT_UNKNOWN");
      assertThat(visit(cells, "/v1/events/tour", cookie).status()).isEqualTo(200);
      assertThat(visit(cells, "/e/tour", "a=b").body()).doesNotContain("key=\"pk_");
      assertThat(visit(cells, "/e/tour", cookie).body()).contains("key=\"pk_");

      assertThat(holdWith(cells, "tour"))
          .contains("EVENT_UNKNOWN")
          .isEqualTo(holdWith(cells, "nobody"));

      String poster = cells.eu.sendPicture("RIFF    WEBPVP8 tour".getBytes(UTF_8));
      succeeded(cells.eu.put("/v1/events/tour/show", "{\"picture\":\"" + poster + "\"}"));
      assertThat(visit(cells, "/v1/pictures/" + poster, "a=b").status()).isEqualTo(404);
      assertThat(visit(cells, "/v1/pictures/" + poster, cookie).status()).isEqualTo(200);
      succeeded(
          cells.eu.put("/v1/events/tour/sale/schedule", "{\"onSaleAt\":\"2099-01-01T00:00:00Z\"}"));
      assertThat(visit(cells, "/v1/pictures/" + poster, "a=b").status()).isEqualTo(200);
    }
  }

  /** The error for a public key that combines an event with one that is on sale in Europe. */
  private static String holdWith(TwoCells cells, String event) {
    UnaryOperator<String> selection =
        key -> "{\"event\":\"" + key + "\",\"objects\":[\"Stalls-A-1\"]}";
    String body =
        "{\"holdToken\":\"%s\",\"selections\":[%s,%s]}"
            .formatted(cells.eu.token(), selection.apply("early"), selection.apply(event));
    Response held = cells.eu.post("/v1/holds", body, cells.eu.publicKey());
    return held.code() + held.json("detail").toString().replace(event, "");
  }

  private static Response visit(TwoCells cells, String path, String cookie) {
    return cells.eu.send("GET", path, null, null, Map.of("cookie", cookie));
  }
}
