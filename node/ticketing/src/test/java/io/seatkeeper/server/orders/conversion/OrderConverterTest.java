package io.seatkeeper.server.orders.conversion;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.UnswitchedServer;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.auditlog.Timeline;
import io.seatkeeper.testsupport.TestSeed;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders that changed before the switch to feature version 33. */
@Tag("integration")
class OrderConverterTest {
  private static final int VERSION = VersionedFeature.ISSUED_FACTS.sinceVersion();

  @AutoClose private TestServer server;
  private TestResale resale;

  @BeforeEach
  void start(@TempDir Path data) throws IOException {
    server = UnswitchedServer.start(data, VERSION - 1);
    resale = TestResale.openStanding(server, "gig", 1000);
  }

  @Test
  void shouldKeepEveryTicketAndReceiptOfRandomlyChangedOrders() {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    List<Opened> orders = new ArrayList<>();
    for (int count = 0; count < 30; count++) {
      Opened order = resale.sellStanding("buyer" + count + "@example.org", random.nextInt(1, 5));
      for (int changes = random.nextInt(7); changes > 0; changes--) {
        changeAtRandom(order, random);
      }
      orders.add(order);
    }
    List<String> before = documentsOf(orders);
    assertThat(unconverted()).as("seed %d", seed).hasSizeGreaterThan(10);

    switchAndAwaitConversion();

    assertThat(documentsOf(orders))
        .as("seed %d", seed)
        .zipSatisfy(before, (now, then) -> assertThat(now).isEqualTo(then));
  }

  @Test
  void shouldNameTicketsOnlyAfterTheSwitch() {
    Opened order = resale.sellStanding("buyer@example.org", 3);
    succeeded(resale.shop().step(order, "corrections", "{\"returned\":[{\"label\":\"Floor\"}]}"));
    String first = JsonObject.of("tickets", List.of(order.order() + "-1")).encode();
    assertThat(resale.shop().step(order, "corrections", first).json("code"))
        .isEqualTo("BEHAVIOUR_TOO_OLD");

    switchVersion();
    succeeded(resale.shop().step(order, "corrections", first));

    assertThat(resale.tickets(order))
        .extracting(ticket -> ticket.getString("number"))
        .containsExactly(order.order() + "-2");
  }

  @Test
  void shouldNotTrustAHistoryThatLacksACorrection() {
    Opened order = resale.sellStanding("buyer@example.org", 3);
    correct(order, JsonObject.of("allowance", 100));
    correct(order, JsonObject.of("allowance", 200));
    OrderView view = unconverted().getFirst();

    assertThat(historyWithout(_ -> false).historyOf(view).complete()).isTrue();
    assertThat(
            historyWithout(change -> change.total() == view.total() + 200)
                .historyOf(view)
                .complete())
        .isFalse();
  }

  private PaidOrderHistory historyWithout(Predicate<OrderChanged> isLost) {
    return new PaidOrderHistory(
        new EventAuditLog(server.router()),
        new Timeline() {
          @Override
          public List<AuditRecord> historyOf(OrderView order, List<AuditRecord> records) {
            return records.stream()
                .filter(record ->
                    !(record.change() instanceof OrderChanged change && isLost.test(change)))
                .toList();
          }

          @Override
          public boolean hasBreak() {
            return false;
          }

          @Override
          public boolean predatesLastBreak(long wallMillis) {
            return false;
          }

          @Override
          public boolean isAbandoned(long wallMillis) {
            return false;
          }

          @Override
          public int seriesAt(long wallMillis) {
            return 0;
          }
        });
  }

  /** Many of these are rejected, such as any change of an order that has ended. */
  private void changeAtRandom(Opened order, Random random) {
    JsonObject floor =
        JsonObject.of(
            "label",
            "Floor",
            "quantity",
            random.nextInt(1, 3),
            "ticketType",
            random.nextBoolean() ? "adult" : "child");
    List<JsonObject> one = List.of(JsonObject.of("label", "Floor"));
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> correct(order, JsonObject.of("returned", one, "kept", random.nextInt(300)));
      case 3, 4 -> correct(order, JsonObject.of("taken", List.of(floor)));
      case 5 -> correct(order, JsonObject.of("taken", List.of(floor.put("price", 999))));
      case 6, 7 -> correct(order, JsonObject.of("returned", one, "taken", List.of(floor)));
      case 8 -> correct(order, JsonObject.of("allowance", random.nextInt(1, 500)));
      case 9 -> resale.shop().step(order, "cancellation", "{}");
      default -> transfer(order, random);
    }
  }

  private void correct(Opened order, JsonObject body) {
    resale.shop().step(order, "corrections", body.encode());
  }

  private void transfer(Opened order, Random random) {
    List<JsonObject> tickets =
        holders(order).getJsonArray("items").stream().map(JsonObject.class::cast).toList();
    if (tickets.isEmpty()) {
      return;
    }
    JsonObject ticket = tickets.get(random.nextInt(tickets.size()));
    OrderView view =
        server.shard().read(shard -> shard.indexes().order(new OrderKey("gig", order.order())));
    TicketPlace place =
        Objects.requireNonNull(TicketPlace.parse(view.event(), ticket.getString("ticket")));
    ChangeTicket command =
        new ChangeTicket(
            view.event(),
            order.order(),
            TicketAction.TRANSFER,
            place.object(),
            place.ordinal(),
            ticket.getString("ticketType"),
            view.corrections().count(),
            random.nextLong(1, Long.MAX_VALUE));
    server.shard().submit(Request.unkeyed(command)).join();
  }

  private JsonObject holders(Opened order) {
    return new JsonObject(succeeded(server.get(resale.path(order, "/holders"))).body());
  }

  private List<String> documentsOf(List<Opened> orders) {
    List<String> documents = new ArrayList<>();
    for (Opened order : orders) {
      documents.add(holders(order).putNull("returnOrder").encode());
      documents.add(server.get(resale.path(order, "/tickets")).body());
      documents.add(succeeded(server.get(resale.path(order, "/receipt"))).body());
    }
    documents.add(succeeded(server.get(resale.shop().path("/receipts.csv"))).body());
    // From the conversion on, a resale refunds a ticket's own price, and so its quote may change.
    documents.replaceAll(document -> document.replaceAll("\"refund\":\\d+", ""));
    return documents;
  }

  private List<OrderView> unconverted() {
    return server.shard().read(view -> view.indexes().unconvertedOrders());
  }

  private void switchVersion() {
    server.shard().submit(Request.unkeyed(new SwitchFeatureVersion(VERSION))).join();
  }

  private void switchAndAwaitConversion() {
    switchVersion();
    Until.holds("all orders are converted", () -> unconverted().isEmpty());
  }
}
