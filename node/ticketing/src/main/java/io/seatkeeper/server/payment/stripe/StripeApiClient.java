package io.seatkeeper.server.payment.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.PermissionException;
import com.stripe.exception.RateLimitException;
import com.stripe.exception.StripeException;
import com.stripe.model.HasId;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.model.StripeCollection;
import com.stripe.model.StripeError;
import com.stripe.model.StripeSearchResult;
import com.stripe.net.RequestOptions;
import com.stripe.net.StripeResponse;
import com.stripe.param.EventListParams;
import com.stripe.param.PaymentIntentCancelParams;
import com.stripe.param.PaymentIntentCancelParams.CancellationReason;
import com.stripe.param.PaymentIntentConfirmParams;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentListParams;
import com.stripe.param.PaymentIntentRetrieveParams;
import com.stripe.param.PaymentIntentSearchParams;
import com.stripe.param.PaymentIntentUpdateParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.RefundListParams;
import com.stripe.service.EventService;
import com.stripe.service.PaymentIntentService;
import com.stripe.service.RefundService;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.processing.PaymentClock;
import io.seatkeeper.server.payment.stripe.IdempotencyKeySequence.Duplicate;
import io.seatkeeper.server.payment.stripe.StripePacing.Endpoint;
import io.seatkeeper.server.retry.RetryAfter;
import io.seatkeeper.server.retry.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The Stripe API calls that payments need, each kind paced to the account's rate limit. */
final class StripeApiClient {
  static final String EVENT = "seatkeeper_event";
  static final String ORDER = "seatkeeper_order";
  static final String PAYMENT = "seatkeeper_payment";
  static final String DIFFERENCE = "seatkeeper_difference";
  private static final String KIND = "seatkeeper_kind";
  private static final String METHOD = "payment_method";

  /** One deadline over all calls that a step takes. */
  static final Duration STEP_TIMEOUT = Duration.ofSeconds(25);

  private static final Duration CONNECT = Duration.ofSeconds(3);
  private static final Duration READ = Duration.ofSeconds(20);
  private static final long PAGE = 100;
  private static final int TRIES = 6;
  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofMillis(500), Duration.ofSeconds(8));

  /** Another call about the same payment ends in a moment. */
  private static final RetryPolicy LOCK_RETRIES =
      new RetryPolicy(Duration.ofMillis(250), Duration.ofMillis(250));

  private static final int BUSY = 409;
  private static final String LOCKED = "lock_timeout";

  private static final String WAITING = "status:'requires_capture'";
  private static final String DIFFERENCES_TAKEN =
      "status:'succeeded' AND metadata['" + KIND + "']:'difference' AND created>";

  static {
    // The library uses the JDK's connection pool, which keeps only five idle connections unless
    // this property is set before its first use. A rush would need a TLS handshake for most calls.
    System.getProperties().putIfAbsent("http.maxConnections", "2048");
    // Otherwise it stores an identifier in the home folder, and reports on each call with the next.
    Stripe.enableTelemetry = false;
  }

  private final PaymentIntentService intents;
  private final RefundService refunds;
  private final EventService events;
  private final StripePacing pacing;
  private final PaymentClock clock;
  private final AccountErrorCounter counter;
  private final IdempotencyKeySequence keys;

  @FunctionalInterface
  interface Call<T> {
    T execute() throws StripeException;
  }

  StripeApiClient(
      StripeKeys keys,
      String address,
      StripePacing pacing,
      PaymentClock clock,
      AccountErrorCounter counter) {
    this.clock = clock;
    this.counter = counter;
    this.keys = new IdempotencyKeySequence(clock);
    StripeClient client = connect(keys, address, READ);
    this.intents = client.v1().paymentIntents();
    this.refunds = client.v1().refunds();
    this.events = client.v1().events();
    this.pacing = pacing;
  }

  /** The library does not retry, because its pauses ignore interrupts. */
  static StripeClient connect(StripeKeys keys, String address, Duration readTimeout) {
    return StripeClient.builder()
        .setApiKey(keys.secret())
        .setApiBase(address)
        .setConnectTimeout((int) CONNECT.toMillis())
        .setReadTimeout((int) readTimeout.toMillis())
        .setMaxNetworkRetries(0)
        .build();
  }

  /** Makes a rate-limited call, and retries if Stripe was busy: such a call had no effect. */
  private <T> T callWithRetry(Endpoint kind, Call<T> call)
      throws StripeException, InterruptedException {
    StripeRateLimiter limiter = pacing.limiter(kind);
    for (int attempt = 1; true; attempt++) {
      limiter.await(clock);
      Duration delay;
      try {
        T response = call.execute();
        limiter.recordResponse(false);
        return response;
      } catch (StripeException e) {
        boolean locked = LOCKED.equals(e.getCode());
        boolean tooMany = e instanceof RateLimitException && !locked;
        limiter.recordResponse(tooMany);
        boolean busy = tooMany || locked || Integer.valueOf(BUSY).equals(status(e));
        delay = (locked ? LOCK_RETRIES : RETRIES).delay(attempt, retryAfter(e));
        // A buyer is waiting. After a longer delay, reconciliation takes over.
        if (!busy || attempt == TRIES || delay.compareTo(RETRIES.maxDelay()) > 0) {
          countAccountError(kind, e);
          throw e;
        }
      }
      clock.pause(delay.toNanos());
    }
  }

  private Duration retryAfter(StripeException e) {
    StripeError error = e.getStripeError();
    StripeResponse response = error == null ? null : error.getLastResponse();
    return response == null
        ? Duration.ZERO
        : RetryAfter.parse(
            response.headers().firstValue(RetryAfter.HEADER).orElse(null), clock.instant());
  }

  private void countAccountError(Endpoint kind, StripeException e) {
    // Without the right to read events one can sell.
    if (AccountErrorCounter.isKeyError(e)
        && !(kind == Endpoint.EVENTS && e instanceof PermissionException)) {
      counter.onKeyRejected(e);
    }
  }

  private static @Nullable Integer status(StripeException e) {
    return e.getStatusCode();
  }

  /**
   * Returns the order's only payment, created by this call or an earlier one, whose options it then
   * has. A payment that a failed call created has no card, so nobody can pay it.
   */
  PaymentIntent createPayment(Charge charge, PaymentIntentOptions options)
      throws StripeException, InterruptedException {
    PaymentIntent intent =
        keys.sendOnce(
            charge.idempotencyId() + ":create",
            Duplicate.HARMLESS,
            key -> createOrReplay(charge, options, key));
    boolean repeated = IdempotencyKeySequence.isReplayed(intent.getLastResponse());
    // A repeated answer is the first one, whatever has become of the payment since.
    return repeated ? fetchPayment(intent.getId()) : intent;
  }

  /**
   * The key does not depend on the form, so that two forms cannot make two payments. If another
   * form has used it, Stripe reveals the outcome only to the same request, so the other forms are
   * tried. They have no effect under a used key. A search or a list might miss a new payment.
   */
  private PaymentIntent createOrReplay(
      Charge charge, PaymentIntentOptions options, RequestOptions key)
      throws StripeException, InterruptedException {
    try {
      return create(charge, options, key);
    } catch (IdempotencyException clash) {
      for (PaymentIntentOptions other : options.alternatives(charge)) {
        try {
          return create(charge, other, key);
        } catch (IdempotencyException _) {
          // It was not this form either.
        }
      }
      throw clash;
    }
  }

  /** The request for a form must never change, or a node could not repeat another release's. */
  private PaymentIntent create(Charge charge, PaymentIntentOptions options, RequestOptions key)
      throws StripeException, InterruptedException {
    PaymentIntentCreateParams.Builder params =
        PaymentIntentCreateParams.builder()
            .setAmount(StripeAmount.fromMinorUnits(charge.currency(), charge.amount()))
            .setCurrency(charge.currency().toLowerCase(Locale.ROOT))
            .putAllExtraParam(options.toParams())
            .putMetadata(EVENT, charge.name().event())
            .putMetadata(ORDER, charge.name().reference())
            .putMetadata(PAYMENT, charge.idempotencyId());
    if (!charge.name().difference().isEmpty()) {
      params.putMetadata(DIFFERENCE, charge.name().difference()).putMetadata(KIND, "difference");
    }
    return callWithRetry(Endpoint.CREATE, () -> intents.create(params.build(), key));
  }

  /** Gives a payment that is not confirmed yet the options of another form. */
  void update(String payment, PaymentIntentOptions options)
      throws StripeException, InterruptedException {
    PaymentIntentUpdateParams params =
        PaymentIntentUpdateParams.builder().putAllExtraParam(options.toParams()).build();
    var _ = callWithRetry(Endpoint.CREATE, () -> intents.update(payment, params));
  }

  PaymentIntent fetchPayment(String payment) throws StripeException, InterruptedException {
    return callWithRetry(Endpoint.READ, () -> intents.retrieve(payment));
  }

  PaymentIntent fetchPaymentWithMethod(String payment)
      throws StripeException, InterruptedException {
    PaymentIntentRetrieveParams params =
        PaymentIntentRetrieveParams.builder().addExpand(METHOD).build();
    return callWithRetry(Endpoint.READ, () -> intents.retrieve(payment, params));
  }

  /** Confirms a payment with the page's confirmation token, which includes the return URL. */
  PaymentIntent confirm(String payment, String token, PaymentIntentOptions options)
      throws StripeException, InterruptedException {
    PaymentIntentConfirmParams.Builder params =
        PaymentIntentConfirmParams.builder().setConfirmationToken(token);
    if (!options.isCardsOnly()) {
      params.addExpand(METHOD);
    }
    return callWithRetry(Endpoint.CONFIRM, () -> intents.confirm(payment, params.build()));
  }

  PaymentIntent capture(String payment) throws StripeException, InterruptedException {
    return callWithRetry(Endpoint.CAPTURE, () -> intents.capture(payment));
  }

  PaymentIntent cancel(String payment) throws StripeException, InterruptedException {
    PaymentIntentCancelParams params =
        PaymentIntentCancelParams.builder()
            .setCancellationReason(CancellationReason.ABANDONED)
            .build();
    return callWithRetry(Endpoint.CANCEL, () -> intents.cancel(payment, params));
  }

  /** All refunds of a payment, the newest first. */
  List<Refund> listRefunds(String payment) throws StripeException, InterruptedException {
    RefundListParams params =
        RefundListParams.builder().setPaymentIntent(payment).setLimit(PAGE).build();
    return callWithRetry(Endpoint.LIST, () -> refunds.list(params)).getData();
  }

  /** Refunds the remainder of a payment. Stripe rejects a second such refund. */
  Refund refund(String payment, String key) throws StripeException, InterruptedException {
    RefundCreateParams params = RefundCreateParams.builder().setPaymentIntent(payment).build();
    return refund(params, key, Duplicate.HARMLESS);
  }

  /** Refunds part of a payment. The caller must check the existing refunds first. */
  Refund refund(String payment, long amount, String key)
      throws StripeException, InterruptedException {
    RefundCreateParams params =
        RefundCreateParams.builder().setPaymentIntent(payment).setAmount(amount).build();
    return refund(params, key, Duplicate.COSTLY);
  }

  private Refund refund(RefundCreateParams params, String name, Duplicate duplicate)
      throws StripeException, InterruptedException {
    return keys.sendOnce(
        name, duplicate, key -> callWithRetry(Endpoint.REFUND, () -> refunds.create(params, key)));
  }

  /**
   * Returns the account's uncaptured payments, including other shops'. The latest may be missing
   * for a while.
   */
  List<PaymentIntent> searchUncaptured() throws StripeException, InterruptedException {
    return search(WAITING);
  }

  /**
   * Returns the captured price differences since a time. Nothing else reconciles those orders if a
   * node dies before it records the payment.
   */
  List<PaymentIntent> searchPaidDifferences(Instant since)
      throws StripeException, InterruptedException {
    return search(DIFFERENCES_TAKEN + since.getEpochSecond());
  }

  private List<PaymentIntent> search(String query) throws StripeException, InterruptedException {
    List<PaymentIntent> results = new ArrayList<>();
    StripeSearchResult<PaymentIntent> page;
    String next = null;
    do {
      PaymentIntentSearchParams params =
          PaymentIntentSearchParams.builder().setQuery(query).setLimit(PAGE).setPage(next).build();
      page = callWithRetry(Endpoint.SEARCH, () -> intents.search(params));
      results.addAll(page.getData());
      next = page.getNextPage();
    } while (Boolean.TRUE.equals(page.getHasMore()));
    return results;
  }

  /**
   * Returns a page of raw events, newest first. Stripe keeps them for 30 days.
   *
   * @param undelivered whether to list only events that no webhook accepted
   * @param after list only events newer than this one; empty for the newest
   * @param before list only events older than this one; empty for no limit
   */
  StripeFields listEvents(
      Collection<String> types, boolean undelivered, String after, String before)
      throws StripeException, InterruptedException {
    EventListParams.Builder params =
        EventListParams.builder().addAllType(List.copyOf(types)).setLimit(PAGE);
    if (undelivered) {
      params.setDeliverySuccess(false);
    }
    if (!after.isEmpty()) {
      params.setEndingBefore(after);
    }
    if (!before.isEmpty()) {
      params.setStartingAfter(before);
    }
    String text =
        callWithRetry(Endpoint.EVENTS, () -> events.list(params.build())).getLastResponse().body();
    return StripeFields.parse(text.getBytes(UTF_8));
  }

  /** All payments that were created since a time. Unlike a search, a list is never behind. */
  List<PaymentIntent> paymentsSince(Instant since) throws StripeException, InterruptedException {
    return listPayments(since, null, List.of());
  }

  /** The same with their methods, which a key for cards alone may not be permitted to read. */
  List<PaymentIntent> paymentsWithMethods(Instant from, @Nullable Instant to)
      throws StripeException, InterruptedException {
    List<PaymentIntent> plainIntents = listPayments(from, to, List.of());
    boolean needed =
        plainIntents.stream()
            .anyMatch(intent ->
                StaleAuthorisationSweep.orderNameOf(intent) != null
                    && intent.getPaymentMethodTypes().size() > 1);
    return needed ? listPayments(from, to, List.of("data." + METHOD)) : plainIntents;
  }

  private List<PaymentIntent> listPayments(Instant from, @Nullable Instant to, List<String> expand)
      throws StripeException, InterruptedException {
    PaymentIntentListParams.Builder params =
        PaymentIntentListParams.builder()
            .setCreated(
                PaymentIntentListParams.Created.builder()
                    .setGte(from.getEpochSecond())
                    .setLte(to == null ? null : to.getEpochSecond())
                    .build())
            .setLimit(PAGE);
    expand.forEach(params::addExpand);
    return fetchAllPages(after -> () -> intents.list(params.setStartingAfter(after).build()));
  }

  List<Refund> refundsSince(Instant since) throws StripeException, InterruptedException {
    RefundListParams.Builder params =
        RefundListParams.builder()
            .setCreated(RefundListParams.Created.builder().setGte(since.getEpochSecond()).build())
            .setLimit(PAGE);
    return fetchAllPages(after -> () -> refunds.list(params.setStartingAfter(after).build()));
  }

  private <T extends HasId> List<T> fetchAllPages(
      Function<@Nullable String, Call<StripeCollection<T>>> pages)
      throws StripeException, InterruptedException {
    List<T> items = new ArrayList<>();
    StripeCollection<T> page;
    do {
      page =
          callWithRetry(
              Endpoint.LIST, pages.apply(items.isEmpty() ? null : items.getLast().getId()));
      items.addAll(page.getData());
    } while (Boolean.TRUE.equals(page.getHasMore()) && !page.getData().isEmpty());
    return items;
  }
}
