package io.seatkeeper.server.payment.routes;

import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PartRefund;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.UnansweredException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A provider of iDEAL payments, whose refunds are pending until a test ends them. Price differences
 * are paid by card.
 */
public final class ScriptedBank implements PaymentProvider {
  /** The token of a payment that waits for {@link #arrive}, and cannot be cancelled. */
  public static final String SLOW = "slow-payment";

  /** The token of a payment that succeeds at once. */
  public static final String QUICK = "quick-payment";

  /** The token of a payment that gets no answer. */
  public static final String SILENT = "silent-payment";

  /** The token of a card that is declined. */
  static final String DECLINED = "declined-payment";

  /** A token that the bank does not know. */
  static final String UNKNOWN = "unknown-token";

  private final Map<OrderName, Standing> payments = new HashMap<>();
  private final Map<String, List<MadeRefund>> refunds = new HashMap<>();
  private final Map<OrderName, Integer> lookups = new HashMap<>();
  private final Map<String, RuntimeException> refundFailures = new HashMap<>();
  private final Map<String, Integer> refundAttempts = new HashMap<>();
  private final Set<OrderName> unlisted = new HashSet<>();
  private final Set<OrderName> unreachable = new HashSet<>();
  private final List<PaymentNews> listeners = new CopyOnWriteArrayList<>();

  public PaymentSettings settings() {
    return PaymentSettings.with(new Providers(this, null));
  }

  private static String paymentOf(OrderName order) {
    return "pi_" + order.reference() + (order.difference().isEmpty() ? "" : "_more");
  }

  /** The money arrives without a notification. */
  synchronized void arriveSilently(OrderName order) {
    payments.put(order, new Standing.Taken(paymentOf(order)));
  }

  /** From now on, requests for the order's refunds get no answer. */
  synchronized void stopListingRefunds(OrderName order) {
    unlisted.add(order);
  }

  /** From now on, lookups of the order's payment get no answer. */
  synchronized void stopAnswering(OrderName order) {
    unreachable.add(order);
  }

  synchronized void answerAgain(OrderName order) {
    unreachable.remove(order);
  }

  /** Has every attempt to refund the order fail so; null lets them through again. */
  synchronized void failRefunds(OrderName order, @Nullable RuntimeException failure) {
    refundFailures.compute(paymentOf(order), (_, _) -> failure);
  }

  synchronized int refundAttempts(OrderName order) {
    return refundAttempts.getOrDefault(paymentOf(order), 0);
  }

  synchronized int lookupCount(OrderName order) {
    return lookups.getOrDefault(order, 0);
  }

  public synchronized void arrive(OrderName order) {
    Standing taken = new Standing.Taken(paymentOf(order));
    payments.put(order, taken);
    listeners.forEach(listener -> listener.payment(order, taken));
  }

  /** Ends an order's refunds without a notification. */
  public synchronized void endRefunds(OrderName order, MadeRefund.State state) {
    refundsOf(paymentOf(order))
        .replaceAll(refund -> new MadeRefund(refund.refund(), refund.amount(), state));
  }

  synchronized List<Long> refundAmounts(OrderName order) {
    return refundsOf(paymentOf(order)).stream().map(MadeRefund::amount).toList();
  }

  void dispute(OrderName order) throws InterruptedException {
    dispute(order, "du_1", Dispute.State.OPEN);
  }

  void dispute(OrderName order, String id, Dispute.State state) throws InterruptedException {
    dispute(order, id, state, 100);
  }

  void dispute(OrderName order, String id, Dispute.State state, long amount)
      throws InterruptedException {
    for (PaymentNews listener : listeners) {
      listener.dispute(
          order, new Dispute(id, paymentOf(order), state, "fraudulent", amount, "EUR", 0, null));
    }
  }

  /** Staff refund at the provider; {@link #reportRefunds} sends the notification. */
  synchronized void refundInDashboard(OrderName order, long amount) {
    List<MadeRefund> all = refundsOf(paymentOf(order));
    all.add(new MadeRefund("re_dashboard" + all.size(), amount, MadeRefund.State.RETURNED));
  }

  void reportRefunds(OrderName order) throws InterruptedException {
    for (PaymentNews listener : listeners) {
      listener.refund(order, paymentOf(order));
    }
  }

  private List<MadeRefund> refundsOf(String payment) {
    return refunds.computeIfAbsent(payment, _ -> new ArrayList<>());
  }

  @Override
  public @Nullable String fault(Card card) {
    return null;
  }

  @Override
  public synchronized Standing authorise(Charge charge, Card card) {
    if (card.number().equals(SILENT)) {
      throw new UnansweredException("The bank is down.");
    }
    if (card.number().equals(UNKNOWN)) {
      throw NotDoneException.unknownToken();
    }
    if (card.number().equals(DECLINED)) {
      return new Standing.Declined();
    }
    return payments.computeIfAbsent(
        charge.name(),
        order ->
            card.number().equals(SLOW)
                ? new Standing.AwaitsBuyer("secret")
                : new Standing.Taken(paymentOf(order)));
  }

  @Override
  public synchronized PaymentAttempt attemptOf(Charge charge) {
    return payments.containsKey(charge.name())
        ? new PaymentAttempt(paymentOf(charge.name()), "ideal")
        : PaymentAttempt.NONE;
  }

  @Override
  public Standing capture(Charge charge) {
    return find(charge);
  }

  @Override
  public Standing giveUp(Charge charge) {
    return find(charge);
  }

  @Override
  public Standing refund(Charge charge) {
    String payment = paymentOf(charge.name());
    PartRefund whole = findOrStartRefund(payment, charge.amount(), Set.of());
    return whole.finished() ? new Standing.Returned(payment, whole.refund()) : find(charge);
  }

  @Override
  public PartRefund refundPart(Charge charge, long amount, Set<String> known) {
    return findOrStartRefund(charge.payment(), amount, known);
  }

  private synchronized PartRefund findOrStartRefund(
      String payment, long amount, Set<String> known) {
    refundAttempts.merge(payment, 1, Integer::sum);
    RuntimeException failure = refundFailures.get(payment);
    if (failure != null) {
      throw failure;
    }
    List<MadeRefund> all = refundsOf(payment);
    for (MadeRefund refund : all) {
      if (refund.state() != MadeRefund.State.FAILED && !known.contains(refund.refund())) {
        return new PartRefund(
            refund.refund(), refund.amount(), refund.state() == MadeRefund.State.RETURNED);
      }
    }
    String refund = "re_" + payment + all.size();
    all.add(new MadeRefund(refund, amount, MadeRefund.State.UNDER_WAY));
    return new PartRefund(refund, amount, false);
  }

  @Override
  public synchronized List<MadeRefund> refunds(Charge charge, String payment) {
    if (unlisted.contains(charge.name())) {
      throw new UnansweredException("The bank is down.");
    }
    return List.copyOf(refundsOf(payment));
  }

  @Override
  public synchronized Standing find(Charge charge) {
    lookups.merge(charge.name(), 1, Integer::sum);
    if (unreachable.contains(charge.name())) {
      throw new UnansweredException("The bank is down.");
    }
    return payments.getOrDefault(charge.name(), new Standing.Unknown());
  }

  @Override
  public Listening listen(Consumer<OrderName> listener) {
    return () -> {};
  }

  @Override
  public Listening listen(PaymentNews news) {
    listeners.add(news);
    return () -> listeners.remove(news);
  }
}
