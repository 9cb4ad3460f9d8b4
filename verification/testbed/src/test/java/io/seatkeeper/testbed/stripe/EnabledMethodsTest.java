package io.seatkeeper.testbed.stripe;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.testbed.stripe.FakeStripeDashboard.DomainState;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner's choice of payment methods, and the wallet domain, on a node with the fake Stripe. */
@Tag("integration")
class EnabledMethodsTest {
  private static final String PATH = "/v1/payment-methods";
  private static final String SECRET = "sk_test_methods";
  private static final Duration HOUR = Duration.ofMinutes(61);

  @TempDir Path directory;
  private FakeStripeServer stripe;
  private PaymentSettings payments;
  private TestServer server;
  private TestShop shop;

  @BeforeEach
  void start() throws IOException {
    stripe = new FakeStripeServer(SECRET);
    ServerConfig config = TestServer.adjustableConfig(directory);
    payments = PaymentSettings.builtIn(config.node().time());
    connect("pk_test_first");
    server = TestServer.start(config, payments);
    shop = TestShop.open(server, "gala");
  }

  @AfterEach
  void close() {
    server.close();
    stripe.close();
  }

  private void connect(String publishable) {
    StripeSettings settings =
        StripeSettings.of(new StripeKeys(SECRET, publishable)).withFake(stripe.url());
    payments
        .providers()
        .choice(Mode.TEST)
        .choose(StripeProvider.createSelection(settings, new Scheduler(TimeSource.SYSTEM)));
  }

  private Response choose(String... methods) {
    return server.put(PATH, JsonObject.of("methods", List.of(methods)).encode());
  }

  private String offered() {
    return server
        .send("GET", shop.path("/overview"), null, null, Map.of())
        .json("paymentWays")
        .toString();
  }

  private void setAddress(String address) {
    succeeded(server.put("/v1/connections/address", JsonObject.of("address", address).encode()));
    server.advance(Duration.ofSeconds(1));
  }

  @Test
  void shouldOfferTheChosenMethodsThatTakeTheCurrency() {
    assertThat(offered()).doesNotContain("ideal", "paypal");

    succeeded(choose("ideal", "paypal", "twint"));

    assertThat(offered()).contains("ideal", "paypal").doesNotContain("twint", "klarna");
    assertThat(server.get(PATH).body())
        .contains(
            "'name':'iDEAL','currencies':['EUR'],'immediate':true,'refundDays':180,'enabled':true,'offered':true,'available':true"
                .replace('\'', '"'));
  }

  @Test
  void shouldPublishTheAmountLimitsOfTheCurrency() {
    succeeded(choose("klarna"));
    assertThat(offered()).contains("name=Klarna, maxAmount=400000");

    succeeded(server.put(shop.path("/prices"), TestShop.PRICES.replace("EUR", "CHF")));

    assertThat(offered()).contains("minAmount=100", "maxAmount=500000");
  }

  @Test
  void shouldLetNoCacheKeepTheOfferedMethods() {
    for (String path : List.of("/overview", "/payment-ways")) {
      assertThat(server.send("GET", shop.path(path), null, null, Map.of()).header("cache-control"))
          .contains("no-store");
    }
  }

  @Test
  void shouldExplainWhyAMethodCannotBeChosen() {
    stripe.dashboard().setUnavailable("eps");

    assertThat(choose("ideal", "cowries").body()).contains("Unknown payment method", "/methods/1");
    assertThat(choose("sepa_debit").body()).contains("pending for days");
    assertThat(choose("eps").body()).contains("EPS is not available", "Dashboard");
    assertThat(offered()).doesNotContain("ideal");
  }

  @Test
  void shouldNameAMissingPermission() {
    stripe.dashboard().setDenied("payment_methods");
    assertThat(choose("ideal").body())
        .contains("PROVIDER_REFUSES", "read access to PaymentMethods");
    stripe.dashboard().setDenied("payment_method_configurations");
    assertThat(server.get(PATH).json("error")).asString().contains("Payment Method Configurations");
    stripe.dashboard().setDenied("account");
    assertThat(choose("ideal", "klarna").body()).contains("/methods/1", "the account's details");
  }

  @Test
  void shouldOnlyDisableWhileStripeIsDown() {
    succeeded(choose("ideal", "paypal"));
    stripe.close();
    server.advance(HOUR);

    succeeded(choose("ideal"));

    assertThat(choose("ideal", "eps").code()).isEqualTo("PROVIDER_SILENT");
    assertThat(offered()).contains("ideal").doesNotContain("paypal");
  }

  @Test
  void shouldHaveNoMethodsWithTheTestProvider() {
    succeeded(choose("ideal"));
    payments.providers().choice(Mode.TEST).choose(null);

    assertThat(offered()).doesNotContain("ideal");
    assertThat(server.get(PATH).json("supported")).isEqualTo(false);
    assertThat(choose("paypal").code()).isEqualTo("NO_PAYMENT_PROVIDER");
  }

  @Test
  void shouldSuspendAMethodWhileItIsOffAtStripe() {
    succeeded(choose("ideal", "paypal"));

    stripe.dashboard().setUnavailable("paypal");
    server.advance(HOUR);
    assertThat(offered()).contains("ideal").doesNotContain("paypal");

    stripe.dashboard().setUnavailable();
    server.advance(HOUR);
    assertThat(offered()).contains("ideal", "paypal");
  }

  private Response payByCard(TestShop.Opened order, String... methods) {
    String token = stripe.token("card", List.of(methods), FakeStripeCard.GOOD);
    JsonObject card = JsonObject.of("number", token, "methods", List.of(methods));
    return shop.step(order, "payment", JsonObject.of("card", card).encode());
  }

  /** Stripe deactivates Klarna just after the hourly check. */
  private void loseKlarna() {
    succeeded(choose("ideal", "klarna"));
    server.advance(HOUR);
    stripe.dashboard().setUnavailable("klarna");
  }

  @Test
  void shouldSuspendALostMethodAfterTheFirstRejection() {
    loseKlarna();

    payByCard(shop.order("Stalls-A-1"), "ideal", "klarna");
    server.advance(Duration.ofSeconds(1));

    assertThat(offered()).contains("ideal").doesNotContain("klarna");
    assertThat(requireNonNull(payments.providers().of(Mode.TEST)).refused()).isEqualTo(1);
  }

  @Test
  void shouldLetABuyerPayTheSameOrderWithoutTheLostMethod() {
    loseKlarna();
    TestShop.Opened order = shop.order("Stalls-A-1");

    assertThat(payByCard(order, "ideal", "klarna").json("pointer")).isEqualTo("/card/methods");

    assertThat(payByCard(order, "ideal").json("state")).isEqualTo("captured");
  }

  @Test
  void shouldSuspendNothingBecauseOneNodesKeyIsRejected() {
    loseKlarna();
    stripe.rollSecretKey("sk_test_new");

    payByCard(shop.order("Stalls-A-1"), "ideal", "klarna");
    server.advance(Duration.ofSeconds(1));

    assertThat(offered()).contains("ideal");
  }

  @Test
  void shouldCheckTheAccountOnceAMinuteWhileRejectionsContinue() {
    loseKlarna();
    stripe.setMinAmount(1_000_000);
    TestShop.Opened order = shop.order("Stalls-A-1");
    int before = stripe.calls().size();

    for (int attempt = 0; attempt < 3; attempt++) {
      payByCard(order, "ideal");
      server.advance(Duration.ofSeconds(1));
    }

    assertThat(stripe.calls().stream().skip(before))
        .containsOnlyOnce("GET /v1/payment_method_configurations");
  }

  @Test
  void shouldFallBackToCardsWhenTheKeyLosesAPermission() {
    succeeded(choose("ideal"));

    stripe.dashboard().setDenied("payment_methods");
    server.advance(HOUR);

    assertThat(offered()).contains("card").doesNotContain("ideal");
  }

  @Test
  void shouldOfferOnlyWhatAnotherAccountCanTake() {
    succeeded(choose("klarna", "ideal"));
    assertThat(offered()).contains("klarna");

    stripe.dashboard().setCountry("US");
    connect("pk_test_second");

    assertThat(offered()).doesNotContain("klarna");
    server.advance(Duration.ofSeconds(1));
    assertThat(offered()).contains("ideal").doesNotContain("klarna");
  }

  @Test
  void shouldRegisterEachHttpsDomainOnce() {
    setAddress("http://plain.example");
    setAddress("tickets.example");
    server.advance(HOUR);
    setAddress("https://shop.example:8443");

    assertThat(stripe.dashboard().domains()).containsOnlyKeys("tickets.example", "shop.example");
    assertThat(stripe.calls()).filteredOn("POST /v1/payment_method_domains"::equals).hasSize(2);
    assertThat(server.get(PATH).json("walletDomain"))
        .asString()
        .contains("host=shop.example", "status=active");
  }

  @Test
  void shouldValidateADomainAgainUnlessTheOwnerDisabledIt() {
    stripe.dashboard().setDomain("a.example", DomainState.UNVERIFIED);
    stripe.dashboard().setDomain("b.example", DomainState.DISABLED);

    setAddress("a.example");
    setAddress("b.example");

    assertThat(stripe.dashboard().domains()).containsEntry("a.example", DomainState.ACTIVE);
    assertThat(server.get(PATH).json("walletDomain"))
        .asString()
        .contains("status=inactive", "disabled");
  }

  @Test
  void shouldRegisterWithNewKeysAfterAFailure() {
    stripe.dashboard().setDenied("payment_method_domains");
    setAddress("tickets.example");
    assertThat(succeeded(choose("ideal")).body())
        .contains("write access to Payment Method Domains");

    stripe.dashboard().setDenied();
    connect("pk_test_first");
    server.advance(Duration.ofSeconds(1));

    assertThat(stripe.dashboard().domains()).containsOnlyKeys("tickets.example");
  }
}
