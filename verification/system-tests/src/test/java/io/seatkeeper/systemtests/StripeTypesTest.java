package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.Stripe;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSandboxCheck;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.payment.stripe.StripeStatement;
import io.seatkeeper.testbed.stripe.FakeStripeCall;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeDashboard.DomainState;
import io.seatkeeper.testbed.stripe.FakeStripeDispute;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The node and the fake Stripe could agree on a wrong name. The types of Stripe's own npm package
 * are an independent judge of both.
 */
@Tag("slow")
class StripeTypesTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_test_types", "pk_test_types");
  private static final String ORDER = "K7Q2-9XFD";
  private static final Charge CHARGE =
      new Charge(new OrderName("gala", ORDER), Mode.TEST, "id", "EUR", 4500, "", 60_000);

  private final Scheduler scheduler = new Scheduler(TimeSource.SYSTEM);
  private final List<FakeStripeCall> calls = new CopyOnWriteArrayList<>();
  @AutoClose private FakeStripeServer stripe;
  private StripeSettings settings;
  private StripeProvider provider;

  private static final class IgnoredNews implements PaymentNews {
    @Override
    public void payment(OrderName order, Standing standing) {}

    @Override
    public void refund(OrderName order, String payment) {}

    @Override
    public void dispute(OrderName order, Dispute dispute) {}
  }

  @BeforeEach
  void start() throws IOException {
    stripe = new FakeStripeServer(KEYS.secret());
    stripe.setRecorder(calls::add);
    stripe.setWebhook((_, _) -> 503, "whsec_down");
    settings =
        StripeSettings.of(KEYS)
            .withFake(stripe.url())
            .withRateLimit(100_000, Duration.ofMillis(100));
    provider = new StripeProvider(settings, scheduler);
  }

  @Test
  void shouldExchangeOnlyWhatStripesTypesAllow(@TempDir Path folder) throws Exception {
    payWithEveryMethod();
    payAndRefundAfterRejections();
    readEverything();
    NpmProject project =
        NpmProject.install(folder, "verification/system-tests/src/test/resources/stripe-types");
    Files.writeString(
        project.folder().resolve("traffic.json"),
        JsonObject.of(
                "version",
                Stripe.API_VERSION,
                "calls",
                calls.stream().map(StripeTypesTest::toJson).toList())
            .encode());

    project.run("node write-traffic.js");
    project.run("node_modules/.bin/tsc");
  }

  private static JsonObject toJson(FakeStripeCall call) {
    return JsonObject.of(
        "method", call.method(),
        "path", call.path(),
        "form", call.form(),
        "response", call.response());
  }

  private void payWithEveryMethod() throws InterruptedException {
    StripeSandboxCheck check =
        new StripeSandboxCheck(
            settings,
            scheduler,
            line -> {
              if (line.startsWith("Approve")) {
                stripe.approve(line.substring(line.indexOf('#') + 1), true);
              }
            });
    assertThat(check.run(null, "EUR", Duration.ofMinutes(1))).isTrue();
  }

  private void payAndRefundAfterRejections() throws InterruptedException {
    stripe.dashboard().setUnavailable("klarna");
    for (PaymentMethod method : List.of(PaymentMethod.KLARNA, PaymentMethod.EPS)) {
      assertThatThrownBy(() -> provider.authorise(CHARGE, new Card("ctoken_x"), List.of(method)))
          .isInstanceOf(NotDoneException.class);
    }
    Card card = new Card(stripe.token("card", List.of("paypal"), FakeStripeCard.GOOD));
    Standing standing = provider.authorise(CHARGE, card, List.of(PaymentMethod.PAYPAL));
    Charge paid = CHARGE.reserved(((Standing.Authorised) standing).payment());
    provider.capture(paid);
    stripe.setBalanceEmpty(true);
    assertThatThrownBy(() -> provider.refund(paid)).isInstanceOf(NotDoneException.class);
    stripe.setBalanceEmpty(false);
    provider.refund(paid);
    stripe.failRefunds(ORDER);
    for (FakeStripeDispute stage : FakeStripeDispute.values()) {
      stripe.dispute(ORDER, stage);
    }
  }

  private void readEverything() throws Exception {
    stripe.dashboard().setDomain("old.example", DomainState.UNVERIFIED);
    provider.merchantAccount().registerDomain("old.example");
    provider.merchantAccount().registerDomain("new.example");
    StripeStatement.paymentsSince(settings, Instant.now(), TimeSource.SYSTEM);
    provider.listAttempts(Instant.EPOCH, Instant.now());
    try (var _ = provider.listen((OrderName _) -> {});
        var _ = provider.listen(new IgnoredNews())) {
      Until.holds("the sweep has run", () -> hasSent("query"));
      Until.holds("the events are read", () -> hasSent("delivery_success"));
    }
  }

  private boolean hasSent(String parameter) {
    return calls.stream().anyMatch(call -> call.form().containsKey(parameter));
  }
}
