package io.seatkeeper.server.payment.tills;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reservation of 67.50 with a deposit of 20.00 in cash, on the days that follow. */
class DepositOverTimeTest {
  @TempDir private static Path directory;
  @AutoClose private static TestMailServer post;
  @AutoClose private static TestServer server;
  private static int events;

  private TestShop shop;
  private Opened order;
  private String address;

  @BeforeAll
  static void start() {
    post = TestMailServer.open();
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory).withMail(post.settings("https://t.example")));
    server.awaitPersonalData();
  }

  @BeforeEach
  void payADeposit() {
    server.advance(Duration.ofDays(1));
    shop = TestShop.open(server, "deposit" + ++events);
    succeeded(server.put(shop.path("/payment-ways"), "{\"counter\":{\"days\":3}}"));
    order = shop.order("Stalls-A-1");
    address = shop.event() + "@example.org";
    succeeded(server.put(shop.path(order, "/buyer"), JsonObject.of("mail", address).encode()));
    succeeded(shop.step(order, "payment", "{\"way\":\"counter\"}"));
    String opening = JsonObject.of("name", "Till", "currency", "EUR", "change", 0).encode();
    Object till = succeeded(server.post("/v1/tills", opening)).json("till");
    JsonObject part =
        JsonObject.of("event", shop.event(), "order", order.order(), "way", "cash", "amount", 2000);
    succeeded(server.post("/v1/tills/" + till + "/payments", part.encode()));
  }

  private static LocalDate today() {
    return LocalDate.ofInstant(server.time().instant(), ZoneOffset.UTC);
  }

  private OrderView storedOrder() {
    return server
        .shard()
        .read(view ->
            view.events().stream()
                .map(event -> view.order(event.event(), order.order()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow());
  }

  /** The day's money by method, what moved on other days, and its total. */
  private static String settlementOf(LocalDate day) {
    String path = "/v1/settlement?timeZone=UTC&from=%1$s&until=%1$s".formatted(day);
    JsonObject sheet =
        new JsonObject(server.get(path).body()).getJsonArray("sheets").getJsonObject(0);
    List<String> money =
        sheet.getJsonArray("money").stream()
            .map(JsonObject.class::cast)
            .map(row ->
                row.getString("way") + " " + (row.getLong("taken") - row.getLong("returned")))
            .toList();
    return "%s %d %d"
        .formatted(
            money, sheet.getLong("otherDates"), sheet.getJsonObject("sums").getLong("total"));
  }

  @Test
  void shouldCountEachPartOnTheDayThatItWasPaid() {
    LocalDate first = today();
    server.advance(Duration.ofDays(1));

    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    assertThat(settlementOf(first)).isEqualTo("[cash 2000] -2000 0");
    assertThat(settlementOf(today())).isEqualTo("[card 4750] 2000 6750");
  }

  @Test
  void shouldCountARefundThatFailsLaterOnBothDays() {
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    succeeded(shop.step(order, "cancellation-with-refund", "{}"));
    LocalDate first = today();
    String before = settlementOf(first);
    server.advance(Duration.ofDays(1));

    OrderView refunded = storedOrder();
    String refund = refunded.refunds().getFirst().reference();
    var failure = new RecordRefundFailure(refunded.event(), order.order(), refund);
    server.shard().submit(Request.unkeyed(failure)).join();

    assertThat(List.of(before, settlementOf(first)))
        .allSatisfy(day -> assertThat(day).startsWith("[cash 2000, card 0]"));
    assertThat(settlementOf(today())).isEqualTo("[card 4750] -4750 0");
  }

  @Test
  void shouldTellTheBuyerNotToPayTheRestOnceTheReservationHasLapsed() {
    server.advanceUntil(
        "it lapses", Duration.ofDays(1), () -> !shop.state(order).equals("confirmed"));
    server.advanceUntil(
        "the buyer is told",
        Duration.ofSeconds(1),
        () ->
            post.emailsTo(address).stream()
                .anyMatch(mail -> mail.text("text/plain").contains("refund")));

    assertThat(post.emailsTo(address).getLast().text("text/plain").replaceAll("\\s+", " "))
        .contains("has ended before it was paid in full", "do not send payment", "20.00")
        .doesNotContain("no longer valid", "cancelled");
  }

  @Test
  void shouldBeRestoredAsAReservationWithADeadline() {
    succeeded(shop.pay(order, TestCard.SUCCEEDS));

    assertThat(OfflinePayment.of(OrderPayment.bookingReference(storedOrder()), order.order()))
        .extracting(OfflinePayment::method)
        .isEqualTo(OfflinePayment.Way.COUNTER);
  }
}
