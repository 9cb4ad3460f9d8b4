package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.Started;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What becomes of the sales after a restore point. The API model test covers applying them all. */
class ReconciliationTest {
  private static final String A1 = "Stalls-A-1";
  private static final String A2 = "Stalls-A-2";

  @Started private RestoreFixture scene;

  @Test
  void shouldWithholdLaterSeatsUntilTheirSaleIsDiscarded() throws Exception {
    scene.markRestorePoint();
    Opened later = scene.buy("ada", A1);
    scene.restore(false);
    assertThat(scene.gala.hold(scene.gala.holdToken(A2), A1).status()).isEqualTo(409);
    assertThat(scene.get("/v1/restore/later-sales").body())
        .contains("\"order\":\"" + later.order() + "\",\"change\":\"sold\",\"taken\":[\"" + A1);

    scene.decide("discard");

    assertThat(scene.gala.state(scene.buy("bob", A1))).isEqualTo("captured");
    assertThat(scene.get("/v1/restore").number("pending")).isZero();
  }

  @Test
  void shouldGiveAnAppliedOrderTheSameTicketsAndReceipts() throws Exception {
    scene.markRestorePoint();
    Opened later = scene.buy("ada", A1, A2);
    succeeded(scene.gala.step(later, "corrections", "{\"returned\":[{\"label\":\"" + A1 + "\"}]}"));
    List<Object> tickets = codes(later);
    Object receipts = scene.get(scene.path(later, "/receipt")).json("receipts");
    scene.restore(true);

    scene.decide("apply");

    assertThat(codes(later)).hasSize(1).isEqualTo(tickets);
    assertThat(scene.get(scene.path(later, "/receipt")).json("receipts")).isEqualTo(receipts);
  }

  @Test
  void shouldKeepAResoldSeatOffSaleWhenOnlyItsCancellationIsApplied() throws Exception {
    Opened first = scene.buy("ada", A1);
    scene.markRestorePoint();
    succeeded(scene.gala.step(first, "cancellation", "{}"));
    Opened second = scene.buy("bob", A1);
    scene.restore(false);

    scene.decide("apply", first);

    assertThat(scene.get(scene.gala.path("/objects/" + A1)).json())
        .containsEntry("status", "free")
        .containsEntry("blockReason", "Sold after the restore point: " + second.order());
  }

  @Test
  void shouldNeverPutResoldStandingPlacesOnSale() throws Exception {
    String chart =
        """
        {"name":"Club","categories":{"list":[{"key":1,"label":"All"}]},"subChart":{"generalAdmissionAreas":[
          {"label":"Floor","capacity":5,"categoryKey":1,"type":"rectangle","center":{"x":0,"y":0},"width":90,"height":90}]}}\
        """;
    scene.send("POST", "/v1/charts/club", chart);
    scene.send("POST", "/v1/events", "{\"key\":\"club\",\"chart\":\"club\",\"name\":\"Club\"}");
    String floor = "{\"order\":\"%s\",\"objects\":[{\"label\":\"Floor\",\"quantity\":%d}]}";
    scene.send("POST", "/v1/events/club/bookings", floor.formatted("first", 3));
    scene.markRestorePoint();
    scene.send("POST", "/v1/events/club/releases", floor.formatted("first", 3));
    scene.send("POST", "/v1/events/club/bookings", floor.formatted("second", 4));
    scene.restore(false);
    assertThat(onFloor("withheld:second")).isEqualTo(2);

    scene.send(
        "POST", "/v1/restore/reconciliations", "{\"decision\":\"apply\",\"orders\":[\"first\"]}");
    assertThat(onFloor("withheld:second")).isEqualTo(4);

    scene.decide("apply");
    assertThat(List.of(onFloor("first"), onFloor("withheld:second"), onFloor("second")))
        .containsExactly(0, 0, 4);
  }

  private int onFloor(String reference) {
    return scene
        .server
        .shard()
        .read(view -> requireNonNull(view.eventByKey("club")).bookedBy(0, reference));
  }

  @Test
  void shouldApplyOrdersThatHaveSwappedSeats() throws Exception {
    Opened ada = scene.buy("ada", A1);
    Opened bob = scene.buy("bob", A2);
    Opened changed = scene.buy("cleo", "Stalls-A-4");
    scene.markRestorePoint();
    exchange(ada, A1, "Stalls-A-3");
    exchange(bob, A2, A1);
    exchange(ada, "Stalls-A-3", A2);
    exchange(changed, "Stalls-A-4", "Stalls-A-5");
    scene.restore(false);
    succeeded(scene.gala.step(changed, "cancellation", "{}"));

    Response result = scene.decide("apply");

    assertThat(List.of(scene.gala.orderOf(A1), scene.gala.orderOf(A2)))
        .containsExactly(bob.order(), ada.order());
    assertThat(result.list("conflicts"))
        .singleElement()
        .asString()
        .contains(changed.order(), "changed since the restore");
  }

  @Test
  void shouldRecreateALaterEventThatHasSales() throws Exception {
    scene.markRestorePoint();
    TestShop.open(scene.server, "unsold");
    scene.gala = TestShop.open(scene.server, "encore");
    Opened later = scene.buy("ada", A1);
    List<Object> tickets = codes(later);
    scene.restore(true);

    scene.decide("apply");

    assertThat(codes(later)).isEqualTo(tickets);
    assertThat(scene.get("/v1/events/encore/sale").json("state")).isEqualTo("paused");
    assertThat(scene.get("/v1/events").body()).doesNotContain("unsold");
  }

  @Test
  void shouldRollBackADocumentThatIsOnlyNamedLikeALaterEvent() throws Exception {
    scene.send("PUT", "/v1/texts/it/shop.hold", "{\"text\":\"Before the mark\"}");
    scene.markRestorePoint();
    scene.send("PUT", "/v1/texts/it/shop.hold", "{\"text\":\"After the mark\"}");
    scene.gala = TestShop.open(scene.server, "it");
    scene.buy("ada", A1);

    scene.restore(true);

    assertThat(scene.get("/v1/texts/it").body()).contains("Before the mark");
  }

  @Test
  void shouldFindTheSalesOfAnEventThatWasPurged() throws Exception {
    scene.markRestorePoint();
    Opened later = scene.buy("ada", A1);
    int event = scene.server.shard().read(view -> requireNonNull(view.eventByKey("gala")).event());
    scene.gala.delete();
    scene.server.shard().submit(Request.unkeyed(new ForgetEvent(event))).join();
    scene.restore(true);

    scene.decide("apply", later);

    assertThat(scene.gala.state(later)).isEqualTo("captured");
  }

  @Test
  void shouldNotEndAReservationThatWasPaidLater() throws Exception {
    scene.send("PUT", scene.gala.path("/payment-ways"), "{\"counter\":{\"days\":1}}");
    Opened paid = reserve("ada", A1);
    Opened unpaid = reserve("bob", A2);
    scene.markRestorePoint();
    succeeded(scene.gala.step(paid, "payments", "{\"payment\":\"cash\"}"));
    scene.restore(false);

    scene.server.advance(Duration.ofDays(3));
    scene.server.advanceUntil(
        "the other reservation ends",
        Duration.ofSeconds(2),
        () -> scene.gala.state(unpaid).equals("voided"));

    assertThat(scene.gala.state(paid)).isEqualTo("confirmed");
  }

  @Test
  void shouldNotifyABuyerThatADiscardedCancellationNoLongerHolds() throws Exception {
    Opened order = scene.buy("ada", A1);
    scene.markRestorePoint();
    succeeded(scene.gala.step(order, "cancellation", "{}"));
    scene.awaitMails("ada", 2);
    scene.restore(false);

    scene.decide("discard");

    assertThat(scene.awaitMails("ada", 3).getLast().subject()).contains("tickets");
  }

  @Test
  void shouldApplyALaterSaleOfACancelledEvent() throws Exception {
    cancelEventWithPendingSale();

    assertThat(scene.decide("apply").number("pending")).isZero();
  }

  @Test
  void shouldCancelAnOrderWithItsEventOnceItsLaterSaleIsDiscarded() throws Exception {
    Opened pending = cancelEventWithPendingSale();
    assertThat(scene.gala.getAsShop(pending).json("state")).isEqualTo("captured");

    scene.decide("discard");

    awaitCancellation(pending);
  }

  /** Returns the order with the pending sale, after the event's other order has been cancelled. */
  private Opened cancelEventWithPendingSale() throws Exception {
    Opened pending = scene.buy("ada", A1);
    Opened other = scene.buy("grace", A2);
    scene.markRestorePoint();
    succeeded(scene.gala.step(pending, "cancellation", "{}"));
    scene.restore(false);
    scene.send("PUT", scene.gala.path("/calling-off"), "{}");
    awaitCancellation(other);
    return pending;
  }

  private void awaitCancellation(Opened order) {
    scene.server.advanceUntil(
        "the order is cancelled",
        Duration.ofSeconds(5),
        () -> scene.gala.getAsShop(order).number("refundDue") > 0);
  }

  @Test
  void shouldSendACancellationAlthoughTheAbandonedHistorySentOne() throws Exception {
    Opened order = scene.buy("ada", A1);
    scene.markRestorePoint();
    succeeded(scene.gala.step(order, "cancellation", "{}"));
    TestMailServer.Received abandoned = scene.awaitMails("ada", 2).getLast();
    scene.restore(false);

    succeeded(scene.gala.step(order, "cancellation", "{}"));

    TestMailServer.Received again = scene.awaitMails("ada", 3).getLast();
    assertThat(again.text("text/plain")).isEqualTo(abandoned.text("text/plain"));
    assertThat(again.header("Message-ID")).isNotEqualTo(abandoned.header("Message-ID"));
  }

  @Test
  void shouldAnnounceANewDateAlthoughTheAbandonedHistoryAnnouncedOne() throws Exception {
    scene.buy("ada", A1);
    scene.markRestorePoint();
    for (int day = 10; day < 60; day++) {
      setDate(day);
    }
    scene.send("POST", scene.gala.path("/mails"), "{\"kind\":\"changed\"}");
    scene.awaitMails("ada", 2);
    scene.restore(false);

    setDate(70);
    scene.send("POST", scene.gala.path("/mails"), "{\"kind\":\"changed\"}");

    assertThat(scene.awaitMails("ada", 3)).hasSize(3);
  }

  private void setDate(int daysAhead) {
    Instant starts =
        scene.server.time().instant().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(daysAhead));
    scene.send("PUT", scene.gala.path("/show"), "{\"startsAt\":\"" + starts + "\"}");
  }

  private Opened reserve(String buyer, String seat) {
    Opened order = scene.open(buyer, seat);
    succeeded(scene.gala.step(order, "payment", "{\"way\":\"counter\"}"));
    return order;
  }

  private void exchange(Opened order, String from, String to) {
    String body =
        "{\"returned\":[{\"label\":\"%s\"}],\"taken\":[{\"label\":\"%s\"}]}".formatted(from, to);
    succeeded(scene.gala.step(order, "corrections", body));
  }

  private List<Object> codes(Opened order) {
    return scene.get(scene.path(order, "/tickets")).list("tickets").stream()
        .<Object>map(ticket -> ((Map<?, ?>) ticket).get("code"))
        .toList();
  }
}
