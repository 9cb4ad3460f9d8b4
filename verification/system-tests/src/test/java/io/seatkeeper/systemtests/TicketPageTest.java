package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Buyers have their tickets on the phone, pass one on, and stand at the door without a network. */
@Tag("slow")
class TicketPageTest {
  /** Ends as soon as the page can be opened again without the node, or with an error. */
  static final String KEPT =
      """
      async () => {
        const until = performance.now() + 15000;
        while (!(await caches.match(location.href)) || !navigator.serviceWorker.controller) {
          if (performance.now() > until) {
            throw new Error('the page was not kept');
          }
          await new Promise(requestAnimationFrame);
        }
      }
      """;

  @Started private static BrowserFixture pages;

  /** A paid order and its page. */
  private record Paid(Show show, String order, String url) {
    static Paid of(String objects) {
      Show show = pages.show("'purchaseLimit':20");
      String url = show.orderUrl(objects);
      String order = url.replaceFirst(".*/o/[^/]+/", "").replaceFirst("#.*", "");
      show.post("/orders/" + order + "/payment", "{'card':{'number':'4242424242424242'}}");
      return new Paid(show, order, url);
    }

    List<String> codes() {
      return new JsonObject(show.get("/orders/" + order + "/tickets"))
          .getJsonArray("tickets").stream()
              .map(ticket -> ((JsonObject) ticket).getString("code"))
              .toList();
    }
  }

  /** What a scanner reads on the screen. */
  private static List<String> scan(Locator ticket) throws IOException {
    byte[] picture = ticket.locator("figure").screenshot();
    return ParsedPdf.codes(ImageIO.read(new ByteArrayInputStream(picture)));
  }

  @Test
  void shouldShowCodesThatScannersReadOnADarkPhone() throws IOException {
    Paid paid = Paid.of("'S-B-4','S-B-5'");
    try (PageVisitor buyer = paid.show.newVisitor(Look.PHONE)) {
      buyer.page().navigate(paid.url);
      Locator tickets = buyer.find("ticket-card");
      tickets.nth(1).waitFor();

      assertThat(scan(tickets.nth(0))).containsExactly(paid.codes().getFirst());
      assertThat(scan(tickets.nth(1))).containsExactly(paid.codes().getLast());
      buyer.assertContent();
    }
  }

  @Test
  void shouldShowTheTicketsWithoutANetwork() throws IOException {
    Paid paid = Paid.of("'S-B-4'");
    try (PageVisitor buyer = paid.show.newVisitor(Look.PHONE)) {
      buyer.page().navigate(paid.url);
      buyer.page().evaluate(KEPT);
      List<String> codes = paid.codes();
      pages.stop();
      try {
        buyer.page().reload();
        buyer.find("ticket-card figure").waitFor();

        assertThat(scan(buyer.find("ticket-card"))).isEqualTo(codes);
      } finally {
        pages.startAgain();
      }
    }
  }

  @Test
  void shouldPassOneTicketOn() throws IOException {
    Paid paid = Paid.of("'S-B-4','S-B-5'");
    try (PageVisitor buyer = paid.show.newVisitor(Look.DARK);
        PageVisitor friend = paid.show.newVisitor(Look.PHONE)) {
      buyer.page().navigate(paid.url);
      buyer.find("ticket-card #copy").nth(1).click();
      String link = buyer.find("ticket-card #link").inputValue();

      friend.page().navigate(link);
      friend.find("ticket-card figure").waitFor();

      assertThat(friend.find("ticket-card").count()).isEqualTo(1);
      assertThat(scan(friend.find("ticket-card"))).containsExactly(paid.codes().getLast());
      paid.show.post("/orders/" + paid.order + "/cancellation", "{}");
      friend.page().reload();
      friend.awaitText("This ticket has been cancelled");
      friend.awaitGone("ticket-card figure");
    }
  }

  @Test
  void shouldExplainWhyAnUnpaidOrderHasNoTickets() {
    Show show = pages.show("'purchaseLimit':20");
    try (PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      buyer.page().navigate(show.orderUrl("'S-B-4'"));

      buyer.awaitText("Your tickets will appear here automatically once we receive your payment.");
      buyer.assertContent();
    }
  }
}
