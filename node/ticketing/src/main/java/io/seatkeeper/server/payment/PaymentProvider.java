package io.seatkeeper.server.payment;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Who takes the buyers' money.
 *
 * <p>Calls may block; each runs on a virtual thread of its own and is interrupted when its time is
 * over, whereupon it must end. A call that ends late or throws leaves the payment unknown: nobody
 * concludes anything from it, and {@link #find} is asked later.
 *
 * <p>Every call may come again, from this node or from another, also after its effect was undone:
 * under one idempotency id there is one payment, whatever is asked how often. Each answers where
 * the payment stands then, which need not be what was wished for.
 */
public interface PaymentProvider {
  /** What is wrong with a card, in a sentence that says what to do; null when it can be tried. */
  @Nullable String fault(Card card);

  /**
   * Reserves an order's money. A second call joins the first, also with another card.
   *
   * @throws NotDoneException when too little of the order's time is left to begin with it, or the
   *     provider refuses the shop's keys or prices
   */
  Standing authorise(Charge charge, Card card) throws InterruptedException;

  /**
   * Takes what is reserved. When that is declined the reservation is over, and {@link #find}
   * answers {@link Standing.GivenUp} from then on, never {@link Standing.Declined}: the places are
   * freed by its reference. A declined payment has none, and could be one beside the shop's own.
   */
  Standing capture(Charge charge) throws InterruptedException;

  /** Gives up what is reserved. */
  Standing giveUp(Charge charge) throws InterruptedException;

  /**
   * Returns what was taken; a payment whose refund is under way stays taken until it is returned.
   *
   * @throws NotDoneException when the buyer's bank is taking the money back, or the provider
   *     refuses the shop's keys
   */
  Standing refund(Charge charge) throws InterruptedException;

  /**
   * Returns a part of what was taken. When it has made a refund that the order does not know, its
   * answer was lost: that one is answered, and no other made.
   *
   * @param amount in minor units
   * @param known the references of the payment's refunds that the order knows
   * @return null where it returns whole payments only, or has no such payment
   */
  default @Nullable PartRefund refundPart(Charge charge, long amount, Set<String> known)
      throws InterruptedException {
    return null;
  }

  /** Where the payment stands, without changing it. */
  Standing find(Charge charge) throws InterruptedException;

  /**
   * Has a listener called whenever a payment may stand elsewhere than its caller was told: the
   * provider's webhook, for one. It may be called more than once, early, late or not at all, and
   * returns at once.
   *
   * @return ends the calls
   */
  Listening listen(Consumer<OrderName> listener);

  /**
   * Has somebody told what becomes of payments and refunds later, and of disputes. A provider that
   * tells nothing of that kind leaves it to people.
   *
   * @return ends the calls
   */
  default Listening listen(PaymentNews news) {
    return () -> {};
  }

  /**
   * Takes a message that the provider's own service sends to a node: {@code POST
   * /v1/payments/webhook}. Returns at once.
   *
   * @param header finds a header of the request
   * @param body as it came
   * @return why it is not genuine, in a sentence; null when it is taken
   */
  default @Nullable String hear(Function<String, @Nullable String> header, byte[] body) {
    return "This node expects no messages from a payment provider.";
  }

  /**
   * All refunds of a payment as they stand, without changing any; empty where it cannot tell.
   *
   * @param payment the provider's reference of one of the order's payments
   */
  default List<MadeRefund> refunds(Charge charge, String payment) throws InterruptedException {
    return List.of();
  }

  /**
   * Why it could not take an amount of money, in a sentence for who sets prices; null when it can.
   *
   * @param currency ISO 4217
   * @param amount in minor units
   */
  default @Nullable String amountFault(String currency, long amount) {
    return null;
  }

  /**
   * How long after one payment has begun the next may begin on this node, as things are: until then
   * buyers stand in line. Zero from the start where as many can be paid at once as come.
   */
  default Duration pace() {
    return Duration.ZERO;
  }

  /**
   * Whether a payment has begun under a charge, as far as this node knows; answered at once. Nobody
   * stands in line twice.
   */
  default boolean isBegun(Charge charge) {
    return false;
  }

  /**
   * Hears that a buyer has approved a payment, which another node may have begun; from then on
   * {@link #isBegun} knows it.
   *
   * @param approval the secret of {@link Standing.AwaitsBuyer} as the buyer gives it back: it may
   *     be anything
   */
  default void hearOfApproval(Charge charge, String approval) throws InterruptedException {}

  /** Hears when it is to ask its service by itself for what nobody has told. */
  default void follow(Lookout lookout) {}

  /** How many calls it has refused because the shop's keys or prices are wrong. */
  default long refused() {
    return 0;
  }

  /** How the built-in page takes cards for this provider; null where it does not. */
  default @Nullable CardForm cardForm() {
    return null;
  }

  /** The end of a listener's calls. */
  @FunctionalInterface
  interface Listening extends AutoCloseable {
    @Override
    void close();
  }
}
