package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** People who buy in their own language. */
@Tag("slow")
class LanguageTest {
  private static final String LANGUAGE = "() => document.documentElement.lang";

  /** What sticks out of the window at its right, in words. */
  private static final String OUTSIDE =
      """
      () => [...document.querySelector('seat-page').renderRoot.querySelectorAll('aside *')]
        .filter((element) => element.getBoundingClientRect().right > innerWidth + 1)
        .map((element) => element.textContent.trim())
      """;

  @Started private static BrowserFixture pages;

  private static void assertInside(PageVisitor buyer) {
    assertThat((List<?>) buyer.page().evaluate(OUTSIDE)).as("what is cut off").isEmpty();
  }

  @Test
  void shouldSellASeatInGermanOnAPhone() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.reader("de-DE", Look.PHONE).open(show.url())) {
      assertThat(buyer.page().evaluate(LANGUAGE)).isEqualTo("de");
      buyer.find("#best").getByText("Beste 2 · 133 €").waitFor();
      assertInside(buyer);
      Accessibility.assertAccessible(buyer.page(), "the house in German");
      buyer.clickSeat("S-B-4");
      buyer.find(".onward").getByText("Block S, Reihe B, Platz 4").waitFor();
      buyer.click("#hold");
      buyer.awaitHeard("Für Sie reserviert: Block S, Reihe B, Platz 4.");
      assertInside(buyer);
      buyer.find("#checkout").getByText("Zur Kasse").click();
      buyer.find("#pay").getByText("66,50 € bezahlen").click();

      buyer.find(".ticket").getByText("Gebucht").waitFor();
      assertInside(buyer);
      buyer.click("a.order");
      buyer.find("order-page #state").getByText("Gebucht").waitFor();
      assertThat(buyer.page().evaluate(LANGUAGE)).isEqualTo("de");
      buyer.assertContent();
    }
  }

  @Test
  void shouldExplainARejectionInGerman() {
    Show show = pages.show("'purchaseLimit':1");
    try (PageVisitor buyer = show.reader("de-DE", Look.DARK).open(show.url())) {
      buyer.askMap("map.select('S-B-4', 'S-B-5')");
      buyer.click("#hold");

      buyer.awaitHeard("Pro Person ist höchstens 1 Platz möglich.");
    }
  }

  @Test
  void shouldRememberTheLanguageThatSomebodyChooses() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.PHONE)) {
      buyer.find("language-choice select").selectOption("fr");
      buyer.awaitText("2 meilleures");

      buyer.open(show.url());

      buyer.awaitText("2 meilleures");
      assertThat(buyer.page().evaluate(LANGUAGE)).isEqualTo("fr");
      buyer.assertContent();
    }
  }
}
