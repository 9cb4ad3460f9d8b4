package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.payment.refundretries.RequestedRefunds;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Staff refund a paid order while its provider is down. */
class RefundRetryTest {
  private static final long PRICE = 6750;
  private static final ScriptedBank BANK = new ScriptedBank();

  @TempDir private static Path directory;
  @AutoClose private static TestServer server;
  private static int events;

  private TestShop shop;
  private Opened order;
  private OrderName name;

  @BeforeAll
  static void start() {
    server = TestServer.start(TestServer.adjustableConfig(directory), BANK.settings());
  }

  @BeforeEach
  void buyBeforeTheOutage() {
    shop = TestShop.open(server, "show" + ++events);
    order = buy("Stalls-A-1");
    name = nameOf(order);
    takeDown(name);
  }

  private Opened buy(String seat) {
    Opened bought = shop.order(seat);
    JsonObject card = JsonObject.of("number", ScriptedBank.QUICK);
    succeeded(shop.step(bought, "payment", JsonObject.of("card", card).encode()));
    return bought;
  }

  private OrderName nameOf(Opened bought) {
    return new OrderName(shop.event(), bought.order());
  }

  private static void takeDown(OrderName failing) {
    BANK.failRefunds(failing, new UnansweredException("The bank is down."));
  }

  private static void await(String what, BooleanSupplier condition) {
    server.advanceUntil(what, Duration.ofSeconds(20), condition);
  }

  private static void bringBackAndAwaitRefund(OrderName failing) {
    BANK.failRefunds(failing, null);
    await("the refund is made", () -> !BANK.refundAmounts(failing).isEmpty());
  }

  /** Shows that retries have had their turn since now. */
  private void retryAnotherOrder() {
    Opened other = buy("Stalls-A-2");
    takeDown(nameOf(other));
    succeeded(shop.step(other, "cancellation-with-refund", "{}"));
    bringBackAndAwaitRefund(nameOf(other));
  }

  private boolean isRequestStored() {
    return DocumentMirror.listResident(server.router().catalogue(), RequestedRefunds.KIND.prefix())
        .stream()
        .anyMatch(document -> document.name().endsWith(order.order()));
  }

  @Test
  void shouldRetryTheRefundOfACancellationUntilTheProviderIsBack() {
    succeeded(shop.step(order, "cancellation-with-refund", "{}"));
    await("it has failed three times", () -> BANK.refundAttempts(name) >= 3);

    bringBackAndAwaitRefund(name);

    assertThat(BANK.refundAmounts(name)).containsExactly(PRICE);
  }

  @Test
  void shouldRetryAPartialRefundThatStaffIssuedLater() {
    succeeded(shop.step(order, "corrections", "{\"allowance\":1000}"));
    assertThat(shop.step(order, "refund", "{}").code()).isEqualTo("PROVIDER_SILENT");

    bringBackAndAwaitRefund(name);

    assertThat(BANK.refundAmounts(name)).containsExactly(1000L);
  }

  @Test
  void shouldRetryAfterARestart() {
    succeeded(shop.step(order, "cancellation-with-refund", "{}"));
    server = server.restarted(BANK.settings());

    bringBackAndAwaitRefund(name);

    assertThat(BANK.refundAmounts(name)).containsExactly(PRICE);
  }

  @Test
  void shouldRemoveTheRequestOnceTheRefundIsRecorded() {
    succeeded(shop.step(order, "cancellation-with-refund", "{}"));
    assertThat(isRequestStored()).isTrue();
    bringBackAndAwaitRefund(name);

    BANK.endRefunds(name, MadeRefund.State.RETURNED);

    server.advanceUntil("the request is gone", Duration.ofMinutes(10), () -> !isRequestStored());
    assertThat(shop.state(order)).isEqualTo("refunded");
  }

  @Test
  void shouldLeaveARefundThatStaffHavePutOff() {
    succeeded(shop.step(order, "cancellation", "{}"));

    retryAnotherOrder();

    assertThat(BANK.refundAttempts(name)).isZero();
  }

  @Test
  void shouldLeaveARefundThatTheProviderHasRejected() {
    BANK.failRefunds(name, NotDoneException.refundRejected("balance_insufficient"));
    succeeded(shop.step(order, "cancellation-with-refund", "{}"));

    retryAnotherOrder();

    assertThat(BANK.refundAttempts(name)).isOne();
  }

  @Test
  void shouldNotRefundWhatStaffHaveRepaidMeanwhile() {
    succeeded(shop.step(order, "cancellation-with-refund", "{}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"in-cash\"}"));
    BANK.failRefunds(name, null);

    retryAnotherOrder();

    assertThat(BANK.refundAmounts(name)).isEmpty();
  }

  @Test
  void shouldStopRetryingWhenMoreBecomesDueThanStaffAskedFor() {
    succeeded(shop.step(order, "corrections", "{\"allowance\":1000,\"refund\":true}"));
    succeeded(shop.step(order, "cancellation", "{}"));
    BANK.failRefunds(name, null);

    retryAnotherOrder();

    assertThat(BANK.refundAmounts(name)).isEmpty();
  }
}
