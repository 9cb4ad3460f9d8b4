package io.seatkeeper.server.pages.documents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.payment.CardForm;
import io.seatkeeper.server.translations.PageTexts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PageDocumentTest {
  @Test
  void shouldPassTheCardFormToTheShopElement() {
    CardForm cards =
        new CardForm("pk_\"card", "https://pay.example/?a=1&b", List.of(), List.of(), List.of());

    byte[] html =
        new PageDocument(new LiveReloadFiles(), "shop/page.html")
            .html(new PageTexts(), "en", Map.of("event", "gala", "key", "pk_shop", "cards", cards));

    assertThat(new String(html, UTF_8))
        .contains(
            "<seat-page event=\"gala\" key=\"pk_shop\" card-key=\"pk_&quot;card\""
                + " card-script=\"https://pay.example/?a=1&amp;b\">");
  }
}
