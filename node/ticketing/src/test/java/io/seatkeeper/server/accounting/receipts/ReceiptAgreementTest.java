package io.seatkeeper.server.accounting.receipts;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Receipts of orders that are changed at random: none changes once it was given, all of an order
 * come to its price, and the bookkeeper's list to the figures of the event. A failure names its
 * seed; {@code -Dseatkeeper.seed} runs it again.
 */
class ReceiptAgreementTest {
  private static final int TOTAL = 8;
  private static final int NET = 6;

  @Started private static TestServer server;

  private final long seed = TestSeed.first();
  private final Random random = new Random(seed);
  private final List<String> free = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldAddUpToTheOrderTotals(boolean included) {
    TestShop shop = TestShop.open(server, included ? "included" : "on-top");
    String taxes =
        """
        {"included":%b,"tickets":{"percent":"7"},"fees":{"percent":"19"},
         "ticketTypes":[{"ticketType":"child","percent":"5.5"}]}
        """
            .formatted(included);
    succeeded(server.put(shop.path("/taxes"), taxes));
    for (String row : List.of("A", "B")) {
      for (int seat = 1; seat <= 8; seat++) {
        free.add("Stalls-" + row + "-" + seat);
      }
    }
    int changes = 0;
    for (int orders = 0; orders < 5 && free.size() > 1; orders++) {
      Opened order = shop.buy(take(), take());
      List<Object> given = List.of();
      for (int steps = 2 + random.nextInt(4); steps > 0; steps--) {
        if (String.valueOf(shop.getAsShop(order).json("state")).equals("captured")) {
          changes += change(shop, order).status() < 300 ? 1 : 0;
        }
        Response receipts = receipts(shop, order);
        assertThat(receipts.list("receipts").subList(0, given.size()))
            .as("seed %d", seed)
            .isEqualTo(given);
        given = receipts.list("receipts");
        assertThat(total(given)).as("seed %d", seed).isEqualTo(worth(shop.getAsShop(order)));
      }
    }
    assertThat(changes).isPositive();
    assertListAgrees(shop);
  }

  private String take() {
    return free.remove(random.nextInt(free.size()));
  }

  /** Any change that the box office can make; what is rejected does no harm. */
  private Response change(TestShop shop, Opened order) {
    List<Object> seats = TestShop.labels(shop.getAsShop(order));
    String seat = String.valueOf(seats.get(random.nextInt(seats.size())));
    String other = free.isEmpty() ? seat : free.get(random.nextInt(free.size()));
    return switch (random.nextInt(6)) {
      case 0 -> shop.step(order, "cancellation", "{}");
      case 1 -> shop.step(order, "corrections", "{\"allowance\":" + (1 + random.nextInt(99)) + "}");
      case 2 -> {
        free.remove(other);
        yield shop.step(
            order,
            "corrections",
            "{\"taken\":[{\"label\":\"%s\",\"ticketType\":\"adult\"}]}".formatted(other));
      }
      case 3 -> {
        free.remove(other);
        yield shop.step(
            order,
            "corrections",
            "{\"returned\":[{\"label\":\"%s\"}],\"taken\":[{\"label\":\"%s\",\"price\":%d}],\"kept\":%d}"
                .formatted(seat, other, random.nextInt(9000), random.nextInt(3000)));
      }
      case 4 -> {
        free.remove("Floor");
        yield shop.step(order, "corrections", "{\"taken\":[{\"label\":\"Floor\",\"quantity\":2}]}");
      }
      default ->
          shop.step(
              order,
              "corrections",
              "{\"returned\":[{\"label\":\"%s\"}],\"kept\":%d}"
                  .formatted(seat, random.nextInt(1000)));
    };
  }

  private static Response receipts(TestShop shop, Opened order) {
    return succeeded(server.get(shop.path("/orders/" + order.order() + "/receipt")));
  }

  private static long total(List<Object> receipts) {
    long total = 0;
    for (Object receipt : receipts) {
      total +=
          receipt instanceof Map<?, ?> one && one.get("total") instanceof Number sum
              ? sum.longValue()
              : 0;
    }
    return total;
  }

  /** What an order costs, or what is kept of one that has ended. */
  private static long worth(Response order) {
    if (order.json("state").equals("captured")) {
      return order.number("total");
    }
    return order.json().get("corrected") instanceof Map<?, ?> corrected
            && corrected.get("kept") instanceof Number kept
        ? kept.longValue()
        : 0;
  }

  private void assertListAgrees(TestShop shop) {
    long total = 0;
    long byRate = 0;
    for (String line : server.get(shop.path("/receipts.csv")).body().lines().skip(1).toList()) {
      String[] cells = line.split(",", -1);
      total += cents(cells[TOTAL]);
      for (int column = TOTAL + 1; column < cells.length - 1; column++) {
        byRate += cents(cells[column]);
      }
      assertThat(cents(cells[NET]) + cents(cells[NET + 1])).isEqualTo(cents(cells[TOTAL]));
    }
    Map<?, ?> money = (Map<?, ?>) server.get(shop.path("/figures")).json("money");
    assertThat(total)
        .as("seed %d", seed)
        .isEqualTo(amount(money, "captured") + amount(money, "kept") + amount(money, "owed"));
    assertThat(byRate).as("seed %d", seed).isEqualTo(total);
  }

  private static long amount(Map<?, ?> money, String name) {
    return money.get(name) instanceof Number amount ? amount.longValue() : 0;
  }

  private static long cents(String amount) {
    return new BigDecimal(amount).movePointRight(2).longValueExact();
  }
}
