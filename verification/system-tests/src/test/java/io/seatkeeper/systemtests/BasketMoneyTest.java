package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a buyer reads before paying is what the order then costs, to the last digit: random baskets
 * at random prices. A failure names its seed; {@code -Dseatkeeper.seed} runs it again.
 */
@Tag("slow")
class BasketMoneyTest {
  private static final int BASKETS = 10;

  /** An amount at the end of what the page says: "Child €1,240.50", "3 × ¥80". */
  private static final Pattern AMOUNT = Pattern.compile("(?:(\\d+) × )?\\D*([\\d,]+(?:\\.\\d+)?)$");

  /** Has the page's own code show a basket as one that is held; the answer is what can be read. */
  private static final String SHOW =
      """
      async (json) => {
        const basket = JSON.parse(json);
        const [{ render }, { Basket }, { renderHeld }, { renderNext }] = await Promise.all(
          ['lit', '/page/basket.js', '/page/page-held.js', '/page/page-next.js'].map((name) => import(name)));
        const { shop: real, chart } = document.querySelector('seat-page');
        const held = new Map(basket.map(({ label, types }) => [chart.indexOf(label), types.length]));
        const own = Object.assign(new Basket(), { chart, prices: real.prices, held });
        const shopIn = (state) => Object.create(real, {
          basket: { value: own }, held: { value: held }, selected: { value: held }, state: { value: state },
        });
        for (const { label, types } of basket) {
          types.forEach((type, at) => type && own.setType(chart.indexOf(label), at, type));
        }
        const read = (template, selector) => {
          const place = document.createElement('div');
          render(template, place);
          return [...place.querySelectorAll(selector)]
            .map((found) => (found.selectedOptions?.[0] ?? found).textContent.trim());
        };
        const page = { shop: shopIn('holding'), known: true };
        return JSON.stringify({
          items: own.items(),
          tickets: read(renderHeld(page), '.mine select, .mine em'),
          sums: read(renderHeld(page), '.sum dd'),
          totals: ['choosing', 'holding'].flatMap((state) => read(renderNext({ ...page, shop: shopIn(state) }), 'b')),
        });
      }
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;

  private final long seed = TestSeed.first();
  private final Random random = new Random(seed);

  @ParameterizedTest
  @CsvSource({"JPY,0", "EUR,2", "KWD,3"})
  void shouldShowTheOrderTotalBeforePayment(String currency, int digits) {
    String event = "basket-" + currency.toLowerCase(Locale.ROOT);
    server.putOnSale(event, "A small show", SmallHall.drawing(), "'purchaseLimit':20");
    JsonObject prices = prices(currency, digits);
    server.put("/v1/events/" + event + "/prices", prices.encode());
    try (PageVisitor buyer = new PageVisitor(browser, Look.DARK).open(server.url("/e/" + event))) {
      buyer.page().waitForFunction("() => document.querySelector('seat-page').shop.prices");
      List<String> seats = new ArrayList<>(SmallHall.seats());
      Collections.shuffle(seats, random);
      for (int each = 0; each < BASKETS; each++) {
        JsonArray basket = basket(prices, seats);
        JsonObject shown =
            new JsonObject(String.valueOf(buyer.page().evaluate(SHOW, basket.encode())));
        assertShown(shown, order(event, basket, shown.getJsonArray("items")), digits);
      }
      buyer.assertContent();
    } catch (AssertionError e) {
      throw new AssertionError("seed " + seed + " breaks it, at " + prices.encode(), e);
    }
  }

  /** Prices of which some are nothing, some are round, and some ticket types are not offered. */
  private JsonObject prices(String currency, int digits) {
    JsonArray prices = new JsonArray();
    for (String category : List.of("stalls", "floor")) {
      List<String> types = new ArrayList<>(List.of("adult", "child", "member"));
      Collections.shuffle(types, random);
      for (String type : types.subList(0, 1 + random.nextInt(types.size()))) {
        long amount =
            switch (random.nextInt(4)) {
              case 0 -> 0;
              case 1 -> (1 + random.nextInt(300)) * (long) Math.pow(10, digits);
              default -> 1 + random.nextInt(2_000_000);
            };
        prices.add(JsonObject.of("category", category, "ticketType", type, "amount", amount));
      }
    }
    return JsonObject.of("currency", currency)
        .put("feePerTicket", random.nextBoolean() ? 0 : random.nextInt(500))
        .put("feePerOrder", random.nextBoolean() ? 0 : random.nextInt(500))
        .put(
            "ticketTypes",
            JsonArray.of(
                JsonObject.of("key", "adult", "name", "Adult"),
                JsonObject.of("key", "child", "name", "Child"),
                JsonObject.of("key", "member", "name", "Member")))
        .put("prices", prices);
  }

  /** Some seats and places with a ticket type for each; an empty one is left as the page has it. */
  private JsonArray basket(JsonObject prices, List<String> seats) {
    JsonArray basket = new JsonArray();
    for (int seat = random.nextInt(4); seat > 0; seat--) {
      basket.add(place(prices, seats.removeLast(), "stalls", 1));
    }
    if (basket.isEmpty() || random.nextBoolean()) {
      basket.add(place(prices, SmallHall.FLOOR, "floor", 1 + random.nextInt(5)));
    }
    return basket;
  }

  private JsonObject place(JsonObject prices, String label, String category, int people) {
    List<String> offered =
        objects(prices.getJsonArray("prices"))
            .filter(price -> price.getString("category").equals(category))
            .map(price -> price.getString("ticketType"))
            .toList();
    JsonArray types = new JsonArray();
    for (int each = 0; each < people; each++) {
      types.add(random.nextInt(3) == 0 ? "" : offered.get(random.nextInt(offered.size())));
    }
    return JsonObject.of("label", label, "types", types);
  }

  /** Holds a basket, and orders it in the page's words. */
  private static JsonObject order(String event, JsonArray basket, JsonArray items) {
    String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
    JsonArray places = new JsonArray();
    objects(basket)
        .map(place ->
            JsonObject.of(
                "label", place.getString("label"), "quantity", place.getJsonArray("types").size()))
        .forEach(places::add);
    String path = "/v1/events/" + event;
    server.post(path + "/holds", JsonObject.of("holdToken", token, "objects", places).encode());
    return new JsonObject(
        server.post(path + "/orders", JsonObject.of("holdToken", token, "items", items).encode()));
  }

  private static void assertShown(JsonObject shown, JsonObject order, int digits) {
    List<Long> tickets =
        objects(order.getJsonArray("lines"))
            .flatMap(line ->
                Collections.nCopies(line.getInteger("quantity"), displayedPrice(line, order))
                    .stream())
            .toList();
    long total = order.getLong("total");
    long sum = tickets.stream().mapToLong(Long::longValue).sum();

    assertThat(amounts(shown, "tickets", digits))
        .as("tickets in %s of %s", shown, order)
        .containsExactlyInAnyOrderElementsOf(tickets);
    assertThat(amounts(shown, "sums", digits))
        .as("fees in %s of %s", shown, order)
        .isEqualTo(total == sum ? List.of() : List.of(total - sum));
    assertThat(amounts(shown, "totals", digits))
        .as("totals in %s of %s", shown, order)
        .containsExactly(total, total);
  }

  /** What an order of one such ticket would cost. */
  private static long displayedPrice(JsonObject line, JsonObject order) {
    long price = line.getLong("price");
    return price == 0 ? 0 : price + line.getLong("fee") + order.getLong("orderFee");
  }

  /** Amounts that the page shows, in minor units; "3 × €5" are three. */
  private static List<Long> amounts(JsonObject shown, String name, int digits) {
    List<Long> amounts = new ArrayList<>();
    for (Object text : shown.getJsonArray(name)) {
      Matcher matcher = AMOUNT.matcher(String.valueOf(text));
      assertThat(matcher.find()).as("an amount in %s", text).isTrue();
      String sign = String.valueOf(text).startsWith("-") ? "-" : "";
      BigDecimal amount = new BigDecimal(sign + matcher.group(2).replace(",", ""));
      int times = matcher.group(1) == null ? 1 : Integer.parseInt(matcher.group(1));
      amounts.addAll(Collections.nCopies(times, amount.movePointRight(digits).longValueExact()));
    }
    return amounts;
  }

  private static Stream<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast);
  }
}
