package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whoever asks for an event's money is told the same: in orders, tables, figures and refunds due,
 * after random sales, second payments, cancellations and refunds. A failure names its seed; {@code
 * -Dseatkeeper.seed} runs it again.
 */
class MoneyAgreementTest {
  private static final int SEATS = 16;
  private static final int ORDER_TOTAL = 13;
  private static final int REFUND_DUE = 20;
  private static final int REFUNDED = 21;

  @Started private static TestServer server;

  private final long seed = TestSeed.first();
  private final Random random = new Random(seed);

  /** What an event's money must be, in minor units, kept by hand. */
  private static final class Expected {
    private long open;
    private long authorised;
    private long captured;
    private long refundDue;
    private long refunded;
  }

  /** An event's prices: adults and children in two categories, where a child may get in free. */
  private record Tariff(String currency, long adult, long child, long ticketFee, long orderFee) {
    String json() {
      return """
      {"currency":"%s","feePerTicket":%d,"feePerOrder":%d,
       "ticketTypes":[{"key":"adult","name":"Adult"},{"key":"child","name":"Child"}],
       "prices":[{"category":"1","ticketType":"adult","amount":%d},
        {"category":"1","ticketType":"child","amount":%d},
        {"category":"2","ticketType":"adult","amount":%d},
        {"category":"2","ticketType":"child","amount":%d}]}
      """
          .formatted(currency, ticketFee, orderFee, adult, child, adult, child);
    }

    long total(List<String> types) {
      long total = 0;
      boolean paid = false;
      for (String type : types) {
        long price = type.equals("adult") ? adult : child;
        total += price == 0 ? 0 : price + ticketFee;
        paid |= price > 0;
      }
      return total + (paid ? orderFee : 0);
    }
  }

  @ParameterizedTest
  @CsvSource({"JPY,0", "EUR,2", "KWD,3"})
  void shouldReportTheSameAmountsEverywhere(String currency, int digits) throws Exception {
    String event = "money-" + currency.toLowerCase(Locale.ROOT);
    TestShop shop = TestShop.open(server, event);
    Tariff tariff =
        new Tariff(
            currency,
            1 + random.nextInt(9_999),
            random.nextBoolean() ? 0 : 1 + random.nextInt(999),
            random.nextInt(300),
            random.nextInt(300));
    succeeded(server.put(shop.path("/prices"), tariff.json()));
    Expected expected = new Expected();
    try {
      for (int seat = 0; seat + 2 <= SEATS; seat += 2) {
        sell(shop, tariff, seat, expected);
      }

      assertMoney(shop, expected, digits);
    } catch (AssertionError e) {
      throw new AssertionError("seed " + seed + " breaks it", e);
    }
  }

  /** Sells two seats, and has something become of the order. */
  private void sell(TestShop shop, Tariff tariff, int seat, Expected expected) {
    List<String> types = new ArrayList<>();
    List<String> items = new ArrayList<>();
    List<String> labels = new ArrayList<>();
    for (int seatIndex = seat; seatIndex < seat + 2; seatIndex++) {
      String label = "Stalls-%s-%d".formatted(seatIndex < 8 ? "A" : "B", seatIndex % 8 + 1);
      types.add(random.nextBoolean() ? "adult" : "child");
      labels.add(label);
      items.add("{\"label\":\"%s\",\"ticketType\":\"%s\"}".formatted(label, types.getLast()));
    }
    String token = shop.holdToken(labels.toArray(String[]::new));
    String body = "{\"holdToken\":\"%s\",\"items\":%s}".formatted(token, items);
    TestShop.Opened order =
        TestShop.opened(
            token, succeeded(server.post(shop.path("/orders"), body, server.publicKey())));
    long total = tariff.total(types);
    assertThat(shop.getAsShop(order).number("total")).isEqualTo(total);
    int fate = random.nextInt(6);
    if (fate == 0) {
      expected.open += total;
      return;
    }
    String payment = total == 0 ? "" : "pay-" + seat;
    succeeded(shop.step(order, "confirmation", "{\"payment\":\"" + payment + "\"}"));
    if (total == 0) {
      return;
    }
    if (fate == 1) {
      expected.authorised += total;
      return;
    }
    succeeded(shop.step(order, "payments", "{\"payment\":\"" + payment + "\"}"));
    if (random.nextBoolean()) {
      succeeded(shop.step(order, "payments", "{\"payment\":\"second-" + seat + "\"}"));
      owe(shop, order, "second-" + seat, total, expected);
    }
    if (fate < 4) {
      expected.captured += total;
      return;
    }
    succeeded(shop.step(order, "cancellation", "{}"));
    owe(shop, order, payment, total, expected);
  }

  /** Returns nothing, a part, two parts, or all of a payment that is due. */
  private void owe(
      TestShop shop, TestShop.Opened order, String payment, long total, Expected expected) {
    long returned = 0;
    for (int part = random.nextInt(3); part > 0 && returned < total; part--) {
      long amount = random.nextBoolean() ? total - returned : 1 + random.nextLong(total - returned);
      String refund =
          "{\"refund\":\"back-%s-%d\",\"payment\":\"%s\",\"amount\":%d}"
              .formatted(payment, part, payment, amount);
      succeeded(shop.step(order, "refunds", refund));
      succeeded(shop.step(order, "refunds", refund));
      returned += amount;
    }
    expected.refundDue += total - returned;
    expected.refunded += returned;
  }

  @SuppressWarnings("unchecked")
  private static void assertMoney(TestShop shop, Expected expected, int digits) throws Exception {
    Map<String, Object> figures =
        (Map<String, Object>) server.get(shop.path("/figures")).json("money");
    assertThat(List.of("open", "authorised", "captured", "refundDue", "refunded"))
        .extracting(name -> amount(figures, name))
        .containsExactly(
            expected.open,
            expected.authorised,
            expected.captured,
            expected.refundDue,
            expected.refunded);

    Response orders = server.get(shop.path("/orders?limit=1000"));
    assertThat(sum(orders, shop, "refundDue")).isEqualTo(expected.refundDue);
    assertThat(sum(orders, shop, "refunded")).isEqualTo(expected.refunded);
    Response due = server.get("/v1/refunds-due?limit=1000");
    assertThat(sum(due, shop, "refundDue")).isEqualTo(expected.refundDue);

    List<String[]> rows =
        server
            .get(shop.path("/orders.csv"))
            .body()
            .lines()
            .skip(1)
            .map(MoneyAgreementTest::cells)
            .toList();
    List<Row> sheet = sheet(shop);
    for (int column : List.of(ORDER_TOTAL, REFUND_DUE, REFUNDED)) {
      BigDecimal inTable = sum(rows, row -> row[column]);
      assertThat(sum(sheet, row -> row.getCellText(column))).isEqualByComparingTo(inTable);
      long amount =
          switch (column) {
            case REFUND_DUE -> expected.refundDue;
            case REFUNDED -> expected.refunded;
            default -> sum(orders, shop, "total");
          };
      assertThat(inTable).isEqualByComparingTo(BigDecimal.valueOf(amount, digits));
    }
  }

  private static String[] cells(String row) {
    return row.split(",", -1);
  }

  private static <T> BigDecimal sum(List<T> rows, Function<T, String> cell) {
    return rows.stream()
        .map(cell)
        .filter(text -> !text.isEmpty())
        .map(BigDecimal::new)
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  @SuppressWarnings("unchecked")
  private static long sum(Response orders, TestShop shop, String field) {
    return orders.list("items").stream()
        .map(item -> (Map<String, Object>) item)
        .filter(order -> shop.event().equals(order.get("event")))
        .mapToLong(order -> amount(order, field))
        .sum();
  }

  private static long amount(Map<String, Object> from, String field) {
    return Long.parseLong(String.valueOf(from.get(field)));
  }

  private static List<Row> sheet(TestShop shop) throws IOException, InterruptedException {
    try (ReadableWorkbook book = new ReadableWorkbook(server.download(shop.path("/orders.xlsx")))) {
      return book.getFirstSheet().read().stream().skip(1).toList();
    }
  }
}
