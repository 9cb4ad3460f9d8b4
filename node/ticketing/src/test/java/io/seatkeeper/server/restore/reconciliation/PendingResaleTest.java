package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Returns and transfers of orders whose later sale is still pending. */
@Tag("integration")
class PendingResaleTest {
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

  @Test
  void shouldNotApplyAResaleBeforeItsSellersSale() throws Exception {
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();
    Opened buyer = resale.sell("buyer@example.org", "A-1");
    restore();

    Response alone = scene.decide("apply", buyer);

    assertThat(alone.list("conflicts"))
        .extracting("reason")
        .containsExactly(
            "A resale links it to order "
                + seller.order()
                + ". Apply both together, or discard one.");
    assertThat(scene.decide("apply", seller).number("pending")).isEqualTo(1);
    assertThat(scene.decide("apply", buyer).number("pending")).isZero();
  }

  @Test
  void shouldNotApplyThePaymentForAClaimedStandingPlaceBeforeItsSellersSale() throws Exception {
    resale = TestResale.openStanding(scene.server, "gig", 1);
    seller = resale.sell("seller@example.org", "Floor");
    succeeded(resale.offerReturn(seller));
    Opened buyer = authorise("Floor");
    scene.markRestorePoint();
    capture(buyer);
    restore();

    assertThat(scene.decide("apply", buyer).number("decided")).isZero();
    assertThat(scene.decide("apply").number("pending")).isZero();
  }

  @Test
  void shouldApplySellersBeforeBuyersWhenAConflictSplitsTheirBatch() throws Exception {
    resale = TestResale.open(scene.server, "hall", 9);
    List<Opened> buyers = new ArrayList<>();
    for (int seat = 1; seat <= 8; seat++) {
      succeeded(resale.offerReturn(resale.sell("seller" + seat + "@example.org", "A-" + seat)));
      buyers.add(authorise("A-" + seat));
    }
    seller = resale.sell("other@example.org", "A-9");
    scene.markRestorePoint();
    buyers.forEach(this::capture);
    reducePrice();
    restore();
    scene.send("POST", "/v1/restore/promotion", "{}");
    reducePrice();

    Response result = scene.decide("apply");

    assertThat(result.list("conflicts")).extracting("order").containsExactly(seller.order());
  }

  @Test
  void shouldNotApplyASaleWhileAnUnpaidOrderHasItsReturnedSeat() throws Exception {
    succeeded(resale.offerReturn(seller));
    promoteWithSellerPending();
    Opened buyer = authorise("A-1");

    assertThat(scene.decide("apply").number("pending")).isEqualTo(1);
    succeeded(resale.shop().step(buyer, "voiding", "{}"));
    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(resale.tickets(seller)).hasSize(1);
  }

  @Test
  void shouldIgnoreTheOfferOfAnOrderThatWasCancelled() throws Exception {
    resale = TestResale.open(scene.server, "hall", 1);
    scene.markRestorePoint();
    seller = resale.sell("seller@example.org", "A-1");
    succeeded(resale.offerReturn(seller));
    succeeded(resale.shop().step(seller, "cancellation", "{}"));
    Opened buyer = authorise("A-1");
    restore();

    assertThat(scene.decide("apply", buyer).number("decided")).isEqualTo(1);
    assertThat(scene.decide("apply").number("pending")).isZero();
  }

  @Test
  void shouldRejectAReturnUntilTheOrdersLaterSaleIsDecided() throws Exception {
    promoteWithSellerPending();

    assertThat(resale.offerReturn(seller).code()).isEqualTo("RESALE_NOT_OFFERED");
    scene.decide("discard");
    succeeded(resale.offerReturn(seller));
  }

  @Test
  void shouldRejectAWithdrawalUntilTheOrdersLaterSaleIsDecided() throws Exception {
    succeeded(resale.offerReturn(seller));
    promoteWithSellerPending();
    String offer = resale.ticket(seller) + "/return?key=" + seller.key();

    assertThat(resale.anonymous("DELETE", offer, null).code()).isEqualTo("RESALE_NOT_OFFERED");
    scene.decide("apply");
    succeeded(resale.anonymous("DELETE", offer, null));
  }

  @Test
  void shouldRejectATransferUntilTheOrdersLaterSaleIsDecided() throws Exception {
    succeeded(resale.transfer(seller, "friend@example.org"));
    Link invitation =
        resale.transferIn(scene.awaitMails("friend", 1).getFirst().text("text/plain"));
    promoteWithSellerPending();

    assertThat(resale.accept(invitation).code()).isEqualTo("RESALE_NOT_OFFERED");
    scene.decide("apply");
    succeeded(resale.accept(invitation));
  }

  @Test
  void shouldApplyASeatSwapWhileAnotherWaitsForItsSeller() throws Exception {
    resale = TestResale.open(scene.server, "hall", 9);
    seller = resale.sell("seller@example.org", "A-1");
    succeeded(resale.offerReturn(seller));
    Opened buyer = authorise("A-1", "A-2");
    Opened ada = resale.sell("ada@example.org", "A-3");
    Opened bob = resale.sell("bob@example.org", "A-4");
    Opened eve = resale.sell("eve@example.org", "A-5");
    scene.markRestorePoint();
    capture(buyer);
    swap(buyer, "A-2", ada, "A-3");
    swap(bob, "A-4", eve, "A-5");
    restore();
    scene.send("POST", "/v1/restore/promotion", "{}");
    reducePrice();

    Response result = scene.decide("apply");

    assertThat(result.list("conflicts"))
        .extracting("order")
        .containsExactlyInAnyOrder(seller.order(), buyer.order(), ada.order());
  }

  @Test
  void shouldApplyASaleThatWaitsForASeatSwapInTheSameCall() throws Exception {
    resale = TestResale.open(scene.server, "hall", 9);
    Opened ada = resale.sell("ada@example.org", "A-1", "A-2");
    Opened bob = resale.sell("bob@example.org", "A-3");
    scene.markRestorePoint();
    swap(ada, "A-1", bob, "A-3");
    exchange(ada, "A-2", "A-4");
    Opened eve = resale.sell("eve@example.org", "A-2");
    restore();

    assertThat(scene.decide("apply").number("decided")).isEqualTo(3);
    assertThat(Stream.of("A-1", "A-2", "A-3").map(resale.shop()::orderOf))
        .containsExactly(bob.order(), eve.order(), ada.order());
  }

  @Test
  void shouldNameTheChangedOrderOfTwoThatWaitForEachOther() throws Exception {
    resale = TestResale.openStanding(scene.server, "gig", 1);
    seller = resale.sell("seller@example.org", "Floor");
    scene.markRestorePoint();
    succeeded(resale.offerReturn(seller));
    authorise("Floor");
    restore();
    scene.send("POST", "/v1/restore/promotion", "{}");
    reducePrice();

    Response result = scene.decide("apply");

    assertThat(result.list("conflicts"))
        .extracting("order", "reason")
        .contains(tuple(seller.order(), "The order has been changed since the restore."));
  }

  private void swap(Opened one, String itsSeat, Opened other, String otherSeat) {
    exchange(one, itsSeat, "A-9");
    exchange(other, otherSeat, itsSeat);
    exchange(one, "A-9", otherSeat);
  }

  private void exchange(Opened order, String from, String to) {
    String body =
        "{\"returned\":[{\"label\":\"%s\"}],\"taken\":[{\"label\":\"%s\"}]}".formatted(from, to);
    succeeded(resale.shop().step(order, "corrections", body));
  }

  private Opened authorise(String... seats) {
    return resale.authorise(resale.shop().order(seats));
  }

  private void capture(Opened order) {
    succeeded(resale.shop().step(order, "payments", TestResale.authorisationOf(order)));
  }

  private void reducePrice() {
    succeeded(resale.shop().step(seller, "corrections", "{\"corrections\":0,\"allowance\":100}"));
  }

  /** Changes the seller's order after the restore point, and promotes before any decision. */
  private void promoteWithSellerPending() throws Exception {
    scene.markRestorePoint();
    reducePrice();
    restore();
    scene.send("POST", "/v1/restore/promotion", "{}");
  }
}
