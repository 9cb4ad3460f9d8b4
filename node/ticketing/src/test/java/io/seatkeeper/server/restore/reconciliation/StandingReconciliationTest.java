package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Later sales in a standing area that has channels, returns or a waiting list. */
@Tag("integration")
class StandingReconciliationTest {
  @Started private RestoreFixture scene;
  private TestResale resale;

  @BeforeEach
  void open() throws IOException {
    resale = TestResale.openStanding(scene.server, "run.gig", 3);
  }

  @Test
  void shouldWithholdAndApplyASaleInItsChannel() throws Exception {
    allocateToClub(1);
    scene.markRestorePoint();
    pay(order(1, "club"));
    restore();

    assertThat(bookedInClub()).isEqualTo(1);
    assertThat(scene.decide("apply").number("decided")).isEqualTo(1);
    assertThat(bookedInClub()).isEqualTo(1);
  }

  @Test
  void shouldNotResellAnEarlierOfferToAChannelsBuyer() throws Exception {
    allocateToClub(2);
    Opened seller = sell();
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();
    pay(order(1, "club"));
    restore();

    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(resale.tickets(seller)).hasSize(1);
  }

  @Test
  void shouldNotResellALaterOfferToAChannelsBuyer() throws Exception {
    allocateToClub(2);
    Opened seller = sell();
    scene.markRestorePoint();
    succeeded(resale.offerReturn(seller));
    pay(order(1, "club"));
    restore();

    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(resale.tickets(seller)).hasSize(1);
  }

  @Test
  void shouldNotCountAnUnsoldAllocationAsRoomForAnOffer() throws Exception {
    allocateToClub(1);
    Opened seller = sell();
    Opened cancelled = sell();
    scene.markRestorePoint();
    succeeded(resale.offerReturn(seller));
    succeeded(resale.shop().step(cancelled, "cancellation", "{}"));
    Opened buyer = sell();
    restore();

    scene.decide("apply", seller);
    assertThat(scene.decide("apply", buyer).number("decided")).isZero();
    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(resale.tickets(seller)).hasSize(1);
  }

  @Test
  void shouldKeepASalePendingUntilItsAllocationIsReducedAgain() throws Exception {
    allocateToClub(2);
    Opened seller = sell();
    succeeded(resale.offerReturn(seller));
    scene.markRestorePoint();
    allocateToClub(1);
    sell();
    restore();
    promote();

    assertThat(scene.decide("apply").list("conflicts"))
        .extracting("reason")
        .containsExactly(
            "Floor has too few places for it. Free some, reduce a channel's allocation or raise the"
                + " capacity.");
    allocateToClub(1);
    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(resale.tickets(seller)).hasSize(1);
  }

  @Test
  void shouldKeepAFreedPlaceFromTheWaitingListWhileALaterSaleNeedsIt() throws Exception {
    pay(order(2));
    succeeded(resale.offerReturn(sell()));
    Opened voided = resale.authorise(order(1));
    Link fan = resale.join("fan@example.org", 1);
    Link next = resale.join("next@example.org", 1);
    scene.markRestorePoint();
    succeeded(resale.shop().step(voided, "voiding", "{}"));
    pay(resale.claim(fan));
    restore();

    assertThat(scene.decide("apply", voided).number("decided")).isEqualTo(1);
    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(resale.entry(next).getString("status")).isEqualTo("waiting");
  }

  @Test
  void shouldBlockAnAreaUntilTheLastSaleThatLacksPlacesIsDecided() throws Exception {
    allocateToClub(2);
    succeeded(resale.offerReturn(sell()));
    scene.markRestorePoint();
    allocateToClub(0);
    List<Opened> buyers = List.of(sell(), sell());
    restore();
    promote();

    scene.decide("discard", buyers.stream().min(Comparator.comparing(Opened::order)).orElseThrow());
    assertThat(holdInClub().status()).isEqualTo(409);
    scene.decide("discard");
    succeeded(holdInClub());
  }

  @Test
  void shouldKeepTheNewPlacesOfAFullAreaForItsLaterSales() throws Exception {
    pay(order(3));
    scene.markRestorePoint();
    raiseCapacity(6);
    Opened first = sell();
    sell();
    restore();
    promote();
    scene.decideChange("apply", "capacity");

    assertThat(hold(scene.server.token(), 1).status()).isEqualTo(409);
    assertThat(scene.decide("apply", first).number("decided")).isEqualTo(1);
    assertThat(hold(scene.server.token(), 2).status()).as("one is withheld").isEqualTo(409);
    succeeded(hold(scene.server.token(), 1));
    assertThat(scene.decide("apply").number("pending")).isZero();
  }

  @Test
  void shouldNotResellAnOfferToASaleThatNeedsALaterCapacity() throws Exception {
    pay(order(2));
    Opened seller = sell();
    scene.markRestorePoint();
    raiseCapacity(4);
    Opened buyer = sell();
    succeeded(resale.offerReturn(seller));
    restore();
    scene.decide("apply", seller);

    Response waiting = scene.decide("apply", buyer);
    assertThat(waiting.number("decided")).isZero();
    assertThat(waiting.body()).contains("later capacity first");
    assertThat(scene.decide("apply").number("pending")).isZero();
    assertThat(resale.tickets(seller)).hasSize(1);
  }

  @Test
  void shouldLeaveNothingBehindWhenSalesAreDiscardedConcurrently() throws Exception {
    pay(order(3));
    scene.markRestorePoint();
    raiseCapacity(15);
    List<Opened> buyers = Stream.generate(this::sell).limit(12).toList();
    restore();
    promote();
    scene.decideChange("discard", "capacity");
    raiseCapacity(5);

    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      buyers.forEach(buyer -> callers.execute(() -> scene.decide("discard", buyer)));
    }

    assertThat(scene.get("/v1/restore").number("pending")).isZero();
    succeeded(hold(scene.server.token(), 2));
  }

  @Test
  void shouldFreeThePlacesKeptForASaleThatAnotherNodeHasDecided() throws Exception {
    pay(order(3));
    scene.markRestorePoint();
    raiseCapacity(5);
    Opened elsewhere = sell();
    sell();
    restore();
    promote();
    scene.decideChange("apply", "capacity");
    ShardRouter shards = scene.server.router();
    List<LaterSale> stale =
        new Restores(shards.catalogue()).laterSales().listPending(ServerConfig.WORKSPACE).toList();
    scene.decide("discard", elsewhere);

    try (EventDirectory events = new EventDirectory(shards, _ -> true);
        MetricRegistry metrics = new MetricRegistry(scene.server.time())) {
      CommandDispatcher dispatcher = new CommandDispatcher(events, metrics, scene.server.time());
      Reconciliation here = new Reconciliation(shards, dispatcher, false, stale, Map.of());
      List<LaterSale> chosen =
          stale.stream().filter(sale -> !sale.reference().equals(elsewhere.order())).toList();
      assertThat(here.applyOrDiscard(chosen)).isEmpty();
      assertThat(hold(scene.server.token(), 2).status()).as("one is withheld").isEqualTo(409);

      here.releaseLeftovers(Set.of());
    }

    succeeded(hold(scene.server.token(), 2));
  }

  @Test
  void shouldApplyResalesWhileOneInAnotherEventHasNoRoom() throws Exception {
    TestResale other = TestResale.openStanding(scene.server, "run.other", 4);
    List<Opened> sellers =
        Stream.generate(() -> other.sell("ada@example.org", "Floor")).limit(4).toList();
    sell();
    Opened seller = sell();
    Opened cancelled = sell();
    scene.markRestorePoint();
    for (Opened each : sellers) {
      succeeded(other.offerReturn(each));
      other.authorise(other.shop().order("Floor"));
    }
    succeeded(resale.offerReturn(seller));
    succeeded(resale.shop().step(cancelled, "cancellation", "{}"));
    resale.authorise(order(2));
    restore();
    promote();
    succeeded(
        resale.shop().step(cancelled, "corrections", "{\"corrections\":0,\"allowance\":100}"));

    assertThat(scene.decide("apply").list("conflicts")).extracting("event").containsOnly("run.gig");
  }

  private void restore() throws Exception {
    scene.restore(true);
    resale = new TestResale(resale.shop().on(scene.server));
  }

  private void promote() {
    scene.send("POST", "/v1/restore/promotion", "{}");
  }

  private void raiseCapacity(int capacity) {
    JsonObject floor = JsonObject.of("label", "Floor", "capacity", capacity);
    scene.send(
        "PUT", resale.shop().path("/capacities"), JsonObject.of("areas", List.of(floor)).encode());
  }

  private void allocateToClub(int capacity) {
    List<JsonObject> channels =
        capacity == 0 ? List.of() : List.of(JsonObject.of("channel", "club", "capacity", capacity));
    JsonObject floor = JsonObject.of("label", "Floor", "channelCapacities", channels);
    succeeded(
        scene.server.patch(
            resale.shop().path("/objects"), JsonObject.of("updates", List.of(floor)).encode()));
  }

  private int bookedInClub() {
    return scene
        .server
        .shard()
        .read(view ->
            view.events().stream()
                .filter(event -> event.key().equals("run.gig"))
                .mapToInt(event -> event.allotments(0).getLast().booked())
                .sum());
  }

  private Response holdInClub() {
    return hold(scene.server.token(), 1, "club");
  }

  private Response hold(String token, int quantity, String... channels) {
    JsonObject floor = JsonObject.of("label", "Floor", "quantity", quantity);
    JsonObject hold =
        JsonObject.of("holdToken", token, "channels", List.of(channels), "objects", List.of(floor));
    return scene.server.post(resale.shop().path("/holds"), hold.encode());
  }

  private Opened order(int quantity, String... channels) {
    String token = scene.server.token();
    succeeded(hold(token, quantity, channels));
    String body = JsonObject.of("holdToken", token).encode();
    return TestShop.opened(
        token, succeeded(scene.server.post(resale.shop().path("/orders"), body)));
  }

  private Opened sell() {
    return pay(order(1));
  }

  private Opened pay(Opened order) {
    return resale.pay(order, "buyer@example.org");
  }
}
