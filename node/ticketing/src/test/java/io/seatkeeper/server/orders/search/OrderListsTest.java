package io.seatkeeper.server.orders.search;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many orders, over HTTP. */
@Tag("integration")
class OrderListsTest {
  /** Orders of which the table is larger than what connections keep on the way. */
  private static final int MANY = 40_000;

  @Started private static TestServer server;

  @Test
  void shouldListAnEventsOrdersPageByPage() {
    TestShop shop = TestShop.open(server, "paged");
    List<String> opened = new ArrayList<>();
    for (int seat = 1; seat <= 5; seat++) {
      opened.add(shop.order("Stalls-A-" + seat).order());
    }

    List<String> listed = new ArrayList<>();
    String after = "";
    do {
      Response page = server.get(shop.path("/orders?limit=2" + after));
      assertThat(page.list("items").size()).isBetween(1, 2);
      references(page, listed);
      Object next = page.json().get("next");
      after = next == null ? "" : "&after=" + next;
    } while (!after.isEmpty());

    assertThat(listed).isSorted().containsExactlyInAnyOrderElementsOf(opened);
  }

  @Test
  void shouldListOrdersInOneStateWithTheFieldsForTheShop() {
    TestShop shop = TestShop.open(server, "states");
    Opened open = shop.order("Stalls-A-1");
    Opened failed = shop.order("Stalls-A-2");
    succeeded(shop.pay(failed, TestCard.DECLINED));

    Response listed = server.get(shop.path("/orders?state=failed"));
    Response none = server.get(shop.path("/orders?state=refund-due"));
    Response wrong = server.get(shop.path("/orders?state=lost"));

    assertThat(listed.body())
        .contains(failed.order(), "idempotencyId")
        .doesNotContain(open.order());
    assertThat(none.list("items")).isEmpty();
    assertThat(wrong.code()).isEqualTo("QUERY_INVALID");
    assertThat(wrong.body()).contains("refund-due");
  }

  @Test
  void shouldListTheDueRefundsOfTheWholeWorkspace() {
    List<String> due = new ArrayList<>();
    for (String event : List.of("due-a", "due-b", "due-c")) {
      TestShop shop = TestShop.open(server, event);
      Opened order = shop.buy("Stalls-A-1");
      succeeded(shop.step(order, "cancellation", "{}"));
      due.add(order.order());
    }

    Response first = server.get("/v1/refunds-due?limit=2");
    Response second = server.get("/v1/refunds-due?limit=2&after=" + first.json("next"));
    List<String> listed = new ArrayList<>();
    references(first, listed);
    references(second, listed);

    assertThat(listed).containsExactlyElementsOf(due);
    assertThat(second.json()).doesNotContainKey("next");
  }

  @Test
  void shouldExportOrdersAsATable() {
    TestShop shop = TestShop.open(server, "table");
    Opened paid = shop.buy("Stalls-A-1", "Stalls-B-1");
    for (int seat = 2; seat <= 8; seat++) {
      shop.order("Stalls-A-" + seat);
    }

    Response table = server.get(shop.path("/orders.csv"));
    List<String> rows = table.body().lines().toList();
    List<String> own = rows.stream().filter(row -> row.startsWith(paid.order())).toList();

    assertThat(table.status()).isEqualTo(200);
    assertThat(table.header("Content-Type")).startsWith("text/csv");
    assertThat(table.header("Content-Disposition"))
        .isEqualTo("attachment; filename=\"orders-table.csv\"");
    assertThat(rows).hasSize(1 + 2 + 7);
    assertThat(rows.getFirst()).startsWith("order,state,event,place,quantity,");
    assertThat(own.getFirst())
        .startsWith(
            paid.order()
                + ",captured,table,Stalls-A-1,1,1,Best,adult,Adult,65.00,1.50,66.50,1.00,109.00,"
                + "EUR,");
    assertThat(own.getLast()).contains("Stalls-B-1,1,2,Rest,adult,Adult,40.00,1.50,41.50,,,EUR,");
  }

  @Test
  void shouldSendALongTableAsFastAsItIsRead() throws Exception {
    succeeded(
        server.post(
            "/v1/charts/field",
            TestVenue.DRAWING.replace("\"capacity\":10", "\"capacity\":100000")));
    succeeded(server.post("/v1/events", "{\"key\":\"long\",\"chart\":\"field\"}"));
    openOrders("long");

    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(server.download("/v1/events/long/orders.csv"), UTF_8))) {
      String head = reader.readLine();
      LockSupport.parkNanos(Duration.ofMillis(300).toNanos());

      assertThat(head).startsWith("order,");
      assertThat(reader.lines().filter(row -> row.contains(",open,long,Floor,")).count())
          .isEqualTo(MANY);
    }
  }

  /** Opens many orders of one person each, straight through the log. */
  private static void openOrders(String key) {
    Shard shard = server.shard();
    EventPlace place = shard.read(view -> EventPlace.of(view.eventByKey(key)));
    long deadline = shard.logMillis() + 600_000;
    for (int first = 1; first <= MANY; first += 500) {
      List<Command> holds = new ArrayList<>();
      List<Command> orders = new ArrayList<>();
      for (int token = first; token < first + 500; token++) {
        TokenLease lease = new TokenLease(token, "main", deadline, "buyer-" + token);
        Selection one =
            Selection.withQuantities(place.event, new int[] {place.floor}, new int[] {1});
        holds.add(new HoldObjects(lease, List.of(one), ChannelAccess.GENERAL));
        orders.add(
            new OpenOrder(
                place.event,
                "order-" + token,
                token,
                List.of(),
                deadline,
                "payment-" + token,
                Caller.ORGANISER));
      }
      // What waits at the same time is carried out in an order of the shard's own.
      allDone(shard, holds);
      allDone(shard, orders);
    }
  }

  private static void allDone(Shard shard, List<Command> commands) {
    List<CompletableFuture<Reply>> replies =
        commands.stream().map(command -> shard.submit(Request.unkeyed(command))).toList();
    replies.forEach(reply -> assertThat(reply.join().outcome()).isInstanceOf(Outcome.Done.class));
  }

  /** Where a floor is. */
  private record EventPlace(int event, int floor) {
    static EventPlace of(@Nullable EventView event) {
      EventView there = Objects.requireNonNull(event);
      return new EventPlace(there.event(), there.venue().indexOf("Floor"));
    }
  }

  @Test
  void shouldExportTheReportAsATable() {
    TestShop shop = TestShop.open(server, "report");
    succeeded(shop.pay(shop.order("Stalls-A-1"), TestCard.SUCCEEDS));

    Response table = server.get(shop.path("/report.csv"));

    assertThat(table.header("Content-Type")).startsWith("text/csv");
    assertThat(table.body())
        .startsWith("by,key,objects,people,free,held,booked,other,not for sale,blocked\r\n")
        .contains("status,booked,1,1,0,0,1,0,0,0\r\n", "section,Stalls,17,17,16,0,1,");
  }

  @Test
  void shouldExportOrdersToSpreadsheetsWithTypedCells() throws Exception {
    TestShop shop = TestShop.open(server, "sheet");
    String zone = "{\"onSaleAt\":\"2020-01-01T00:00:00Z\",\"timeZone\":\"Asia/Tokyo\"}";
    succeeded(server.put(shop.path("/sale/schedule"), zone));
    Opened paid = shop.order("Stalls-A-1", "Stalls-B-1");
    succeeded(shop.step(paid, "confirmation", "{\"payment\":\"20261219000012345678\"}"));
    Instant opened = Instant.parse(String.valueOf(shop.getAsShop(paid).json("openedAt")));

    List<Row> rows = sheet(shop.path("/orders.xlsx"));
    Row first = rows.get(1);

    assertThat(rows).hasSize(3);
    assertThat(rows.getFirst().getCellText(15)).isEqualTo("opened (Asia/Tokyo)");
    assertThat(first.getCellAsString(3)).contains("Stalls-A-1");
    assertThat(first.getCellAsNumber(9)).contains(new BigDecimal("65.00"));
    assertThat(first.getCellAsDate(15))
        .contains(
            LocalDateTime.ofInstant(
                opened.truncatedTo(ChronoUnit.SECONDS), ZoneId.of("Asia/Tokyo")));
    assertThat(first.getCellAsString(18)).contains("20261219000012345678");
  }

  @Test
  void shouldExportTheReportToSpreadsheets() throws Exception {
    TestShop shop = TestShop.open(server, "report-sheet");

    List<Row> rows = sheet(shop.path("/report.xlsx"));

    assertThat(rows.getFirst().getCellText(8)).isEqualTo("not for sale");
    assertThat(rows)
        .anySatisfy(row -> {
          assertThat(row.getCellText(1)).isEqualTo("Stalls");
          assertThat(row.getCellAsNumber(2)).contains(BigDecimal.valueOf(17));
        });
  }

  private static List<Row> sheet(String path) throws IOException, InterruptedException {
    try (ReadableWorkbook book = new ReadableWorkbook(server.download(path))) {
      return book.getFirstSheet().read();
    }
  }

  @Test
  void shouldShowOrdersInBulkToTheShopOnly() {
    TestShop shop = TestShop.open(server, "secret");
    for (String path :
        List.of(
            shop.path("/orders"),
            shop.path("/orders.csv"),
            shop.path("/orders.xlsx"),
            "/v1/refunds-due")) {
      Response rejected = server.send("GET", path, server.publicKey(), null, Map.of());
      assertThat(rejected.code()).as(path).isEqualTo("SECRET_KEY_NEEDED");
    }
  }

  private static void references(Response page, List<String> into) {
    for (Object item : page.list("items")) {
      into.add(String.valueOf(((Map<?, ?>) item).get("order")));
    }
  }
}
