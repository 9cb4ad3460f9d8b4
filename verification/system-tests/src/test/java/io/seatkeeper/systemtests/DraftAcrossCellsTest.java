package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer.Response;
import java.nio.file.Path;
import java.util.Map;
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
    }
  }

  private static Response visit(TwoCells cells, String path, String cookie) {
    return cells.eu.send("GET", path, null, null, Map.of("cookie", cookie));
  }
}
