package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A block lasts as long as its pending sale needs it, whatever happens to the event meanwhile. */
@Tag("integration")
class PendingSaleBlocksTest {
  private static final String EVENT = "run.gig";
  private static final String BLOCKED = "Sold after the restore point: ";
  private static final String ALLOWANCE = "{\"corrections\":0,\"allowance\":100}";

  @Started private RestoreFixture scene;

  @ParameterizedTest
  @ValueSource(strings = {"A-1", "Floor"})
  void shouldNotCopyTheBlockToANewDate(String place) throws Exception {
    Opened buyer = restoreWithLaterBuyer(place);

    scene.send(
        "POST",
        shop().path("/copies"),
        "{\"dates\":[{\"key\":\"encore\",\"startsAt\":\"2099-03-06T19:30:00Z\"}]}");

    assertThat(blockReason(EVENT, place)).isEqualTo(BLOCKED + buyer.order());
    assertThat(blockReason("encore", place)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"A-1", "Floor"})
  void shouldEndTheBlockOfASaleThatWasDecidedWhileItsEventWasDeleted(String place)
      throws Exception {
    restoreWithLaterBuyer(place);
    delete(EVENT);
    assertThat(scene.decide("apply").number("pending")).isZero();

    undelete();

    assertThat(blockReason(EVENT, place)).isEmpty();
  }

  @Test
  void shouldKeepTheBlocksOfStaffAndOfPendingSalesInAnUndeletedEvent() throws Exception {
    TestResale.open(scene.server, EVENT, 2);
    scene.markRestorePoint();
    Opened buyer = sell("A-1");
    restoreAndPromote();
    block("A-2", "Camera");
    delete(EVENT);

    undelete();

    assertThat(blockReason(EVENT, "A-1")).isEqualTo(BLOCKED + buyer.order());
    assertThat(blockReason(EVENT, "A-2")).isEqualTo("Camera");
  }

  @Test
  void shouldBlockTheSeatOfAnEventThatWasDeletedAtTheRestorePoint() throws Exception {
    TestResale.open(scene.server, EVENT, 2);
    sell("A-2");
    delete(EVENT);
    scene.markRestorePoint();
    undelete();
    scene.send("PUT", shop().path("/sale/state"), "{\"state\":\"on-sale\"}");
    Opened buyer = sell("A-1");
    restoreAndPromote();

    undelete();

    assertThat(blockReason(EVENT, "A-1")).isEqualTo(BLOCKED + buyer.order());
  }

  @Test
  void shouldNotBlockAnAreaForAnOrderThatWasCancelledSinceTheRestore() throws Exception {
    TestResale.openStanding(scene.server, EVENT, 2);
    Opened cancelled = sell("Floor");
    Opened other = sell("Floor");
    Link fan = resale().join("fan@example.org", 1);
    scene.markRestorePoint();
    succeeded(shop().step(cancelled, "corrections", ALLOWANCE));
    succeeded(shop().step(other, "corrections", ALLOWANCE));
    restoreAndPromote();
    cancel(cancelled);

    assertThat(scene.decide("apply").list("conflicts")).hasSize(1);

    assertThat(shop().state(resale().claim(fan))).isEqualTo("open");
  }

  @Test
  void shouldKeepOnlyItsNewPlacesForAnOrderThatWasCancelledSinceTheRestore() throws Exception {
    TestResale.openStanding(scene.server, EVENT, 100);
    Opened order = sell("Floor");
    scene.markRestorePoint();
    String oneMore = "{\"taken\":[{\"label\":\"Floor\"}],\"allowance\":6650}";
    succeeded(shop().step(order, "corrections", oneMore));
    restoreAndPromote();
    cancel(order);
    succeeded(shop().step(order, "refunds", "{\"refund\":\"r1\"}"));
    delete(EVENT);

    undelete();

    assertThat(blockReason(EVENT, "Floor")).isEmpty();
  }

  @Test
  void shouldEndOnlyTheBlocksOfTheDecidedSales() throws Exception {
    TestResale.open(scene.server, EVENT, 2);
    scene.markRestorePoint();
    sell("A-1");
    restoreAndPromote();
    block("A-2", BLOCKED + "by phone");

    scene.decide("apply");

    assertThat(blockReason(EVENT, "A-2")).isEqualTo(BLOCKED + "by phone");
  }

  @Test
  void shouldHandOverTheBlockOfASaleWhoseFirstEventIsPurged() throws Exception {
    TestResale.openStanding(scene.server, EVENT, 1);
    TestResale other = TestResale.openStanding(scene.server, "run.other", 1);
    sell("Floor");
    scene.markRestorePoint();
    JsonObject floor = JsonObject.of("label", "Floor", "capacity", 3);
    scene.send("PUT", shop().path("/capacities"), JsonObject.of("areas", List.of(floor)).encode());
    Opened oneDate = sell("Floor");
    Opened twoDates = other.sell("buyer@example.org", "Floor");
    String secondDate =
        "{\"taken\":[{\"event\":\"run.gig\",\"label\":\"Floor\"}],\"allowance\":6650}";
    succeeded(other.shop().step(twoDates, "corrections", secondDate));
    restoreAndPromote();
    // The area is full, so this only passes its block to the other sale.
    scene.decide("apply", oneDate);
    assertThat(blockReason(EVENT, "Floor")).isEqualTo(BLOCKED + twoDates.order());
    delete("run.other");
    succeeded(scene.server.delete("/v1/deleted-events/run.other"));

    scene.decide("discard", twoDates);

    assertThat(blockReason(EVENT, "Floor")).isEqualTo(BLOCKED + oneDate.order());
  }

  /** The event's only place is cancelled and sold again after the restore point. */
  private Opened restoreWithLaterBuyer(String place) throws Exception {
    if (place.equals("Floor")) {
      TestResale.openStanding(scene.server, EVENT, 1);
    } else {
      TestResale.open(scene.server, EVENT, 1);
    }
    Opened first = sell(place);
    scene.markRestorePoint();
    cancel(first);
    Opened buyer = sell(place);
    restoreAndPromote();
    return buyer;
  }

  private void restoreAndPromote() throws Exception {
    scene.restore(true);
    scene.send("POST", "/v1/restore/promotion", "{}");
  }

  private TestShop shop() {
    return new TestShop(scene.server, EVENT, 600_000);
  }

  private TestResale resale() {
    return new TestResale(shop());
  }

  private Opened sell(String place) {
    return resale().sell("buyer@example.org", place);
  }

  private void cancel(Opened order) {
    succeeded(shop().step(order, "cancellation", "{}"));
  }

  private void block(String place, String reason) {
    JsonObject update = JsonObject.of("label", place, "blockReason", reason);
    scene.send(
        "PATCH", shop().path("/objects"), JsonObject.of("updates", List.of(update)).encode());
  }

  private void delete(String event) {
    new TestShop(scene.server, event, 0).delete();
  }

  private void undelete() {
    scene.send("PUT", "/v1/deleted-events/" + EVENT, "{\"deleted\":false}");
  }

  private String blockReason(String event, String place) {
    String object = scene.get("/v1/events/" + event + "/objects/" + place).body();
    return new JsonObject(object).getString("blockReason", "");
  }
}
