package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to an order while its iDEAL payment is undecided. */
@Tag("integration")
class LatePaymentTest {
  private static final String SEAT = "Stalls-A-1";
  private static final ScriptedBank BANK = new ScriptedBank();

  @TempDir private static Path directory;
  @AutoClose private static TestMailServer post;
  @AutoClose private static TestServer server;
  private static int events;

  private ScriptedBank bank = BANK;
  private TestShop shop;
  private Opened order;
  private OrderName name;
  private String address;

  @BeforeAll
  static void start() {
    post = TestMailServer.open();
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory).withMail(post.settings("https://t.example")),
            BANK.settings());
    server.awaitPersonalData();
  }

  @BeforeEach
  void openOrder() {
    openOrder(server);
  }

  private void openOrder(TestServer node) {
    shop = TestShop.open(node, "show" + ++events);
    order = shop.order(SEAT);
    name = new OrderName(shop.event(), order.order());
    address = shop.event() + "@example.org";
    saveBuyer(order);
  }

  private void saveBuyer(Opened of) {
    String path = shop.path("/orders/" + of.order() + "/buyer");
    succeeded(shop.server().put(path, JsonObject.of("mail", address).encode()));
  }

  private String path(String rest) {
    return shop.path("/orders/" + order.order() + rest);
  }

  private void pay(String token) {
    succeeded(
        shop.step(
            order, "payment", JsonObject.of("card", JsonObject.of("number", token)).encode()));
  }

  private void expireDuringPayment() {
    pay(ScriptedBank.SLOW);
    shop.server()
        .advanceUntil(
            "it expires", Duration.ofMinutes(5), () -> shop.state(order).equals("expired"));
  }

  private String stateAfterArrival() {
    bank.arrive(name);
    shop.server()
        .advanceUntil(
            "the payment is recorded",
            Duration.ofSeconds(2),
            () -> Set.of("captured", "refund-due").contains(shop.state(order)));
    return shop.state(order);
  }

  @Test
  void shouldRefundMoneyForAnOrderThatWasPaidAnotherWay() {
    pay(ScriptedBank.SLOW);
    int before = BANK.lookupCount(name);
    succeeded(shop.step(order, "payments", "{\"payment\":\"cash-1\"}"));
    Until.holds("the node has tried to cancel it", () -> BANK.lookupCount(name) >= before + 2);

    BANK.arriveSilently(name);

    server.advanceUntil(
        "it is refunded", Duration.ofSeconds(10), () -> !BANK.refundAmounts(name).isEmpty());
    assertThat(shop.state(order)).isEqualTo("captured");
  }

  @Test
  void shouldRefundABuyerWhoseDetailsHaveExpired() {
    expireDuringPayment();
    server.advanceUntil(
        "the buyer is erased",
        Duration.ofHours(25),
        () -> {
          // Records expire when the log applies an entry.
          succeeded(server.put("/v1/people/rule", "{\"days\":30}"));
          return "".equals(server.get(path("/buyer")).json("mail"));
        });

    assertThat(stateAfterArrival()).isEqualTo("refund-due");
  }

  @Test
  void shouldDecideALateBookingWithoutTheReadModel(@TempDir Path other) throws IOException {
    TestServer stopped = TestServer.startAdjustable(other);
    stopped.close();
    DurableFiles.deleteTree(stopped.readModel());
    Files.writeString(stopped.readModel(), "in the way");
    bank = new ScriptedBank();
    try (TestServer node = stopped.restarted(bank.settings())) {
      openOrder(node);
      expireDuringPayment();
      assertThat(stateAfterArrival()).isEqualTo("captured");

      openOrder(node);
      expireDuringPayment();
      saveBuyer(shop.order("Stalls-A-2"));
      assertThat(stateAfterArrival()).as("after another order").isEqualTo("refund-due");
    }
  }

  @Test
  void shouldNotBookWithoutTheAddressThatTheLimitNeeds() {
    succeeded(server.patch(shop.path(""), "{\"settings\":{\"purchaseLimit\":1}}"));
    succeeded(server.put(shop.path("/checkout"), "{\"limitByMail\":true}"));
    expireDuringPayment();
    succeeded(server.delete(path("/buyer")));

    assertThat(stateAfterArrival()).isEqualTo("refund-due");
  }

  @Test
  void shouldNotBookAnEventThatHasEndedSinceTheOrder() {
    succeeded(server.put(shop.path("/checkout"), "{\"closesAfterEvent\":true}"));
    Instant start =
        server.time().instant().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.MINUTES);
    succeeded(
        server.put(
            shop.path("/show"),
            JsonObject.of(
                    "startsAt",
                    start.toString(),
                    "endsAt",
                    start.plus(Duration.ofHours(1)).toString(),
                    "timeZone",
                    "UTC")
                .encode()));
    expireDuringPayment();
    server.advance(Duration.ofHours(3));

    assertThat(stateAfterArrival()).isEqualTo("refund-due");
  }

  @Test
  void shouldReportThatTheEventWasCancelledDuringThePayment() {
    pay(ScriptedBank.SLOW);
    succeeded(server.put(shop.path("/calling-off"), "{}"));
    Until.holds("it is cancelled", () -> shop.state(order).equals("cancelled"));

    BANK.arrive(name);

    TestMailServer.Received mail = post.awaitEmail(address, 1);
    assertThat(mail.subject()).startsWith("Event cancelled");
    assertThat(mail.text("text/plain"))
        .containsIgnoringWhitespaces("This event has been cancelled", "67.50", "iDEAL");
  }

  @Test
  void shouldRefundMoneyForADeletedEvent() {
    expireDuringPayment();
    shop.delete();

    BANK.arrive(name);

    assertThat(post.awaitEmail(address, 1).subject()).startsWith("Your payment arrived too late");
    Until.holds("it is refunded", () -> !BANK.refundAmounts(name).isEmpty());
  }

  @Test
  void shouldNotCallTheProviderForEachCancellationOfAnEndedOrder() {
    expireDuringPayment();
    int before = BANK.lookupCount(name);

    for (int sent = 0; sent < 30; sent++) {
      succeeded(shop.buyerStep(order, "payment/cancellation"));
    }

    assertThat(BANK.lookupCount(name) - before).isLessThan(30);
  }
}
