package io.seatkeeper.server.model;

import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PartRefund;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.TestProvider;
import io.seatkeeper.server.payment.method.MerchantAccount;
import io.seatkeeper.server.payment.method.PaymentMethod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The test provider, whose buyers go to a bank first if their form offers another method. */
final class RedirectingProvider implements PaymentProvider, MerchantAccount {
  final ProviderRefunds refunds;

  private final TestProvider cards;

  /** By idempotency id. */
  private final Map<String, PaymentAttempt> attempts = new ConcurrentHashMap<>();

  /** The status of the attempts that have not been approved, by idempotency id. */
  private final Map<String, Standing> unapproved = new ConcurrentHashMap<>();

  private final List<PaymentNews> listeners = new CopyOnWriteArrayList<>();

  /** The reference of each order's latest payment. */
  private final Map<String, String> latestPayments = new ConcurrentHashMap<>();

  RedirectingProvider(TimeSource time) {
    this.cards = new TestProvider(time);
    this.refunds = new ProviderRefunds(time);
  }

  void approve(String secret) {
    unapproved.remove(secret);
  }

  String latestPayment(String order) {
    return latestPayments.getOrDefault(order, "");
  }

  void reportRefunds(OrderName order, String payment) {
    report(listener -> listener.refund(order, payment));
  }

  void reportDispute(OrderName order, Dispute dispute) {
    report(listener -> listener.dispute(order, dispute));
  }

  private interface News {
    void tell(PaymentNews listener) throws InterruptedException;
  }

  /** Reports twice, and returns once the node has handled it. */
  private void report(News news) {
    try {
      for (PaymentNews listener : listeners) {
        news.tell(listener);
        news.tell(listener);
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public List<MadeRefund> refunds(Charge charge, String payment) {
    return refunds.of(payment);
  }

  @Override
  public boolean recognises(String payment) {
    return cards.recognises(payment);
  }

  @Override
  public boolean supports(PaymentMethod method) {
    return true;
  }

  @Override
  public Standing authorise(Charge charge, Card card, List<PaymentMethod> offered)
      throws InterruptedException {
    String id = charge.idempotencyId();
    if (offered.isEmpty()) {
      return authorise(charge, card);
    }
    unapproved.put(id, new Standing.AwaitsBuyer(id));
    String payment = ((Standing.Authorised) authorise(charge, card)).payment();
    attempts.put(id, new PaymentAttempt(payment, offered.getFirst().apiName()));
    if (offered.getFirst().isImmediate()) {
      cards.capture(charge);
    }
    return find(charge);
  }

  @Override
  public Standing authorise(Charge charge, Card card) throws InterruptedException {
    Standing standing = cards.authorise(charge, card);
    if (standing instanceof Standing.Authorised(String payment)) {
      latestPayments.put(charge.name().reference(), payment);
    }
    return standing;
  }

  @Override
  public PaymentAttempt attemptOf(Charge charge) {
    return attempts.getOrDefault(charge.idempotencyId(), PaymentAttempt.NONE);
  }

  @Override
  public Standing find(Charge charge) {
    Standing approved = cards.find(charge);
    return unapproved.getOrDefault(charge.idempotencyId(), approved);
  }

  @Override
  public Standing giveUp(Charge charge) {
    Standing cancelled = new Standing.GivenUp(attemptOf(charge).payment());
    return unapproved.replace(charge.idempotencyId(), cancelled) == null
        ? cards.giveUp(charge)
        : cancelled;
  }

  @Override
  public @Nullable String fault(Card card) {
    return cards.fault(card);
  }

  @Override
  public Standing capture(Charge charge) {
    return cards.capture(charge);
  }

  @Override
  public Standing refund(Charge charge) {
    Standing standing = cards.find(charge);
    return standing instanceof Standing.Taken(String payment)
        ? new Standing.Returned(
            payment, refunds.findOrMake(payment, charge.amount(), Set.of()).refund())
        : standing;
  }

  @Override
  public @Nullable PartRefund refundPart(Charge charge, long amount, Set<String> known) {
    if (!cards.find(charge).equals(new Standing.Taken(charge.payment()))) {
      return null;
    }
    MadeRefund refund = refunds.findOrMake(charge.payment(), amount, known);
    return new PartRefund(refund.refund(), refund.amount(), true);
  }

  @Override
  public Listening listen(Consumer<OrderName> listener) {
    return cards.listen(listener);
  }

  @Override
  public Listening listen(PaymentNews news) {
    listeners.add(news);
    return () -> listeners.remove(news);
  }

  @Override
  public MerchantAccount merchantAccount() {
    return this;
  }

  @Override
  public String id() {
    return "model";
  }

  @Override
  public Capabilities capabilities() {
    return new Capabilities("NL", Map.of());
  }

  @Override
  public Domain findDomain(String host) {
    return new Domain(DomainStatus.ACTIVE, "");
  }

  @Override
  public Domain registerDomain(String host) {
    return findDomain(host);
  }
}
