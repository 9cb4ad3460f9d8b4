package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Point-in-time recovery of waiting lists and returns. */
@Tag("integration")
class ResaleRestoreTest {
  @Started private RestoreFixture scene;
  private TestResale resale;
  private Opened seller;

  @BeforeEach
  void sellOut() throws IOException {
    resale = TestResale.open(scene.server, "club", 1);
    seller = resale.sell("seller@example.org", "A-1");
  }

  private void restore() throws Exception {
    scene.restore(true);
    resale = new TestResale(resale.shop().on(scene.server));
  }

  private void promote() {
    assertThat(scene.decide("apply").number("pending")).isZero();
    scene.send("POST", "/v1/restore/promotion", "{}");
  }

  private String status(Link entry) {
    return resale.entry(entry).getString("status");
  }

  private void awaitOffer(Link entry) {
    scene.server.advanceUntil(
        "the fan has an offer", Duration.ofSeconds(5), () -> status(entry).equals("offered"));
  }

  private void assertNotOnPublicSale() {
    assertThat(resale.shop().hold(scene.server.token(), "A-1").status()).isEqualTo(409);
  }

  @Test
  void shouldKeepAResaleThatCompletedAnOfferOfTheRestorePoint() throws Exception {
    Link fan = resale.join("fan@example.org", 1);
    Link next = resale.join("next@example.org", 1);
    succeeded(resale.offerReturn(seller));
    awaitOffer(fan);
    scene.markRestorePoint();
    Opened buyer = resale.pay(resale.claim(fan), "fan@example.org");

    restore();
    promote();

    assertThat(resale.shop().orderOf("A-1")).isEqualTo(buyer.order());
    assertThat(resale.tickets(buyer)).hasSize(1);
    assertThat(resale.tickets(seller)).isEmpty();
    assertThat(resale.shop().getAsShop(seller).number("refundDue")).isEqualTo(6750);
    assertThat(status(fan)).isEqualTo("left");
    assertThat(resale.entry(next).getInteger("position")).isEqualTo(1);
  }

  @Test
  void shouldNotRefundASellerWhoseLaterSaleIsPending() throws Exception {
    // Only a card payment is refunded automatically.
    resale = TestResale.open(scene.server, "hall", 1);
    seller = resale.shop().buy("A-1");
    succeeded(
        scene.server.put(
            resale.shop().path("/orders/" + seller.order() + "/buyer"),
            "{\"name\":\"Buyer\",\"mail\":\"ada@example.org\"}"));
    Link fan = resale.join("fan@example.org", 1);
    succeeded(resale.offerReturn(seller));
    awaitOffer(fan);
    resale.pay(resale.claim(fan), "fan@example.org");
    scene.markRestorePoint();
    scene.server.advanceUntil(
        "the seller is refunded",
        Duration.ofSeconds(1),
        () -> resale.shop().getAsShop(seller).number("refundDue") == 0);
    restore();

    scene.send("POST", "/v1/restore/promotion", "{}");
    for (int round = 0; round < 10; round++) {
      scene.server.advance(Duration.ofSeconds(1));
    }

    assertThat(resale.shop().getAsShop(seller).number("refundDue")).isEqualTo(6750);
    assertThat(scene.decide("apply").number("pending")).isZero();
  }

  @Test
  void shouldKeepAnOpenOfferForItsFan() throws Exception {
    Link fan = resale.join("fan@example.org", 1);
    resale.join("next@example.org", 1);
    succeeded(resale.offerReturn(seller));
    awaitOffer(fan);
    scene.markRestorePoint();

    restore();
    promote();

    assertNotOnPublicSale();
    awaitOffer(fan);
    resale.pay(resale.claim(fan), "fan@example.org");
    assertThat(resale.shop().getAsShop(seller).number("refundDue")).isEqualTo(6750);
  }

  @Test
  void shouldEmailAnOpenOfferAgainAndRestartItsTime() throws Exception {
    Link fan = resale.join("fan@example.org", 1);
    succeeded(resale.offerReturn(seller));
    awaitOffer(fan);
    scene.markRestorePoint();

    restore();

    assertThat(resale.entry(fan).getJsonObject("offer").getMap()).doesNotContainKey("expiresAt");
    int before = scene.post.emailsTo("fan@example.org").size();
    promote();
    awaitOffer(fan);
    assertThat(scene.post.emailsTo("fan@example.org")).hasSizeGreaterThan(before);
  }

  @Test
  void shouldOfferALaterReturnToTheListAndNotToThePublic() throws Exception {
    Link fan = resale.join("fan@example.org", 1);
    scene.markRestorePoint();
    succeeded(resale.offerReturn(seller));

    restore();
    promote();

    assertNotOnPublicSale();
    awaitOffer(fan);
    assertThat(resale.tickets(seller)).hasSize(1);
  }

  @Test
  void shouldNotResellATicketWhoseReturnWasWithdrawnLater() throws Exception {
    Link fan = resale.join("fan@example.org", 1);
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();
    succeeded(
        resale.anonymous("DELETE", resale.ticket(seller) + "/return?key=" + seller.key(), null));

    restore();
    promote();

    assertThat(resale.shop().orderOf("A-1")).isEqualTo(seller.order());
    assertThat(resale.entry(fan).getInteger("position")).isEqualTo(1);
  }

  @Test
  void shouldKeepPlacesSetAsideWhileOffersArePaused() throws Exception {
    resale.join("fan@example.org", 1);
    resale.set("{\"waitingList\":true,\"paused\":true}");
    succeeded(resale.shop().step(seller, "cancellation", "{}"));
    scene.markRestorePoint();

    restore();
    promote();

    assertNotOnPublicSale();
    assertThat(resale.demand().getJsonArray("categories").getJsonObject(0).getMap())
        .containsEntry("setAside", 1);
  }

  @Test
  void shouldKeepTheLaterResaleOfAStandingPlace() throws Exception {
    resale = TestResale.openStanding(scene.server, "gig", 1);
    seller = resale.sell("seller@example.org", "Floor");
    Link fan = resale.join("fan@example.org", 1);
    Link next = resale.join("next@example.org", 1);
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();
    Opened buyer = resale.pay(resale.claim(fan), "fan@example.org");

    restore();
    promote();

    assertThat(resale.tickets(buyer)).hasSize(1);
    assertThat(resale.tickets(seller)).isEmpty();
    assertThat(resale.shop().getAsShop(seller).number("refundDue")).isEqualTo(6750);
    assertThat(status(next)).isEqualTo("waiting");
  }

  @Test
  void shouldOweTheSellerARefundWhenTheLaterSaleOfAStandingPlaceIsDiscarded() throws Exception {
    resale = TestResale.openStanding(scene.server, "gig", 1);
    seller = resale.sell("seller@example.org", "Floor");
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();
    resale.sell("buyer@example.org", "Floor");

    restore();
    assertThat(scene.decide("discard").number("pending")).isZero();

    assertThat(resale.tickets(seller)).isEmpty();
    assertThat(resale.shop().getAsShop(seller).number("refundDue")).isEqualTo(6750);
  }

  @Test
  void shouldKeepAnOfferOfAStandingPlaceForItsFan() throws Exception {
    resale = TestResale.openStanding(scene.server, "gig", 1);
    seller = resale.sell("seller@example.org", "Floor");
    Link fan = resale.join("fan@example.org", 1);
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();

    restore();
    promote();

    assertThat(status(fan)).isIn("allocated", "offered");
    assertThat(resale.tickets(seller)).hasSize(1);
  }

  @Test
  void shouldKeepTheOrderOfFansWhoJoinedLater() throws Exception {
    Link leaving = resale.join("leaving@example.org", 1);
    Link early = resale.join("early@example.org", 1);
    scene.markRestorePoint();
    List<Link> fans =
        Stream.concat(
                Stream.of(early),
                Stream.of("b", "c", "a").map(name -> resale.join(name + "@example.org", 1)))
            .toList();
    succeeded(resale.anonymous("DELETE", leaving.withKey(), null));

    restore();
    promote();

    assertThat(fans)
        .extracting(fan -> resale.entry(fan).getInteger("position"))
        .containsExactly(1, 2, 3, 4);
  }

  @Test
  void shouldLetAFanConfirmAgainWhoseListWasSwitchedOnLater() throws Exception {
    resale.set("{}");
    scene.markRestorePoint();
    resale.set(TestResale.ALL_ON);
    Link late = resale.join("late@example.org", 1);

    restore();
    promote();
    resale.set(TestResale.ALL_ON);

    assertThat(status(late)).isEqualTo("unconfirmed");
    assertThat(
            succeeded(resale.anonymous("PUT", late.path() + "/confirmation", late.body()))
                .number("position"))
        .isEqualTo(1);
  }

  @Test
  void shouldNotResellAStandingTicketToWithholdAnotherPlace() throws Exception {
    resale = TestResale.openStanding(scene.server, "gig", 2);
    seller = resale.sell("seller@example.org", "Floor");
    Opened other = resale.sell("other@example.org", "Floor");
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();
    succeeded(resale.shop().step(other, "cancellation", "{}"));
    Opened buyer = resale.sell("buyer@example.org", "Floor");

    restore();
    promote();

    assertThat(resale.tickets(seller)).hasSize(1);
    assertThat(resale.tickets(buyer)).hasSize(1);
  }

  @Test
  void shouldKeepAReturnedStandingPlaceForItsLaterUnpaidOrder() throws Exception {
    resale = TestResale.openStanding(scene.server, "gig", 1);
    seller = resale.sell("seller@example.org", "Floor");
    Link fan = resale.join("fan@example.org", 1);
    Link next = resale.join("next@example.org", 1);
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();
    succeeded(resale.shop().step(resale.claim(fan), "confirmation", "{\"payment\":\"auth\"}"));

    restore();
    promote();

    assertThat(resale.tickets(seller)).hasSize(1);
    assertThat(status(next)).isEqualTo("waiting");
  }

  @Test
  void shouldRepeatAReissueWithoutALaterSale() throws Exception {
    scene.server.advanceUntil(
        "the link is mailed",
        Duration.ofMillis(250),
        () -> !scene.post.emailsTo("seller@example.org").isEmpty());
    scene.markRestorePoint();
    Object key =
        scene
            .send("PUT", resale.path(seller, "/buyer"), "{\"mail\":\"right@example.org\"}")
            .json("key");

    restore();

    assertThat(resale.anonymous("GET", resale.path(seller, "?key=" + seller.key()), null).status())
        .isEqualTo(403);
    assertThat(resale.anonymous("GET", resale.path(seller, "?key=" + key), null).status())
        .isEqualTo(200);
    assertThat(scene.get("/v1/restore/later-sales").body()).doesNotContain(seller.order());
  }
}
