package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whoever holds tickets of an order from after the restore point learns that it is discarded. */
@Tag("integration")
class DiscardedOrderTest {
  @Started private RestoreFixture scene;

  @Test
  void shouldNotifyTheBuyerOnceTheClusterIsPromoted() throws Exception {
    scene.markRestorePoint();
    Opened order = scene.buy("ada", "Stalls-A-1");
    scene.restore(true);

    scene.decide("discard");
    scene.send("POST", "/v1/restore/promotion", "{}");

    Received notice = scene.awaitMails("ada", 2).getLast();
    assertThat(notice.subject()).startsWith("Order cancelled");
    assertThat(notice.text("text/plain")).contains(order.order(), "restore");
  }

  @Test
  void shouldNotAskABuyerWhoPaidWhetherTheyHave() throws Exception {
    scene.markRestorePoint();
    scene.buy("ada", "Stalls-A-1");
    scene.restore(false);

    scene.decide("discard");

    assertThat(scene.awaitMails("ada", 2).getLast().text("text/plain"))
        .contains("You have paid")
        .doesNotContain("Otherwise");
  }

  @Test
  void shouldNotifyTheBuyerOfAConfirmedOrderWhosePaymentIsDiscarded() throws Exception {
    Opened order = scene.open("ada", "Stalls-A-1");
    succeeded(scene.gala.step(order, "confirmation", "{\"payment\":\"charge\"}"));
    scene.markRestorePoint();
    succeeded(scene.gala.step(order, "payments", "{\"payment\":\"charge\"}"));
    scene.awaitMails("ada", 1);
    scene.restore(false);

    scene.decide("discard");

    assertThat(scene.awaitMails("ada", 2).getLast().subject())
        .startsWith("Your tickets are not valid");
  }

  @Test
  void shouldSendAStrangerNoMoreNoticesThanEarlierEmails() throws Exception {
    scene.send("PUT", scene.gala.path("/payment-ways"), "{\"counter\":{\"days\":5}}");
    scene.markRestorePoint();
    JsonObject stranger = JsonObject.of("name", "Some One", "mail", "stranger@example.org");
    for (int seat = 0; seat < 12; seat++) {
      Opened order = scene.gala.order("Stalls-%s-%d".formatted(seat < 6 ? "A" : "B", seat % 6 + 1));
      JsonObject payment = JsonObject.of("key", order.key(), "way", "counter", "buyer", stranger);
      succeeded(
          scene.server.post(
              scene.path(order, "/payment"), payment.encode(), scene.server.publicKey()));
    }
    scene.buy("ada", "Stalls-A-7");
    assertThat(scene.awaitMails("stranger", 10)).hasSize(10);
    scene.restore(false);
    scene.server.advance(Duration.ofHours(2));

    scene.decide("discard");

    assertThat(scene.awaitMails("stranger", 20)).hasSize(20);
  }

  @Test
  void shouldNotNotifyABuyerWhoKnowsThatTheOrderHasEnded() throws Exception {
    scene.markRestorePoint();
    succeeded(scene.gala.step(scene.buy("ada", "Stalls-A-1"), "cancellation", "{}"));
    scene.awaitMails("ada", 2);
    scene.buy("grace", "Stalls-A-2");
    scene.restore(false);

    scene.decide("discard");

    scene.awaitMails("grace", 2);
    assertThat(scene.awaitMails("ada", 2)).hasSize(2);
  }

  @Test
  void shouldNotifyTheRecipientOfItsTransferredTicket() throws Exception {
    TestResale resale = TestResale.open(scene.server, "club", 1);
    scene.markRestorePoint();
    succeeded(resale.transfer(resale.sell("sender@example.org", "A-1"), "friend@example.org"));
    String invitation = scene.awaitMails("friend", 1).getFirst().text("text/plain");
    succeeded(resale.accept(resale.transferIn(invitation)));
    scene.awaitMails("friend", 2);
    scene.restore(false);

    scene.decide("discard");

    assertThat(scene.awaitMails("friend", 3).getLast().text("text/plain")).contains("cancelled");
  }
}
