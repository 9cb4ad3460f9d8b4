package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PartRefund;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.payment.method.AccountException;
import io.seatkeeper.server.payment.method.MerchantAccount.Capabilities;
import io.seatkeeper.server.payment.method.PaymentMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Pays and refunds in a Stripe sandbox with {@link StripeProvider}, and reports where Stripe
 * differs from what it assumes.
 */
public final class StripeSandboxCheck {
  /** In minor units, and within every method's limits. */
  private static final long AMOUNT = 50_000;

  private static final long PART = 10_000;
  private static final Duration ORDER_TIME = Duration.ofMinutes(15);
  private static final Duration SETTLE_TIME = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(500);

  private final StripeSettings settings;
  private final Scheduler scheduler;
  private final StripeProvider provider;
  private final SandboxBuyer buyer;
  private final Consumer<String> output;
  private final Map<Result, Integer> counts = new EnumMap<>(Result.class);

  private enum Result {
    OK,
    SKIPPED,
    MISMATCH
  }

  @FunctionalInterface
  private interface Scenario {
    void run(Charge charge) throws AccountException, InterruptedException;
  }

  @FunctionalInterface
  private interface Lookup {
    Standing get() throws InterruptedException;
  }

  /** Ends a scenario early. */
  private static final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Result result;

    ScenarioException(Result result, String reason) {
      super(reason);
      this.result = result;
    }
  }

  /**
   * Prepares one run, without calling Stripe.
   *
   * @param output takes the report, line by line
   * @throws IllegalArgumentException for live keys
   */
  public StripeSandboxCheck(StripeSettings settings, Scheduler scheduler, Consumer<String> output) {
    if (settings.keys().mode() != Mode.TEST) {
      throw new IllegalArgumentException(
          "These are live keys. The test makes payments, so it needs a sandbox's keys"
              + " (sk_test_...).");
    }
    this.settings = settings;
    this.scheduler = scheduler;
    this.provider = new StripeProvider(settings, scheduler);
    this.buyer = new SandboxBuyer(settings);
    this.output = output;
  }

  /**
   * Returns whether there was no mismatch.
   *
   * @param methods the methods beside cards; null for all that the account has
   * @param currency for cards, and for each method that takes it
   * @param approvalTime how long to wait for a person to approve each redirect; zero to only cancel
   *     them
   */
  public boolean run(@Nullable List<PaymentMethod> methods, String currency, Duration approvalTime)
      throws InterruptedException {
    checkCards(currency);
    if (methods == null || !methods.isEmpty()) {
      try {
        checkMethods(methods, provider.merchantAccount().capabilities(), currency, approvalTime);
      } catch (AccountException e) {
        report(Result.MISMATCH, "Account: " + e.getMessage());
      }
    }
    int mismatches = counts.getOrDefault(Result.MISMATCH, 0);
    output.accept(
        "Passed: %s. Skipped: %s. Mismatches: %s."
            .formatted(
                counts.getOrDefault(Result.OK, 0),
                counts.getOrDefault(Result.SKIPPED, 0),
                mismatches));
    if (mismatches > 0) {
      output.accept("Stripe's Dashboard shows each request and response under Developers, Logs.");
    }
    return mismatches == 0;
  }

  private void checkCards(String currency) throws InterruptedException {
    check("Card: pay and refund", currency, AMOUNT, charge -> payByCard(charge, List.of()));
    check(
        "Card: authorise and cancel",
        currency,
        AMOUNT,
        charge -> authoriseAndCancel(charge, List.of()));
    check(
        "Card: decline",
        currency,
        AMOUNT,
        charge ->
            expect(
                "confirmation",
                Declined.class,
                provider.authorise(charge, buyer.cardToken(SandboxBuyer.DECLINED_CARD))));
    check(
        "Card: start and cancel 3-D Secure",
        currency,
        AMOUNT,
        charge -> {
          expect(
              "confirmation",
              AwaitsBuyer.class,
              provider.authorise(charge, buyer.cardToken(SandboxBuyer.CHALLENGED_CARD)));
          expect("cancellation", GivenUp.class, provider.giveUp(charge));
        });
  }

  private void checkMethods(
      @Nullable List<PaymentMethod> selection,
      Capabilities account,
      String preferredCurrency,
      Duration approvalTime)
      throws InterruptedException {
    List<PaymentMethod> availableMethods = new ArrayList<>();
    for (PaymentMethod method : selection == null ? List.of(PaymentMethod.values()) : selection) {
      String advice = account.unavailable().get(method);
      if (advice == null) {
        availableMethods.add(method);
      } else {
        report(
            selection == null ? Result.SKIPPED : Result.MISMATCH,
            method.displayName() + ": not available. " + advice);
      }
    }
    String country = account.country();
    Set<String> currencies = new HashSet<>();
    for (PaymentMethod method : availableMethods) {
      String currency =
          method.acceptsIn(country, preferredCurrency)
              ? preferredCurrency
              : method.currenciesIn(country).getFirst();
      List<PaymentMethod> form =
          availableMethods.stream().filter(option -> option.acceptsIn(country, currency)).toList();
      if (currencies.add(currency)) {
        check(
            "Card beside the methods for " + currency + ": pay and refund",
            currency,
            AMOUNT,
            charge -> payByCard(charge, form));
      }
      checkMethod(method, form, currency, approvalTime);
    }
  }

  private void checkMethod(
      PaymentMethod method, List<PaymentMethod> form, String currency, Duration approvalTime)
      throws InterruptedException {
    String name = method.displayName();
    if (method == PaymentMethod.LINK) {
      report(Result.SKIPPED, name + ": pay and refund: only Stripe's form can sign in to Link");
      return;
    }
    checkLimit(method, "minimum", currency, method.minAmount(currency));
    checkLimit(method, "maximum", currency, method.maxAmount(currency));
    check(
        name + ": redirect and cancel",
        currency,
        AMOUNT,
        charge -> {
          var _ = redirect(charge, method, form);
          StripeProvider otherNode = new StripeProvider(settings, scheduler);
          otherNode.resumeAttempt(charge, provider.attemptOf(charge));
          expect("lookup on another node", AwaitsBuyer.class, otherNode.find(charge));
          expect("cancellation", GivenUp.class, otherNode.giveUp(charge));
        });
    if (approvalTime.isZero()) {
      report(Result.SKIPPED, name + ": pay and refund: needs a browser; use --wait-seconds");
    } else {
      check(
          name + ": pay and refund",
          currency,
          AMOUNT,
          charge -> payByRedirect(charge, method, form, approvalTime));
    }
  }

  /** A wrong limit would keep buyers from paying by card, too. */
  private void checkLimit(
      PaymentMethod method, String limit, String currency, @Nullable Long amount)
      throws InterruptedException {
    if (amount != null) {
      check(
          method.displayName() + ": offer at its " + limit,
          currency,
          amount,
          charge -> authoriseAndCancel(charge, List.of(method)));
    }
  }

  private void authoriseAndCancel(Charge charge, List<PaymentMethod> form)
      throws AccountException, InterruptedException {
    expect(
        "confirmation",
        Authorised.class,
        provider.authorise(charge, buyer.cardToken(SandboxBuyer.GOOD_CARD), form));
    expect("cancellation", GivenUp.class, provider.giveUp(charge));
  }

  private void payByCard(Charge charge, List<PaymentMethod> form)
      throws AccountException, InterruptedException {
    Standing first = provider.authorise(charge, buyer.cardToken(SandboxBuyer.GOOD_CARD), form);
    Charge paidCharge = charge.reserved(expect("confirmation", Authorised.class, first).payment());
    Standing repeat =
        new StripeProvider(settings, scheduler)
            .authorise(charge, buyer.cardToken(SandboxBuyer.GOOD_CARD), form);
    require(repeat.equals(first), "another node got " + repeat + " instead of " + first);
    expect("capture", Taken.class, provider.capture(paidCharge));
    refund(paidCharge);
  }

  /** Starts a payment, and returns the page on which it is approved. */
  private String redirect(Charge charge, PaymentMethod method, List<PaymentMethod> form)
      throws AccountException, InterruptedException {
    expect(
        "confirmation",
        AwaitsBuyer.class,
        provider.authorise(charge, buyer.methodToken(method, charge.currency()), form));
    PaymentAttempt attempt = provider.attemptOf(charge);
    require(attempt.method().equals(method.apiName()), "the payment does not name its method");
    String url = buyer.redirectUrl(attempt.payment());
    require(!url.isEmpty(), "the payment has no redirect");
    return url;
  }

  private void payByRedirect(
      Charge charge, PaymentMethod method, List<PaymentMethod> form, Duration approvalTime)
      throws AccountException, InterruptedException {
    output.accept(
        "Approve the "
            + method.displayName()
            + " test payment at "
            + redirect(charge, method, form));
    if (pollWhile(AwaitsBuyer.class, approvalTime, () -> provider.find(charge))
        instanceof AwaitsBuyer) {
      throw new ScenarioException(Result.SKIPPED, "nobody approved it in time");
    }
    Standing approval = pollWhile(Pending.class, SETTLE_TIME, () -> provider.find(charge));
    Charge paidCharge = charge.reserved(provider.attemptOf(charge).payment());
    if (method.isImmediate()) {
      expect("approval", Taken.class, approval);
    } else {
      expect("approval", Authorised.class, approval);
      var _ = provider.capture(paidCharge);
      expect(
          "capture",
          Taken.class,
          pollWhile(Pending.class, SETTLE_TIME, () -> provider.find(paidCharge)));
    }
    refund(paidCharge);
  }

  private void refund(Charge paidCharge) throws InterruptedException {
    expect("late cancellation", Taken.class, provider.giveUp(paidCharge));
    PartRefund part = provider.refundPart(paidCharge, PART, Set.of());
    require(part != null && part.amount() == PART, "the partial refund gave " + part);
    Standing result = pollWhile(Taken.class, SETTLE_TIME, () -> provider.refund(paidCharge));
    List<MadeRefund> refunds = provider.refunds(paidCharge, paidCharge.payment());
    require(
        refunds.stream().noneMatch(refund -> refund.state() == MadeRefund.State.FAILED),
        "a refund failed");
    require(
        refunds.stream().mapToLong(MadeRefund::amount).sum() == paidCharge.amount(),
        "the refunds do not add up to the payment: " + refunds);
    if (result instanceof Taken) {
      throw new ScenarioException(Result.SKIPPED, "it was paid, and its refund is still pending");
    }
    expect("refund", Returned.class, result);
  }

  private Standing pollWhile(
      Class<? extends Standing> waitingState, Duration timeout, Lookup lookup)
      throws InterruptedException {
    TimeSource time = scheduler.time();
    long deadline = time.nanos() + timeout.toNanos();
    Standing standing = lookup.get();
    while (waitingState.isInstance(standing) && time.nanos() - deadline < 0) {
      time.sleepUntil(time.nanos() + POLL.toNanos());
      standing = lookup.get();
    }
    return standing;
  }

  private void check(String name, String currency, long amount, Scenario scenario)
      throws InterruptedException {
    String id = "test-" + UUID.randomUUID();
    Charge charge =
        new Charge(
            new OrderName("test-payment", id),
            Mode.TEST,
            id,
            currency,
            amount,
            "",
            ORDER_TIME.toMillis());
    try {
      scenario.run(charge);
      report(Result.OK, name);
      return;
    } catch (ScenarioException e) {
      report(e.result, name + ": " + e.getMessage());
    } catch (AccountException | RuntimeException e) {
      report(Result.MISMATCH, name + ": " + e.getMessage());
    }
    try {
      var _ = provider.giveUp(charge);
    } catch (UnansweredException e) {
      output.accept("Its test payment could not be cancelled. " + e.getMessage());
    }
  }

  private static <T extends Standing> T expect(String step, Class<T> expected, Standing actual) {
    require(
        expected.isInstance(actual),
        "expected " + expected.getSimpleName() + " after the " + step + ", but got " + actual);
    return expected.cast(actual);
  }

  private static void require(boolean holds, String mismatch) {
    if (!holds) {
      throw new ScenarioException(Result.MISMATCH, mismatch);
    }
  }

  private void report(Result result, String line) {
    counts.merge(result, 1, Integer::sum);
    output.accept("%-8s  %s".formatted(result, line));
  }
}
