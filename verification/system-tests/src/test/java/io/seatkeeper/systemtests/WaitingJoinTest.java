package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * How the buyer's page joins a line: late, again, signed by the shop, or past it with a code or as
 * a guest.
 */
@Tag("slow")
@Order(2)
class WaitingJoinTest {
  private static final String HAS_PLACE = "dt:text-is('Your place')";

  @Started private static BrowserFixture pages;

  @Test
  void shouldJoinRightAfterADrawThatIsAboutToClose() {
    Show show = pages.draft();
    show.put("/waiting-room", "{'on':true,'drawBeforeMillis':120000}");
    try (PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      show.put("/sale/schedule", "{'onSaleAt':'" + Instant.now().plusSeconds(127) + "'}");
      buyer.page().navigate(show.url());
      buyer.awaitText("The draw is about to close");

      buyer.find(HAS_PLACE).waitFor();
      buyer.awaitText("You have a place in the queue");
    } finally {
      // The draw's seed would keep a processor busy for minutes.
      show.put("/waiting-room", "{'on':false}");
    }
  }

  @Test
  void shouldResendTheSameSlipWhenTheResponseIsLost() {
    Show show = pages.showWithPausedQueue();
    List<JsonObject> sent = new ArrayList<>();
    try (PageVisitor buyer = show.newVisitor(Look.DARK)) {
      buyer
          .page()
          .route(
              "**/line",
              route -> {
                if (!route.request().method().equals("POST")) {
                  route.resume();
                  return;
                }
                sent.add(new JsonObject(route.request().postData()));
                if (sent.size() == 1) {
                  route.fetch();
                  route.abort();
                } else {
                  route.resume();
                }
              });
      buyer.page().navigate(show.url());
      buyer.find(HAS_PLACE).waitFor();

      assertThat(sent).hasSize(2);
      assertThat(sent.getFirst().getBoolean("again")).isFalse();
      assertThat(sent.getLast().getBoolean("again")).isTrue();
      assertThat(sent.getLast().getString("slip")).isEqualTo(sent.getFirst().getString("slip"));
    }
  }

  @Test
  void shouldLetInABuyerWhomTheShopHasSigned() {
    Show show = pages.showWithPausedQueue();
    String signed = "#buyer=anna&buyer-signature=" + pages.signatureOf("anna");
    try (PageVisitor buyer = show.newVisitor(Look.DARK)) {
      buyer.page().navigate(show.url() + signed);
      buyer.find(HAS_PLACE).waitFor();
      show.pauseQueue(false);

      buyer.hold("S-A-1");
      buyer.assertContent();
    }
  }

  @Test
  void shouldLeadPastTheLineWithAPresalesCode() {
    Show show = pages.draft().withWaitingRoom("");
    Instant now = Instant.now();
    show.put(
        "/sale/schedule",
        "{'onSaleAt':'%s','presales':[{'channel':'','code':'SESAME','from':'%s','until':'%s'}]}"
            .formatted(now.plusSeconds(7200), now.minusSeconds(60), now.plusSeconds(3600)));
    try (PageVisitor buyer = show.newVisitor(Look.DARK)) {
      buyer.page().navigate(show.url());
      buyer.awaitText("The queue is not open yet");
      buyer.find("waiting-line #presale").click();
      buyer.find("#code").fill("sesame");
      buyer.find("seat-page #presale").click();
      buyer.awaitGone(".doors");
      buyer.clickSeat("S-A-2");
      buyer.click("#hold");
      buyer.awaitHeard("Held for you");

      buyer.page().reload();
      buyer.find("#checkout").waitFor();
      buyer.assertContent();
    }
  }

  @Test
  void shouldLetAGuestInPastTheLine() {
    Show show = pages.showWithPausedQueue();
    try (PageVisitor guest = show.newVisitor(Look.PHONE)) {
      guest.page().navigate(show.guestUrl());
      guest.find("seat-page").waitFor();
      guest.awaitHeard("It is your turn. You have");
      assertThat(guest.page().url()).isEqualTo(show.url());

      guest.page().reload();

      guest.hold("S-A-1");
      guest.assertContent();
    }
  }

  @Test
  void shouldBuyTwiceWhileTheTimeInsideLasts() {
    Show show = pages.show("'purchaseLimit':20").withWaitingRoom("");
    try (PageVisitor buyer = show.newVisitor(Look.DARK)) {
      buyer.page().navigate(show.url());
      buyer.hold("S-A-1");
      buyer.click("#checkout");
      buyer.click("#pay");
      buyer.awaitHeard("Booked. Enjoy the show!");

      buyer.page().reload();
      buyer.find(".ticket").waitFor();
      buyer.hold("S-A-3");
      buyer.assertContent();
    }
  }
}
