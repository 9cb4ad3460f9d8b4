package io.seatkeeper.server.payment;

import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.server.payment.method.MerchantAccount;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.pacing.SharedLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A payment service that charges buyers.
 *
 * <p>Calls may block. Each runs on its own virtual thread and is interrupted when it times out; it
 * must then end. A call that times out or throws leaves the payment's status unknown: nothing is
 * inferred from it, and {@link #find} is called later.
 *
 * <p>Any call may be repeated, by this node or another, even after its effect was undone. There is
 * one payment per idempotency id, whichever calls are made and however often. Each call returns the
 * payment's current status, which may not be the requested one.
 */
public interface PaymentProvider {
  /**
   * Validates a card. Returns a sentence that says what is wrong and what to do, or null if the
   * card can be tried.
   */
  @Nullable String fault(Card card);

  /**
   * Authorises an order's payment. A second call joins the first, even with a different card.
   *
   * @throws NotDoneException if the order has too little time left to start the payment, or the
   *     provider rejects the shop's keys or prices
   */
  Standing authorise(Charge charge, Card card) throws InterruptedException;

  /**
   * Like {@link #authorise(Charge, Card)}, with the token of a form that offered other methods
   * beside cards. An immediate method becomes {@link Standing.Taken} without a capture, but only
   * after {@link Standing.AwaitsBuyer}.
   */
  default Standing authorise(Charge charge, Card card, List<PaymentMethod> methods)
      throws InterruptedException {
    return authorise(charge, card);
  }

  /** The account that decides which methods the owner can enable; null if there are only cards. */
  default @Nullable MerchantAccount merchantAccount() {
    return null;
  }

  /** Whether the provider's form can offer a method. */
  default boolean supports(PaymentMethod method) {
    return false;
  }

  /**
   * The payment whose status was last returned for a charge, unless it is by card. The order
   * records it before the buyer can approve it. Returns immediately.
   */
  default PaymentAttempt attemptOf(Charge charge) {
    return PaymentAttempt.NONE;
  }

  /**
   * Passes on the attempt that an order has recorded, so that {@link #find} knows it on any node.
   */
  default void resumeAttempt(Charge charge, PaymentAttempt attempt) {}

  /**
   * Lists the attempts of a period that have taken money or still may, including those of other
   * installations on the same account. A restored cluster looks for those that it has lost.
   */
  default List<ListedAttempt> listAttempts(Instant from, Instant to) throws InterruptedException {
    return List.of();
  }

  /**
   * An attempt as the provider knows it.
   *
   * @param returnUrl where the bank sends the buyer; empty unless the payment awaits its buyer
   */
  record ListedAttempt(Charge charge, PaymentAttempt attempt, String returnUrl) {
    /** Keeps the order key in the URL out of logs. */
    @Override
    public String toString() {
      return attempt.toString();
    }
  }

  /**
   * Captures the authorised amount. If the capture is declined, the authorisation is over, and from
   * then on {@link #find} returns {@link Standing.GivenUp}, never {@link Standing.Declined}: the
   * seats are released by the payment's reference. A declined payment has no reference, and could
   * be an attempt made alongside the shop's own payment.
   */
  Standing capture(Charge charge) throws InterruptedException;

  /** Voids the authorisation. */
  Standing giveUp(Charge charge) throws InterruptedException;

  /**
   * Refunds the captured amount. While the refund is pending, the payment stays {@link
   * Standing.Taken}.
   *
   * @throws NotDoneException if the buyer's bank is disputing the payment, or the provider rejects
   *     the shop's keys
   */
  Standing refund(Charge charge) throws InterruptedException;

  /**
   * Refunds part of the captured amount. If the provider has already made a refund that the order
   * does not know of, its response was lost: that refund is returned, and no new one is made.
   *
   * @param amount in minor units
   * @param knownRefunds the references of the payment's refunds that the order knows of
   * @return null if the provider only makes full refunds, or has no such payment
   */
  default @Nullable PartRefund refundPart(Charge charge, long amount, Set<String> knownRefunds)
      throws InterruptedException {
    return null;
  }

  /**
   * Whether a payment's reference can be one of this provider's. Staff are not offered a refund
   * through the provider for any other. Returns immediately.
   */
  default boolean recognises(String payment) {
    return true;
  }

  /** Returns the payment's status without changing it. */
  Standing find(Charge charge) throws InterruptedException;

  /**
   * Registers a listener that is called whenever a payment's status may differ from the one last
   * returned, for example after a webhook from the provider. The listener may be called more than
   * once, early, late or not at all, and returns immediately.
   *
   * @return a handle that unregisters the listener
   */
  Listening listen(Consumer<OrderName> listener);

  /**
   * Registers a listener for later changes to payments and refunds, and for disputes. If a provider
   * does not report these, people have to handle them manually.
   *
   * @return a handle that unregisters the listener
   */
  default Listening listen(PaymentNews news) {
    return () -> {};
  }

  /**
   * Receives a message that the provider's service sent to a node at {@code POST
   * /v1/payments/webhook}. Returns immediately.
   *
   * @param header looks up a request header
   * @param body the raw request body
   * @return a sentence that says why the message is not authentic; null if it is accepted
   */
  default @Nullable String hear(Function<String, @Nullable String> header, byte[] body) {
    return "This node expects no messages from a payment provider.";
  }

  /**
   * Returns all refunds of a payment with their current status, without changing any; empty if the
   * provider cannot tell.
   *
   * @param payment the provider's reference for one of the order's payments
   */
  default List<MadeRefund> refunds(Charge charge, String payment) throws InterruptedException {
    return List.of();
  }

  /**
   * Validates an amount. Returns a sentence for whoever sets prices that says why the provider
   * could not charge it, or null if it can.
   *
   * @param currency ISO 4217
   * @param amount in minor units
   */
  default @Nullable String amountFault(String currency, long amount) {
    return null;
  }

  /**
   * The current minimum interval between the starts of two payments on this node; buyers queue in
   * the meantime. Zero from the outset if the provider accepts any number of payments at once.
   */
  default Duration pace() {
    return Duration.ZERO;
  }

  /** The account's rate limit, which the nodes divide among themselves; null for none. */
  default @Nullable SharedLimit rateLimit() {
    return null;
  }

  /**
   * Whether to leave out a routine check of an open order whose buyer was sent to a bank, to save
   * the provider's rate limit. The next check is due within a minute. Returns immediately.
   */
  default boolean defersPoll(Charge charge) {
    return false;
  }

  /**
   * Whether a buyer who returns from a bank is better served by the provider's notification than by
   * a query, because queries are queueing. Returns immediately.
   */
  default boolean prefersNotification(Charge charge) {
    return false;
  }

  /**
   * Whether a payment has started for a charge, as far as this node knows, so that nobody queues
   * twice. Returns immediately.
   */
  default boolean isBegun(Charge charge) {
    return false;
  }

  /**
   * Notifies the provider that a buyer has approved a payment, which another node may have started.
   * From then on {@link #isBegun} knows of that payment.
   *
   * @param approval the secret of {@link Standing.AwaitsBuyer} as the buyer sent it back; this is
   *     untrusted input and may be anything
   */
  default void hearOfApproval(Charge charge, String approval) throws InterruptedException {}

  /**
   * Supplies the lookout that says when to poll the provider's service for missed notifications.
   */
  default void follow(Lookout lookout) {}

  /**
   * The number of calls rejected through no fault of the buyer, as when the shop's keys or prices
   * are wrong. When it rises, the {@link #merchantAccount} is checked.
   */
  default long refused() {
    return 0;
  }

  /**
   * The card form that the built-in page uses for this provider; null if the page takes no cards
   * for it.
   */
  default @Nullable CardForm cardForm() {
    return null;
  }

  /** A listener's registration. Closing it ends the calls. */
  @FunctionalInterface
  interface Listening extends AutoCloseable {
    @Override
    void close();
  }
}
