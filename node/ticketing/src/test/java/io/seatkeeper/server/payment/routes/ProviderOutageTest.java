package io.seatkeeper.server.payment.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders have ten minutes, and the provider does not answer. */
class ProviderOutageTest {
  private static final Duration UNTIL_LAST_MINUTE = Duration.ofMinutes(9);
  private static final ScriptedBank BANK = new ScriptedBank();

  @TempDir private static Path directory;
  @AutoClose private static TestServer server;
  private static int events;

  private TestShop shop;
  private Opened order;

  @BeforeAll
  static void start() {
    server = TestServer.start(TestServer.adjustableConfig(directory), BANK.settings());
  }

  @BeforeEach
  void openOrderWhileTheProviderAnswers() {
    shop = TestShop.open(server, "show" + ++events);
    pay(shop.order("Stalls-A-5"), ScriptedBank.QUICK);
    order = shop.order("Stalls-A-1");
  }

  private void pay(Opened unpaid, String token) {
    JsonObject card = JsonObject.of("number", token);
    assertThat(shop.step(unpaid, "payment", JsonObject.of("card", card).encode()).status())
        .isEqualTo(
            switch (token) {
              case ScriptedBank.SILENT, ScriptedBank.SLOW -> 202;
              case ScriptedBank.UNKNOWN -> 409;
              default -> 200;
            });
  }

  private void payInVain(int times) {
    for (int attempt = 0; attempt < times; attempt++) {
      pay(order, ScriptedBank.SILENT);
    }
  }

  private Object isProviderDown() {
    return server.get(shop.path("/figures")).json("providerDown");
  }

  private long minutesLeft() {
    return Math.round(shop.getAsShop(order).number("remainingMillis") / 60_000.0);
  }

  @Test
  void shouldReportAnOutageAfterThreePaymentsWithoutAnAnswer() {
    payInVain(2);
    assertThat(isProviderDown()).isEqualTo(false);

    payInVain(1);

    assertThat(isProviderDown()).isEqualTo(true);
  }

  @Test
  void shouldEndTheOutageWithTheFirstAnswer() {
    payInVain(3);

    pay(order, ScriptedBank.QUICK);

    assertThat(isProviderDown()).isEqualTo(false);
  }

  @Test
  void shouldEndTheOutageWithADeclinedCard() {
    payInVain(3);

    pay(order, ScriptedBank.DECLINED);

    assertThat(isProviderDown()).isEqualTo(false);
  }

  @Test
  void shouldEndTheOutageWhenTheProviderRejectsARequest() {
    payInVain(3);

    pay(order, ScriptedBank.UNKNOWN);

    assertThat(isProviderDown()).isEqualTo(false);
  }

  @Test
  void shouldForgetAnOutageWhileNobodyPays() {
    payInVain(3);

    server.advance(Duration.ofMinutes(10));

    assertThat(isProviderDown()).isEqualTo(false);
  }

  @Test
  void shouldLetAWaitingBuyerPayAfterTheOriginalDeadline() {
    payInVain(1);
    server.advance(UNTIL_LAST_MINUTE);
    Until.holds("the order is extended", () -> minutesLeft() == 30);
    server.advance(Duration.ofMinutes(25));

    pay(order, ScriptedBank.QUICK);

    assertThat(shop.state(order)).isEqualTo("captured");
  }

  @Test
  void shouldExtendAnOrderAtOnceInItsLastMinute() {
    server.advance(UNTIL_LAST_MINUTE);

    payInVain(1);

    assertThat(minutesLeft()).isEqualTo(30);
  }

  /** Leaves the order with four minutes of its first extension, and no outage on record. */
  private void useUpTheFirstExtension() {
    server.advance(UNTIL_LAST_MINUTE);
    payInVain(1);
    server.advance(Duration.ofMinutes(26));
  }

  @Test
  void shouldKeepTheSeatsOfABuyerWhoKeepsTryingForTwoHours() {
    for (int minutes = 0; minutes < 120; minutes += 3) {
      payInVain(1);
      server.advance(Duration.ofMinutes(3));
    }

    pay(order, ScriptedBank.QUICK);

    assertThat(shop.state(order)).isEqualTo("captured");
  }

  @Test
  void shouldExtendAnOrderAgainToTenMinutes() {
    useUpTheFirstExtension();

    payInVain(3);

    assertThat(minutesLeft()).isEqualTo(10);
  }

  @Test
  void shouldNotExtendAnOrderAgainWhileItHasMoreThanFiveMinutes() {
    useUpTheFirstExtension();
    payInVain(3);
    server.advance(Duration.ofMinutes(4));

    payInVain(1);

    assertThat(minutesLeft()).isEqualTo(6);
  }

  @Test
  void shouldNotExtendAnOrderAgainWithoutAnOutage() {
    useUpTheFirstExtension();

    payInVain(2);

    assertThat(minutesLeft()).isEqualTo(4);
  }

  @Test
  void shouldReleaseTheSeatsOfABuyerWhoHasLeftWhileOthersKeepTrying() {
    useUpTheFirstExtension();
    payInVain(4);
    Opened other = shop.order("Stalls-A-2");

    for (int minutes = 0; minutes < 11; minutes++) {
      pay(other, ScriptedBank.SILENT);
      server.advance(Duration.ofMinutes(1));
    }

    Until.holds("it has expired", () -> shop.state(order).equals("expired"));
  }

  @Test
  void shouldExtendAnOrderOnlyOnceForTheBanksApproval() {
    pay(order, ScriptedBank.SLOW);
    server.advance(Duration.ofMinutes(14));

    pay(order, ScriptedBank.SLOW);

    assertThat(minutesLeft()).isEqualTo(1);
  }

  @Test
  void shouldKeepTheSeatsOfABuyerWhoIsBackFromTheBankAndReadsTheOrder() {
    pay(order, ScriptedBank.SLOW);
    server.advance(Duration.ofMinutes(12));

    BANK.stopAnswering(new OrderName(shop.event(), order.order()));

    server.advanceUntil("it is extended again", Duration.ofMillis(200), () -> minutesLeft() == 10);
  }

  @Test
  void shouldEndTheOutageWhenALookupCompletesTheAwaitedPayment() {
    OrderName name = new OrderName(shop.event(), order.order());
    pay(order, ScriptedBank.SLOW);
    BANK.stopAnswering(name);
    server.advanceUntil(
        "it is down",
        Duration.ofMillis(200),
        () -> minutesLeft() > 0 && isProviderDown().equals(true));

    BANK.arriveSilently(name);
    BANK.answerAgain(name);

    server.advanceUntil(
        "it is paid", Duration.ofMillis(200), () -> shop.state(order).equals("captured"));
    Until.holds("the outage is over", () -> isProviderDown().equals(false));
  }

  @Test
  void shouldLetTheOrderExpireIfTheProviderIsBackInTime() {
    payInVain(1);
    pay(shop.order("Stalls-A-2"), ScriptedBank.QUICK);

    for (int step = 0; step < 22; step++) {
      server.advance(Duration.ofSeconds(30));
    }

    Until.holds("it has expired", () -> shop.state(order).equals("expired"));
  }
}
