package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody has a page translated by the browser, and goes on buying. */
@Tag("slow")
class TranslatedPageTest {
  /** What translators do: an element of their own takes the place of each text. */
  private static final String TRANSLATE =
      """
      () => {
        const translate = root => {
          const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
          const texts = [];
          while (walker.nextNode()) {
            texts.push(walker.currentNode);
          }
          for (const text of texts.filter(({ data }) => data.trim())) {
            const font = document.createElement('font');
            font.textContent = text.data;
            text.replaceWith(font);
          }
          for (const { shadowRoot } of root.querySelectorAll('*')) {
            if (shadowRoot) {
              translate(shadowRoot);
            }
          }
        };
        translate(document.body);
      }\
      """;

  @Started private static BrowserFixture pages;

  @Test
  void shouldStayCurrentUpToTheTicketOnATranslatedPage() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      buyer.clickSeat("S-B-4");
      buyer.click("#hold");
      buyer.find("#checkout").waitFor();
      buyer.page().evaluate(TRANSLATE);
      String clock = buyer.find("#countdown").innerText();

      buyer.page().getByLabel("Ticket type for Section S, row B, seat 4").selectOption("child");
      buyer.find("#total").getByText("€41.50").waitFor();
      buyer
          .page()
          .waitForFunction(
              "clock => document.querySelector('seat-page').renderRoot"
                  + ".querySelector('#countdown').innerText !== clock",
              clock);
      buyer.click("#checkout");
      buyer.find("#pay").getByText("Pay €41.50").waitFor();
      buyer.page().evaluate(TRANSLATE);
      buyer.click("#pay");

      buyer.find(".ticket").getByText("Booked").waitFor();
      assertThat(buyer.find("#pay").count()).isZero();
      buyer.assertContent();
    }
  }

  @Test
  void shouldShowOrderStateChangesOnATranslatedPage() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.newVisitor(Look.DARK)) {
      buyer.page().navigate(show.orderUrl("'S-A-1'"));
      buyer.find("#state").getByText("Not paid yet").waitFor();
      buyer.page().evaluate(TRANSLATE);
      show.post("/orders/" + buyer.find("#order").innerText() + "/cancellation", "{}");

      buyer.find("#state").getByText("Cancelled").waitFor();
      buyer.assertContent();
    }
  }
}
