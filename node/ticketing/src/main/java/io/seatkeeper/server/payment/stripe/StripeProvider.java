package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.AuthenticationException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.CardForm;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.Lookout;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PartRefund;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.ProviderChoice;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.payment.method.MerchantAccount;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.pacing.SharedLimit;
import io.seatkeeper.server.payment.processing.PaymentClock;
import io.seatkeeper.server.payment.stripe.PaymentStatusCache.CachedPayment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes payments with Stripe: authorised when the buyer pays, captured when the seats are booked.
 * Card details go from the browser to Stripe; a node only sees a single-use token.
 */
public final class StripeProvider implements PaymentProvider {
  private static final Logger LOG = LoggerFactory.getLogger(StripeProvider.class);

  private static final long MAX_BACKLOG_MILLIS = 5_000;
  private static final long URGENT_MILLIS = 180_000;
  private static final String TOKEN = "ctoken_";
  private static final String PAYMENT = "pi_";
  private static final Set<String> DISPUTED = Set.of("charge_disputed", "refund_disputed_payment");
  private static final String SECRET = "pi_[0-9A-Za-z]{1,100}_secret_[0-9A-Za-z]{1,100}";

  private final Mode mode;
  private final CardForm cardForm;
  private final MerchantAccount account;
  private final TimeSource time;
  private final AccountErrorCounter counter;
  private final StripePacing pacing;
  private final RedirectPolls polls;
  private final StripeApiClient client;
  private final StripeRefunds refunds;
  private final StripePaymentIntents intents;
  private final PaymentStatusCache cache = new PaymentStatusCache();
  private final StaleAuthorisationSweep sweep;
  private final StripeEvents events;
  private final MissedWebhookPoller poller;
  private final List<String> signingSecrets;
  private volatile Lookout lookout = Lookout.ALWAYS;

  public StripeProvider(StripeSettings settings, Scheduler scheduler) {
    this(settings, scheduler, new PaymentClock(scheduler.time(), 1));
  }

  public StripeProvider(StripeSettings settings, Scheduler scheduler, PaymentClock clock) {
    this.time = scheduler.time();
    this.counter = new AccountErrorCounter(time);
    this.mode = settings.keys().mode();
    this.cardForm = settings.cardForm();
    this.account = new StripeAccount(settings);
    this.pacing = new StripePacing(settings.callsPerSecond(), clock::nanos);
    this.polls = new RedirectPolls(pacing::hasSpareReads, time);
    this.client = new StripeApiClient(settings.keys(), settings.api(), pacing, clock, counter);
    this.refunds = new StripeRefunds(client);
    this.intents = new StripePaymentIntents(mode, counter, client, refunds, cache);
    this.sweep =
        new StaleAuthorisationSweep(client, cache, settings.sweepEvery(), () -> lookout, scheduler);
    this.events = new StripeEvents(mode == Mode.LIVE, client, cache);
    this.poller =
        new MissedWebhookPoller(client, events, settings.eventsEvery(), () -> lookout, scheduler);
    this.signingSecrets = settings.keys().signingSecrets();
  }

  /**
   * Returns a node's payment settings for an account. Without one, only test workspaces have a
   * provider.
   */
  public static PaymentSettings settings(@Nullable StripeSettings settings, Scheduler scheduler) {
    if (settings == null) {
      return PaymentSettings.builtIn(scheduler.time());
    }
    StripeProvider provider = new StripeProvider(settings, scheduler);
    Providers providers =
        provider.mode == Mode.LIVE
            ? new Providers(Providers.builtIn(scheduler.time()).test(), provider)
            : new Providers(provider, null);
    // A bank may take its time, and buyers approve with their phones.
    return PaymentSettings.with(providers).answeredWithin(StripeApiClient.STEP_TIMEOUT);
  }

  /** Creates a provider for keys that the owner entered at run time. */
  public static ProviderChoice.Selection createSelection(
      StripeSettings settings, Scheduler scheduler) {
    return new ProviderChoice.Selection(
        new StripeProvider(settings, scheduler), StripeApiClient.STEP_TIMEOUT);
  }

  @Override
  public @Nullable String fault(Card card) {
    return card.number().startsWith(TOKEN)
        ? null
        : "Card payments are made on the order's page. Send the token that Stripe's script created"
            + " there, never the card number.";
  }

  @Override
  public @Nullable String amountFault(String currency, long amount) {
    return StripeAmount.validate(currency, amount);
  }

  @FunctionalInterface
  private interface StripeCall<T> {
    T execute() throws StripeException, InterruptedException;
  }

  /** Runs a call. Any Stripe error invalidates the cached status. */
  private <T> T callStripe(Charge charge, StripeCall<T> call) throws InterruptedException {
    if (charge.mode() != mode) {
      throw new IllegalArgumentException(
          "keys for " + mode + " cannot be used for " + charge.name());
    }
    try {
      return call.execute();
    } catch (StripeException e) {
      CachedPayment before = cache.get(charge.name());
      cache.invalidate(charge.name(), before == null ? charge.payment() : before.payment());
      if (DISPUTED.contains(String.valueOf(e.getCode()))) {
        throw NotDoneException.disputed();
      }
      throw new UnansweredException(
          "Stripe: " + e.getCode() + ", request " + e.getRequestId() + ".", e);
    }
  }

  /**
   * Runs a call that a user waits for. A wrong key is a definite rejection, not an unknown outcome.
   */
  private <T> T callStripeForUser(Charge charge, StripeCall<T> call) throws InterruptedException {
    return callStripe(
        charge,
        () -> {
          try {
            return call.execute();
          } catch (AuthenticationException _) {
            throw NotDoneException.refused();
          }
        });
  }

  @Override
  public void follow(Lookout other) {
    lookout = other;
  }

  @Override
  public long refused() {
    return counter.count();
  }

  @Override
  public MerchantAccount merchantAccount() {
    return account;
  }

  @Override
  public boolean supports(PaymentMethod method) {
    return true;
  }

  @Override
  public PaymentAttempt attemptOf(Charge charge) {
    return cache.attemptOf(charge.name());
  }

  @Override
  public void resumeAttempt(Charge charge, PaymentAttempt attempt) {
    cache.putAttempt(charge.name(), attempt);
  }

  @Override
  public List<ListedAttempt> listAttempts(Instant from, Instant to) throws InterruptedException {
    try {
      return StripeStatement.attemptsBetween(client, mode, from, to);
    } catch (StripeException e) {
      throw new UnansweredException("Stripe: " + e.getCode() + ".", e);
    }
  }

  @Override
  public Standing authorise(Charge charge, Card card) throws InterruptedException {
    return authorise(charge, card, List.of());
  }

  @Override
  public Standing authorise(Charge charge, Card card, List<PaymentMethod> methods)
      throws InterruptedException {
    String fault = StripeAmount.validate(charge.currency(), charge.amount());
    if (fault != null) {
      counter.onInvalidPrice(charge.name(), fault);
      throw NotDoneException.refused();
    }
    CachedPayment cacheEntry = cache.get(charge.name());
    if (cacheEntry != null && cacheEntry.standing() != null) {
      return cacheEntry.standing();
    }
    String knownPayment = cacheEntry == null ? "" : cacheEntry.payment();
    if (pacing.waitMillis() > maxBacklogMillis(charge)) {
      cache.invalidate(charge.name(), knownPayment);
      return new Pending();
    }
    return callStripeForUser(charge, () -> intents.authorise(charge, knownPayment, card, methods));
  }

  /**
   * The longest rate-limit backlog that a buyer joins: an abandoned call still uses its slot. Other
   * buyers retry in a second, and orders that expire soon get in first.
   */
  private static long maxBacklogMillis(Charge charge) {
    return charge.remainingMillis() < URGENT_MILLIS ? 2 * MAX_BACKLOG_MILLIS : MAX_BACKLOG_MILLIS;
  }

  @Override
  public Standing capture(Charge charge) throws InterruptedException {
    return callStripe(charge, () -> intents.capture(charge));
  }

  @Override
  public Standing giveUp(Charge charge) throws InterruptedException {
    String payment = paymentIdOf(charge);
    return payment.isEmpty()
        ? new Unknown()
        : callStripe(charge, () -> intents.cancel(charge, payment));
  }

  /**
   * Returns Stripe's ID of the order's payment; empty if there is none, or the shop collected it.
   */
  private String paymentIdOf(Charge charge) {
    CachedPayment cacheEntry = cache.get(charge.name());
    if (cacheEntry != null && !cacheEntry.payment().isEmpty()) {
      return cacheEntry.payment();
    }
    return charge.payment().startsWith(PAYMENT) ? charge.payment() : "";
  }

  @Override
  public boolean recognises(String payment) {
    return payment.startsWith(PAYMENT);
  }

  @Override
  public Standing find(Charge charge) throws InterruptedException {
    CachedPayment cacheEntry = cache.get(charge.name());
    if (cacheEntry != null && cacheEntry.standing() != null) {
      return cacheEntry.standing();
    }
    String payment = paymentIdOf(charge);
    return payment.isEmpty()
        ? new Unknown()
        : callStripe(charge, () -> intents.resolve(charge, client.fetchPayment(payment)));
  }

  @Override
  public Standing refund(Charge charge) throws InterruptedException {
    String payment = paymentIdOf(charge);
    return payment.isEmpty()
        ? new Unknown()
        : callStripeForRefund(charge, () -> intents.refund(charge, payment));
  }

  @Override
  public @Nullable PartRefund refundPart(Charge charge, long amount, Set<String> knownRefunds)
      throws InterruptedException {
    String payment = charge.payment();
    if (!payment.startsWith(PAYMENT) || !StripeAmount.canRefund(charge.currency(), amount)) {
      return null;
    }
    return callStripeForRefund(charge, () -> refunds.refundPart(charge, amount, knownRefunds));
  }

  private <T> T callStripeForRefund(Charge charge, StripeCall<T> call) throws InterruptedException {
    try {
      return callStripeForUser(charge, call);
    } catch (UnansweredException e) {
      StripeRefunds.throwIfRejected(e.getCause());
      throw e;
    }
  }

  @Override
  public Duration pace() {
    return pacing.paymentInterval();
  }

  @Override
  public SharedLimit rateLimit() {
    return pacing;
  }

  @Override
  public boolean prefersNotification(Charge charge) {
    return polls.prefersWebhook(charge);
  }

  @Override
  public boolean defersPoll(Charge charge) {
    CachedPayment cacheEntry = cache.get(charge.name());
    return (cacheEntry == null || cacheEntry.standing() == null) && polls.defers(charge);
  }

  @Override
  public boolean isBegun(Charge charge) {
    return cache.get(charge.name()) != null;
  }

  /** A payment's client secret begins with its ID. */
  @Override
  public void hearOfApproval(Charge charge, String approval) throws InterruptedException {
    if (isBegun(charge) || !approval.matches(SECRET)) {
      return;
    }
    try {
      PaymentIntent intent =
          client.fetchPayment(approval.substring(0, approval.indexOf("_secret_")));
      Map<String, String> names = intent.getMetadata();
      if (names != null && charge.idempotencyId().equals(names.get(StripeApiClient.PAYMENT))) {
        if (approval.equals(intent.getClientSecret())) {
          cache.putApproval(charge.name(), intent.getId());
        }
        intents.resolve(charge, intent);
      }
    } catch (StripeException e) {
      LOG.debug(
          "Could not look up the approval of {}; treating it as a new payment: {}",
          charge.name(),
          e.toString());
    }
  }

  @Override
  public CardForm cardForm() {
    return cardForm;
  }

  @Override
  public Listening listen(Consumer<OrderName> listener) {
    return sweep.start(listener);
  }

  @Override
  public Listening listen(PaymentNews news) {
    Listening subscription = events.addListener(news);
    Listening polling = poller.start();
    return () -> {
      polling.close();
      subscription.close();
    };
  }

  @Override
  public @Nullable String hear(Function<String, @Nullable String> header, byte[] body) {
    String signature = header.apply(StripeSignature.HEADER);
    long nowSeconds = TimeUnit.MILLISECONDS.toSeconds(time.millis());
    String fault = StripeSignature.verify(signature, body, signingSecrets, nowSeconds);
    if (fault != null) {
      return fault;
    }
    polls.onWebhook();
    try {
      events.handleAsync(StripeFields.parse(body));
    } catch (IllegalArgumentException e) {
      LOG.warn("A message signed by Stripe is not a valid event: {}", e.getMessage());
    }
    return null;
  }

  @Override
  public List<MadeRefund> refunds(Charge charge, String payment) throws InterruptedException {
    if (!payment.startsWith(PAYMENT)) {
      return List.of();
    }
    return callStripe(
        charge,
        () -> {
          List<MadeRefund> result = refunds.list(payment, charge.currency());
          if (result.stream().anyMatch(refund -> refund.state() == MadeRefund.State.FAILED)) {
            // It may be known as returned.
            cache.invalidate(charge.name(), payment);
          }
          return result;
        });
  }
}
