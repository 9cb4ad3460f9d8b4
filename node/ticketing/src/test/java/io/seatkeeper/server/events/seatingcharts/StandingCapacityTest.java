package io.seatkeeper.server.events.seatingcharts;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An event's standing capacity changes, while its chart and other events stay as they are. */
class StandingCapacityTest {
  @Started private static TestServer server;

  /** A floor, a gallery for 5, and one row. */
  private static void importChart(String chart, int floor, int seats) {
    String row =
        IntStream.rangeClosed(1, seats)
            .mapToObj(
                seat -> "{'label':'%d','x':%d,'y':0,'categoryKey':1}".formatted(seat, 20 * seat))
            .collect(Collectors.joining(","));
    post(
        "/v1/charts/" + chart,
        """
        {'name':'Club','categories':{'list':[{'key':1,'label':'All'}]},'subChart':{
         'rows':[{'label':'A','seats':[%s]}],'generalAdmissionAreas':[
         {'label':'Floor','capacity':%d,'categoryKey':1,'center':{'x':0,'y':100},'width':90,'height':50},
         {'label':'Gallery','capacity':5,'categoryKey':1,'center':{'x':0,'y':200},'width':90,'height':50}]}}
        """
            .formatted(row, floor));
  }

  private static Response post(String path, String body) {
    return succeeded(server.post(path, body.replace('\'', '"')));
  }

  private static void create(String event, String chart) {
    post("/v1/events", "{'key':'%s','chart':'%s'}".formatted(event, chart));
  }

  private static void open(String event) {
    importChart(event, 8, 2);
    create(event, event);
  }

  private static void book(String event, int quantity) {
    post(
        "/v1/events/" + event + "/bookings",
        "{'order':'sold','objects':[{'label':'Floor','quantity':%d}]}".formatted(quantity));
  }

  private static Response resize(String event, String label, int capacity) {
    JsonObject area = JsonObject.of("label", label, "capacity", capacity);
    return server.put(
        "/v1/events/" + event + "/capacities", JsonObject.of("areas", List.of(area)).encode());
  }

  private static List<Integer> areas(String event, String field) {
    return new JsonObject(server.get("/v1/events/" + event + "/capacities").body())
        .getJsonArray("areas").stream().map(area -> ((JsonObject) area).getInteger(field)).toList();
  }

  private static Response switchToLatest(String event) {
    return succeeded(server.patch("/v1/events/" + event, "{\"chartVersion\":0}"));
  }

  private static boolean isUpToDate(String event) {
    return new JsonObject(server.get("/v1/events/" + event + "/chart-status").body())
        .getBoolean("upToDate");
  }

  @Test
  void shouldChangeNothingButTheCapacity() {
    server.createEvent("exact");
    JsonObject before = new JsonObject(server.get("/v1/events/exact/chart").body());

    succeeded(resize("exact", "Floor", 12));

    JsonObject after = new JsonObject(server.get("/v1/events/exact/chart").body());
    before
        .getJsonObject("capacities")
        .put(Integer.toString(before.getJsonArray("labels").getList().indexOf("Floor")), 12);
    assertThat(after).isEqualTo(before.put("version", after.getValue("version")));
  }

  @Test
  void shouldNotReduceTheCapacityBelowThePlacesInUse() {
    open("down");
    book("down", 3);
    post(
        "/v1/events/down/holds",
        "{'holdToken':'%s','objects':[{'label':'Floor','quantity':2}]}".formatted(server.token()));

    Response rejected = resize("down", "Floor", 4);

    assertThat(rejected.code()).isEqualTo("PLACES_IN_USE");
    assertThat(rejected.list("objects")).containsExactly("Floor");
    assertThat(server.get("/v1/charts/down").number("version")).isEqualTo(1);
    assertThat(areas("down", "inUse")).containsExactly(5, 0);
    succeeded(resize("down", "Floor", 5));
  }

  @Test
  void shouldLeaveEarlierAndLaterEventsAlone() {
    open("shared");
    create("earlier", "shared");

    succeeded(resize("shared", "Floor", 10));
    create("later", "shared");

    assertThat(areas("earlier", "capacity")).containsExactly(8, 5);
    assertThat(areas("later", "capacity")).containsExactly(8, 5);
    assertThat(List.of("shared", "earlier", "later")).allMatch(StandingCapacityTest::isUpToDate);
  }

  @Test
  void shouldStoreNoVersionForARetry() {
    open("retry");
    succeeded(resize("retry", "Floor", 10));
    long version = server.get("/v1/charts/retry").number("version");

    succeeded(resize("retry", "Floor", 10));

    assertThat(server.get("/v1/charts/retry").number("version")).isEqualTo(version);
  }

  @Test
  void shouldNeitherTakeNorHideANewerChart() {
    open("newer");
    importChart("newer", 8, 4);

    succeeded(resize("newer", "Floor", 20));

    assertThat(server.get("/v1/events/newer").number("objects")).isEqualTo(4);
    assertThat(server.get("/v1/charts/newer").number("objects")).isEqualTo(6);
    assertThat(isUpToDate("newer")).isFalse();
  }

  @Test
  void shouldKeepTheCapacityWhenSeatsAreEdited() {
    open("kept");
    succeeded(resize("kept", "Floor", 10));
    book("kept", 10);
    importChart("kept", 8, 1);

    assertThat(switchToLatest("kept").number("objects")).isEqualTo(3);

    assertThat(areas("kept", "capacity")).containsExactly(10, 5);
    assertThat(isUpToDate("kept")).isTrue();
  }

  @Test
  void shouldTakeACapacityThatWasEditedInTheChartLater() {
    open("edited");
    succeeded(resize("edited", "Floor", 10));
    succeeded(resize("edited", "Gallery", 6));
    importChart("edited", 12, 2);

    switchToLatest("edited");

    assertThat(areas("edited", "capacity")).containsExactly(12, 6);
  }

  @Test
  void shouldFollowTheChartOnceThatHasTakenOverTheCapacity() {
    open("followed");
    succeeded(resize("followed", "Floor", 10));
    importChart("followed", 10, 2);
    switchToLatest("followed");
    importChart("followed", 8, 2);

    switchToLatest("followed");

    assertThat(areas("followed", "capacity")).containsExactly(8, 5);
  }

  @Test
  void shouldKeepAllConcurrentChangesOfOneEvent() {
    open("raced");
    importChart("raced", 8, 4);

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.execute(() -> succeeded(resize("raced", "Floor", 11)));
      threads.execute(() -> succeeded(resize("raced", "Gallery", 12)));
      threads.execute(() -> switchToLatest("raced"));
    }

    assertThat(areas("raced", "capacity")).containsExactly(11, 12);
    assertThat(isUpToDate("raced")).isTrue();
  }

  @Test
  void shouldResizeEventsOfOneChartConcurrently() {
    importChart("busy", 8, 2);
    List<Integer> sizes = List.of(11, 12, 13, 14, 15, 16);
    sizes.forEach(size -> create("busy-" + size, "busy"));

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      sizes.forEach(
          size -> threads.execute(() -> succeeded(resize("busy-" + size, "Floor", size))));
    }

    assertThat(sizes.stream().map(size -> areas("busy-" + size, "capacity").getFirst()))
        .isEqualTo(sizes);
    assertThat(server.get("/v1/charts/busy").number("seats")).isEqualTo(8 + 5 + 2);
  }

  @Test
  void shouldOfferNewPlacesToTheWaitingList() {
    TestResale resale = TestResale.openStanding(server, "list", 8);
    book("list", 8);
    TestResale.Link entry = resale.join("fan@example.org", 2);

    succeeded(resize("list", "Floor", 10));

    // An allocation becomes an offer in the background.
    assertThat(resale.entry(entry).getString("status")).isIn("allocated", "offered");
    assertThat(areas("list", "inUse")).containsExactly(10);
  }

  @Test
  void shouldRejectAnInvalidStandingCapacity() {
    open("invalid");

    assertThat(resize("invalid", "A-1", 2).body()).contains("not a standing area");
    assertThat(resize("invalid", "Roof", 2).list("objects")).containsExactly("Roof");
    assertThat(resize("invalid", "Floor", 0).status()).isEqualTo(400);
  }
}
