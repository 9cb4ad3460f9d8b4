package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestResale.Link;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Random returns and resales around a restore point, whose sales are applied in any order. */
@Tag("integration")
class ReconciliationOrderTest {
  private static final int PLACES = 12;
  private static final int STEPS = 200;

  private final List<Opened> orders = new ArrayList<>();
  private final List<Link> fans = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  @TempDir private Path directory;
  @AutoClose private RestoreFixture scene;
  private TestResale resale;
  private long seed;
  private Random random;
  private boolean standing;

  @BeforeEach
  void open(RepetitionInfo repetition) throws IOException {
    seed = TestSeed.of(repetition);
    random = new Random(seed);
    standing = seed % 2 == 0;
    scene = RestoreFixture.start(directory);
    resale =
        standing
            ? TestResale.openStanding(scene.server, "club", PLACES)
            : TestResale.open(scene.server, "club", PLACES);
  }

  @RepeatedTest(4)
  void shouldReachTheEndOfTheBackupWhicheverSaleIsAppliedFirst() throws Exception {
    play(STEPS);
    scene.markRestorePoint();
    log.add("restore point");
    play(STEPS / 2);
    List<String> expected = describeOrders();
    List<String> owners = listSeatOwners();
    scene.restore(true);
    resale = new TestResale(resale.shop().on(scene.server));
    assertThat(scene.get("/v1/restore").number("pending")).as("seed " + seed).isPositive();

    List<Opened> shuffled = new ArrayList<>(orders);
    Collections.shuffle(shuffled, random);
    int half = shuffled.size() / 2;
    shuffled.subList(0, half).forEach(this::apply);
    scene.send("POST", "/v1/restore/promotion", "{}");
    copyEvent();
    shuffled.subList(half, shuffled.size()).forEach(this::apply);
    Response rest = scene.decide("apply");

    String context = "seed " + seed + "\n" + String.join("\n", log);
    assertThat(rest.list("conflicts")).as(context).isEmpty();
    assertThat(describeOrders()).as(context).containsExactlyElementsOf(expected);
    assertThat(listSeatOwners()).as(context).containsExactlyElementsOf(owners);
    assertThat(listBlocks()).as(context).isEmpty();
  }

  private void apply(Opened order) {
    log.add("apply " + order.order() + scene.decide("apply", order).body());
  }

  private void copyEvent() {
    scene.send(
        "POST",
        resale.shop().path("/copies"),
        "{\"dates\":[{\"startsAt\":\"2099-03-06T19:30:00Z\"}]}");
  }

  private List<String> listBlocks() {
    return scene
        .server
        .shard()
        .read(view ->
            view.events().stream()
                .flatMap(event ->
                    IntStream.range(0, event.venue().objectCount()).mapToObj(event::blockReason))
                .filter(reason -> !reason.isEmpty())
                .toList());
  }

  /** Most steps do not fit the order that they pick, and are rejected. */
  private void play(int steps) {
    for (int step = 0; step < steps; step++) {
      if (orders.isEmpty() || random.nextInt(4) == 0) {
        authorise();
        continue;
      }
      Opened order = orders.get(random.nextInt(orders.size()));
      switch (random.nextInt(seed % 4 < 2 ? 8 : 10)) {
        case 0, 1 -> change(order, "payments", TestResale.authorisationOf(order));
        case 2 -> change(order, "voiding", "{}");
        case 3 -> change(order, "corrections", "{\"corrections\":0,\"allowance\":100}");
        case 4 -> change(order, random.nextInt(4) == 0 ? "cancellation" : "refund", "{}");
        case 5 -> changeReturn(order, "DELETE");
        case 8 -> joinWaitingList();
        case 9 -> claimOffer();
        default -> changeReturn(order, "PUT");
      }
    }
  }

  private void authorise() {
    TestShop shop = resale.shop();
    List<Object> places =
        standing
            ? List.of(JsonObject.of("label", "Floor", "quantity", 1 + random.nextInt(2)))
            : random
                .ints(1 + random.nextInt(2), 1, PLACES + 1)
                .distinct()
                .<Object>mapToObj(seat -> "A-" + seat)
                .toList();
    String token = scene.server.token();
    JsonObject hold = JsonObject.of("holdToken", token, "objects", places);
    if (scene.server.post(shop.path("/holds"), hold.encode()).status() < 300) {
      confirm(TestShop.opened(token, succeeded(shop.requestOrder(token))), places.toString());
    }
  }

  private void confirm(Opened order, String places) {
    orders.add(order);
    log.add(order.order() + " orders " + places);
    change(order, "confirmation", TestResale.authorisationOf(order));
  }

  private void joinWaitingList() {
    String body =
        JsonObject.of("mail", "fan" + log.size() + "@example.org", "quantity", 1).encode();
    Response entry = scene.server.post(resale.shop().path("/waiting-list/entries"), body);
    if (entry.status() < 300) {
      fans.add(resale.entryIn((String) entry.json("url")));
      log.add("a fan joins");
    }
  }

  private void claimOffer() {
    if (!fans.isEmpty()
        && List.of("allocated", "offered")
            .contains(resale.entry(fans.getFirst()).getString("status"))) {
      confirm(resale.claim(fans.removeFirst()), "from the waiting list");
    }
  }

  private void change(Opened order, String step, String body) {
    if (resale.shop().step(order, step, body).status() < 300) {
      log.add(order.order() + " " + step);
    }
  }

  private void changeReturn(Opened order, String method) {
    if (resale.shop().state(order).equals("captured") && !resale.tickets(order).isEmpty()) {
      List<JsonObject> tickets = resale.tickets(order);
      String ticket = tickets.get(random.nextInt(tickets.size())).getString("ticket");
      String path = resale.path(order, "/tickets/" + ticket + "/return");
      Response response =
          method.equals("PUT") ? scene.server.put(path, "{}") : scene.server.delete(path);
      log.add(order.order() + " " + method + " return: " + response.status());
    }
  }

  /** An order that was voided after the restore point counts as an unfinished checkout. */
  private List<String> describeOrders() {
    return orders.stream()
        .filter(order -> !resale.shop().state(order).equals("voided"))
        .map(this::describe)
        .toList();
  }

  private String describe(Opened order) {
    Response details = resale.shop().getAsShop(order);
    return "%s %s, total %s, due %s, refunded %s, tickets %s"
        .formatted(
            order.order(),
            details.json("state"),
            details.json("total"),
            details.json("refundDue"),
            details.json("refunded"),
            resale.tickets(order).stream().map(ticket -> ticket.getValue("resale")).toList());
  }

  private List<String> listSeatOwners() {
    return IntStream.rangeClosed(1, standing ? 0 : PLACES)
        .mapToObj(seat -> resale.shop().orderOf("A-" + seat))
        .toList();
  }
}
