package io.seatkeeper.server.accounting.settlements;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What bookkeepers get agrees with receipts and tills, whatever became of the orders. A failure of
 * the random season names its seed; {@code -Dseatkeeper.seed} runs it again.
 */
@Tag("integration")
class SettlementTest {
  private static final String ALWAYS = "?from=2000-01-01&until=2999-12-31";

  @Started private TestServer server;
  private TestShop friday;
  private TestShop saturday;
  private String till;

  @BeforeEach
  void open() {
    friday = taxed("run.friday");
    saturday = taxed("run.saturday");
    till =
        String.valueOf(
            succeeded(
                    server.post(
                        "/v1/tills", "{\"name\":\"Foyer\",\"currency\":\"EUR\",\"change\":0}"))
                .json("till"));
  }

  private TestShop taxed(String event) {
    TestShop shop = TestShop.open(server, event);
    String taxes =
        "{\"included\":true,\"tickets\":{\"percent\":\"7\"},\"fees\":{\"percent\":\"19\"}}";
    succeeded(server.put(shop.path("/taxes"), taxes));
    return shop;
  }

  private TestShop.Opened atCounter(String way, String... seats) {
    String token = friday.holdToken(seats);
    String wish = "{\"holdToken\":\"" + token + "\",\"withoutFees\":true}";
    TestShop.Opened order =
        TestShop.opened(token, succeeded(server.post(friday.path("/orders"), wish)));
    atTill("payments", order, way);
    return order;
  }

  private void atTill(String what, TestShop.Opened order, String way) {
    succeeded(requestAtTill(what, order, way));
  }

  private TestServer.Response requestAtTill(String what, TestShop.Opened order, String way) {
    String body =
        "{\"event\":\"%s\",\"order\":\"%s\",\"way\":\"%s\"}"
            .formatted(friday.event(), order.order(), way);
    return server.post("/v1/tills/" + till + "/" + what, body);
  }

  private void change(TestShop.Opened order, String correction) {
    succeeded(friday.step(order, "corrections", correction.replace('\'', '"')));
  }

  private JsonObject sheet(String path) {
    return new JsonObject(succeeded(server.get(path)).body())
        .getJsonArray("sheets")
        .getJsonObject(0);
  }

  private static List<JsonObject> all(JsonObject sheet, String list) {
    return sheet.getJsonArray(list).stream().map(JsonObject.class::cast).toList();
  }

  private static List<String> rows(JsonObject sheet) {
    return all(sheet, "rows").stream()
        .map(row ->
            Stream.concat(
                    Stream.of("kind", "paidBy", "price").map(row::getValue),
                    row.getJsonObject("sums").stream().map(Map.Entry::getValue))
                .map(String::valueOf)
                .collect(Collectors.joining(" ")))
        .toList();
  }

  private static long money(JsonObject sheet, String way, String direction) {
    return all(sheet, "money").stream()
        .filter(each -> each.getString("way").equals(way))
        .mapToLong(each -> each.getLong(direction))
        .sum();
  }

  @Test
  void shouldKeepCashAndOnlineMoneyApart() {
    friday.buy("Stalls-A-1", "Stalls-A-2");
    TestShop.Opened three = atCounter("cash", "Stalls-A-3", "Stalls-A-4", "Stalls-A-5");
    change(three, "{'returned':[{'label':'Stalls-A-5'}]}");
    atTill("refunds", three, "cash");

    JsonObject sheet = sheet(friday.path("/settlement"));

    // Sold, given back, prices, fees, refunds, total, tax: 7 % of prices, 19 % of fees.
    assertThat(rows(sheet))
        .containsExactly(
            "ticket cash 6500 3 1 19500 0 6500 13000 850",
            "ticket card 6500 2 0 13000 300 0 13300 898",
            "order-fee card 0 0 0 0 100 0 100 16");
    assertThat(
            List.of(
                money(sheet, "cash", "taken"),
                money(sheet, "cash", "returned"),
                money(sheet, "card", "taken")))
        .containsExactly(19_500L, 6500L, 13_400L);
  }

  @Test
  void shouldCountATicketForTheEveningThatItWasMovedTo() {
    change(
        friday.buy("Stalls-A-1"),
        "{'returned':[{'label':'Stalls-A-1'}],'taken':[{'label':'Stalls-A-1','event':'run.saturday'}]}");

    JsonObject first = sheet(friday.path("/settlement"));
    JsonObject second = sheet(saturday.path("/settlement"));

    assertThat(all(first, "evenings").getFirst().getLong("tickets")).isZero();
    assertThat(all(second, "evenings").getFirst().getLong("tickets")).isEqualTo(1);
    assertThat(second.getLong("otherDates"))
        .isEqualTo(6650)
        .isEqualTo(-first.getLong("otherDates"));
  }

  @Test
  void shouldReportOutstandingRefunds() {
    succeeded(friday.step(friday.buy("Stalls-A-1"), "cancellation", "{}"));

    JsonObject sheet = sheet(friday.path("/settlement"));

    assertThat(sheet.getJsonObject("sums").getLong("total")).isZero();
    assertThat(sheet.getLong("toReturn")).isEqualTo(6750);
  }

  @Test
  void shouldNotSetADuplicatePaymentAgainstWhatIsOwed() {
    TestShop.Opened order = friday.order("Stalls-A-1");
    succeeded(friday.step(order, "payments", "{\"payment\":\"first\"}"));
    succeeded(friday.step(order, "payments", "{\"payment\":\"second\"}"));
    change(order, "{'taken':[{'label':'Stalls-A-2'}]}");

    JsonObject sheet = sheet(friday.path("/settlement"));

    assertThat(sheet.getLong("toPay")).isEqualTo(6650);
    assertThat(sheet.getLong("toReturn")).isEqualTo(6750);
  }

  @Test
  void shouldExcludeOtherDays() {
    friday.buy("Stalls-A-1");

    assertThat(server.get("/v1/settlement?from=2000-01-01&until=2000-12-31").list("sheets"))
        .isEmpty();
  }

  @Test
  void shouldRejectAnInvalidDate() {
    Response rejected = server.get("/v1/settlement?from=2027-02-30&until=2027-03-01");

    assertThat(rejected.code()).isEqualTo("QUERY_INVALID");
    assertThat(rejected.body()).contains("from");
  }

  @Test
  void shouldLeaveFeesOutForTheOrganiserOnly() {
    String wish = "{\"holdToken\":\"" + friday.holdToken("Stalls-A-1") + "\",\"withoutFees\":true}";

    assertThat(server.post(friday.path("/orders"), wish, server.publicKey()).code())
        .isEqualTo("SECRET_KEY_NEEDED");
  }

  @Test
  void shouldTakeADifferenceAtTheTillOnce() {
    TestShop.Opened order = atCounter("cash", "Stalls-A-1");
    change(order, "{'taken':[{'label':'Stalls-A-2','price':1000}]}");

    atTill("payments", order, "cash");

    assertThat(requestAtTill("payments", order, "cash").code())
        .isEqualTo("ORDER_STEP_NOT_POSSIBLE");
    assertThat(tillSums().getLong("cash")).isEqualTo(7500);
  }

  private JsonObject tillSums() {
    return new JsonObject(server.get("/v1/tills").body())
        .getJsonArray("items")
        .getJsonObject(0)
        .getJsonObject("sums");
  }

  @Test
  void shouldHaveTheSameTotalInTheWorkbook() throws IOException, InterruptedException {
    friday.buy("Stalls-A-1");

    try (ReadableWorkbook book =
        new ReadableWorkbook(server.download("/v1/settlement.xlsx" + ALWAYS + "&lang=de"))) {
      List<Row> rows = book.getFirstSheet().read();
      assertThat(rows.getFirst().getCellText(0)).isEqualTo("Abrechnung");
      Row total =
          rows.stream().filter(row -> row.getCellText(0).equals("Summe")).findFirst().orElseThrow();
      assertThat(new BigDecimal(total.getCellText(9))).isEqualByComparingTo("67.50");
    }
  }

  @RepeatedTest(4)
  void shouldAgreeWithReceiptsAndTillsToTheCent(RepetitionInfo repetition) {
    long seed = TestSeed.of(repetition);
    Random random = new Random(seed);
    for (int seat = 1; seat < 16; seat += 2) {
      sellAndChange(random, "Stalls-" + (seat < 8 ? "A-" : "B-"), seat % 8);
    }

    JsonObject days = sheet("/v1/settlement" + ALWAYS);
    JsonObject sums = days.getJsonObject("sums");
    JsonObject counted = tillSums();

    assertThat(List.of(sums.getLong("tax"), sums.getLong("total")))
        .as("seed %d", seed)
        .containsExactly(receipts(7), receipts(8));
    assertThat(all(days, "taxes").stream().map(rate -> rate.getLong("tax")).filter(tax -> tax != 0))
        .as("seed %d", seed)
        .isEqualTo(Stream.of(receipts(10), receipts(12)).filter(tax -> tax != 0).toList());
    assertThat(
            List.of(
                money(days, "cash", "taken"),
                money(days, "cash", "returned"),
                money(days, "terminal", "taken"),
                money(days, "terminal", "returned")))
        .as("seed %d", seed)
        .isEqualTo(
            Stream.of("cash", "cashReturned", "terminal", "terminalReturned")
                .map(counted::getLong)
                .toList());
    assertThat(days.getLong("otherDates")).as("seed %d", seed).isZero();
    assertThat(days.getLong("toReturn")).as("seed %d", seed).isEqualTo(due());
  }

  private void sellAndChange(Random random, String row, int seat) {
    String way = random.nextBoolean() ? "cash" : "terminal";
    String first = row + seat;
    TestShop.Opened order =
        random.nextBoolean()
            ? friday.buy(first, row + (seat + 1))
            : atCounter(way, first, row + (seat + 1));
    String back = "{'returned':[{'label':'" + first + "'}],";
    switch (random.nextInt(4)) {
      case 0 -> change(order, back + "'kept':" + random.nextInt(900) + "}");
      case 1 -> change(order, "{'allowance':" + (1 + random.nextInt(2000)) + "}");
      case 2 ->
          change(
              order,
              back
                  + "'taken':[{'label':'"
                  + first
                  + "','event':'run.saturday','price':"
                  + random.nextInt(12_000)
                  + "}]}");
      default -> {}
    }
    settle(random, order, way);
    if (random.nextInt(4) == 0) {
      succeeded(friday.step(order, "cancellation", "{}"));
      settle(random, order, way);
    }
  }

  private void settle(Random random, TestShop.Opened order, String way) {
    JsonObject now = new JsonObject(friday.getAsShop(order).body());
    if (now.getJsonObject("corrected", new JsonObject()).getLong("owed", 0L) > 0) {
      atTill("payments", order, way);
    } else if (now.getLong("refundDue") > 0 && random.nextInt(4) > 0) {
      atTill("refunds", order, random.nextBoolean() ? "cash" : "terminal");
    }
  }

  /** The sum of a column of all receipts, in minor units. */
  private long receipts(int column) {
    return server
        .get("/v1/receipts.csv")
        .body()
        .lines()
        .skip(1)
        .mapToLong(
            row -> new BigDecimal(row.split(",", -1)[column]).movePointRight(2).longValueExact())
        .sum();
  }

  private long due() {
    return all(new JsonObject(server.get("/v1/refunds-due").body()), "items").stream()
        .mapToLong(order -> order.getLong("refundDue"))
        .sum();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pacific/Kiritimati", "Pacific/Pago_Pago"})
  void shouldCountASaleOnTheDateOfItsReceipt(String zone) {
    // At any time, one of these two zones has another date than UTC.
    TestShop shop = TestShop.open(server, "far" + zone.length());
    succeeded(
        server.put(
            shop.path("/show"),
            JsonObject.of("startsAt", "2099-03-05T19:30:00Z", "timeZone", zone).encode()));
    String receipt = shop.path("/orders/" + shop.buy("Stalls-A-1").order() + "/receipt");
    String date =
        new JsonObject(server.get(receipt).body())
            .getJsonArray("receipts")
            .getJsonObject(0)
            .getString("date");

    assertThat(server.get("/v1/settlement?from=%1$s&until=%1$s".formatted(date)).body())
        .contains(shop.event());
    assertThat(server.get(shop.path("/daily-sales")).body()).contains(date);
  }
}
