package io.seatkeeper.core.command;

import io.seatkeeper.core.command.Command.HoldCommand;
import java.util.List;

/** Idempotent commands about one order. {@code docs/adr/0014} describes the order states. */
public sealed interface OrderCommand extends Command {
  /** The number of any of the order's events, which locates the order. */
  int event();

  /** The order's reference, 1 to 64 characters, unique in the event's placement group. */
  String order();

  /**
   * Freezes the prices of a token's places, and reserves them until they are paid.
   *
   * @param token the hold token that holds them; it may have one open order, or those of one basket
   * @param items a subset of the token's holds; empty for all its holds in the event's placement
   *     group, as tickets of the first type
   * @param payByLogMillis when the order ends if it is not confirmed, in log time
   * @param idempotencyId the idempotency key for the payment provider, at most 128 characters; no
   *     personal data
   * @param caller a buyer is rejected when the event is not on sale
   * @param code a promo code for the tickets of {@code event}
   * @param withoutFees whether booking fees are waived
   */
  record OpenOrder(
      int event,
      String order,
      long token,
      List<OrderItem> items,
      long payByLogMillis,
      String idempotencyId,
      Caller caller,
      OrderCode code,
      boolean withoutFees,
      ShopNote note)
      implements OrderCommand {
    public OpenOrder {
      items = List.copyOf(items);
    }

    public OpenOrder(
        int event,
        String order,
        long token,
        List<OrderItem> items,
        long payByLogMillis,
        String idempotencyId,
        Caller caller,
        OrderCode code) {
      this(
          event,
          order,
          token,
          items,
          payByLogMillis,
          idempotencyId,
          caller,
          code,
          false,
          ShopNote.NONE);
    }

    public OpenOrder(
        int event,
        String order,
        long token,
        List<OrderItem> items,
        long payByLogMillis,
        String idempotencyId,
        Caller caller) {
      this(event, order, token, items, payByLogMillis, idempotencyId, caller, OrderCode.NONE);
    }
  }

  /**
   * Extends an open order while its buyer waits for the bank or the payment provider. Before
   * feature version 34, that works only once; from then on, the node decides how often.
   *
   * @param payByLogMillis the new, later deadline, in log time
   */
  record ProlongOrder(int event, String order, long payByLogMillis) implements OrderCommand {}

  /**
   * Moves the payment deadline of a confirmed order that is paid later. It is rejected once the
   * deadline has passed, so it cannot race with the order's expiry.
   *
   * @param originalWallMillis the deadline that the order was confirmed with; to shorten a deadline
   *     (feature version 32), the current one
   * @param untilWallMillis the new deadline
   */
  record ExtendReservation(int event, String order, long originalWallMillis, long untilWallMillis)
      implements OrderCommand {}

  /**
   * Offers one ticket for return, withdraws that offer, or transfers the ticket.
   *
   * @param ordinal distinguishes the order's tickets for that place
   * @param corrections the number of corrections after which the ticket has this ordinal
   * @param transfer identifies a transfer, so that its retry changes nothing; otherwise 0
   */
  record ChangeTicket(
      int event,
      String order,
      TicketAction action,
      int object,
      int ordinal,
      String ticketType,
      int corrections,
      long transfer)
      implements OrderCommand {}

  /**
   * Books an open order's places, whose payment is authorised.
   *
   * @param payment the provider's reference of the payment, at most 128 characters; empty for an
   *     order that is free
   */
  record ConfirmOrder(int event, String order, String payment) implements OrderCommand {}

  /**
   * Records a started payment, so that any node can ask the provider for its outcome.
   *
   * @param payment the provider's reference of the payment, 1 to 128 characters
   * @param method the payment method, 1 to 128 characters
   */
  record RecordPaymentAttempt(int event, String order, String payment, String method)
      implements OrderCommand {}

  /**
   * Confirms an expired order whose payment attempt has succeeded, at its old prices, if its places
   * could still be sold to its buyer.
   *
   * @param codeLimit how many orders may use the order's promo code; 0 for any number
   */
  record ConfirmExpiredOrder(int event, String order, int codeLimit) implements OrderCommand {
    public ConfirmExpiredOrder(int event, String order) {
      this(event, order, 0);
    }
  }

  /**
   * Reissues an order, or notes that the recipient of its link was erased. A link that does not
   * supersede the order's changes nothing.
   *
   * @param link a new generation's time is raised above that of every code issued so far, unless it
   *     is {@link #KEEP_CODES}
   */
  record AdvanceOrderLink(int event, String order, OrderLink link) implements OrderCommand {
    /** The time of a link that replaces only the keys, and leaves the ticket codes as they are. */
    public static final long KEEP_CODES = 0;
  }

  /** Ends an open order whose payment was declined; its places stay with the token. */
  record FailOrder(int event, String order) implements OrderCommand {}

  /** Cancels an order: its places are released, and a captured payment is due for refund. */
  record CancelOrder(int event, String order) implements OrderCommand {}

  /** Ends a confirmed order whose authorisation was voided, and releases its places. */
  record VoidOrder(int event, String order) implements OrderCommand {}

  /**
   * Records a captured payment. If the order has ended, a refund is due.
   *
   * @param payment the provider's reference of the payment, 1 to 128 characters
   * @param evenSecond whether to record it even if the order has another payment
   * @param taken the captured amount, in minor units. It counts towards a corrected order's total,
   *     and any surplus is due for refund. 0 means the order's own price: a duplicate payment is
   *     then due for refund in full, and the order is unchanged
   */
  record RecordPayment(int event, String order, String payment, boolean evenSecond, long taken)
      implements OrderCommand {
    /** A payment of the order's own price. */
    public RecordPayment(int event, String order, String payment, boolean evenSecond) {
      this(event, order, payment, evenSecond, 0);
    }

    /** The order's own payment. */
    public RecordPayment(int event, String order, String payment) {
      this(event, order, payment, false);
    }
  }

  /**
   * Records a captured payment of any amount, which counts towards the order's total. A reservation
   * gets its tickets once its payments cover that, and any surplus is due for refund.
   *
   * @param payment the payment's reference, 1 to 128 characters
   * @param amount in minor units
   * @param outstanding what the order must still cost before it, so that two clerks cannot take the
   *     same money; {@link #ANY} if the money has arrived anyway
   */
  record RecordPartPayment(int event, String order, String payment, long amount, long outstanding)
      implements OrderCommand {
    public static final long ANY = 0;
  }

  /**
   * Corrects a paid order: returns places, adds places or lowers the total. A surplus is then due
   * for refund; a shortfall is owed, while the order keeps its places. From feature version 16 on,
   * a confirmed order can change its places before it is paid.
   *
   * @param corrections the expected number of earlier corrections; a stale one is rejected
   * @param returned places to return; an item without a ticket type matches any
   * @param taken places to add, which must be free or among the returned ones
   * @param kept the retained part of the returned places' price, in minor units
   * @param allowance an additional reduction, in minor units
   * @param tickets the numbers of tickets that must be among the returned places
   */
  record CorrectOrder(
      int event,
      String order,
      int corrections,
      List<OrderItem> returned,
      List<NewPlace> taken,
      long kept,
      long allowance,
      List<Integer> tickets)
      implements OrderCommand {
    public CorrectOrder {
      returned = List.copyOf(returned);
      taken = List.copyOf(taken);
      tickets = List.copyOf(tickets);
    }

    /** Leaves it to the engine which of equal tickets are returned. */
    public CorrectOrder(
        int event,
        String order,
        int corrections,
        List<OrderItem> returned,
        List<NewPlace> taken,
        long kept,
        long allowance) {
      this(event, order, corrections, returned, taken, kept, allowance, List.of());
    }
  }

  /**
   * Stores what an order issued before feature version 33. Nothing changes for its buyer, so no
   * change is published. It is rejected if the order has changed since the facts were worked out.
   *
   * @param changedWallMillis the expected time of the order's last change
   * @param corrections the expected number of its corrections
   * @param transfers the expected number of its transfers
   * @param facts as {@code OrderCodec} encodes them
   */
  record ConvertOrder(
      int event, String order, long changedWallMillis, int corrections, int transfers, Bytes facts)
      implements OrderCommand {}

  /**
   * A place that an order gets.
   *
   * @param price of one ticket with all fees, in minor units; {@link #CURRENT} for the event's
   */
  record NewPlace(OrderItem item, long price) {
    /** The price and the fee that the event has now. */
    public static final long CURRENT = -1;
  }

  /**
   * Records a refund.
   *
   * @param refund the provider's reference of the refund, 1 to 128 characters
   * @param payment the refunded payment; empty for the first with a refund due
   * @param amount in minor units; 0 for all that is due of the payment
   */
  record RecordRefund(int event, String order, String refund, String payment, long amount)
      implements OrderCommand {
    /** A full refund. */
    public RecordRefund(int event, String order, String refund) {
      this(event, order, refund, "", 0);
    }

    /** Whether it names a payment or an amount. */
    public boolean isPartial() {
      return !payment.isEmpty() || amount != 0;
    }
  }

  /**
   * Records a refund or chargeback that the provider has made, whether it was due or not. The part
   * that was not due lowers the order's total, or the fees that it retains. If that part is the
   * last of the order's money, the order is cancelled.
   *
   * @param refund its reference, 1 to 128 characters
   * @param payment the refunded payment
   * @param amount in minor units
   * @param keepsTickets whether the order stays valid even without money
   */
  record RecordProviderRefund(
      int event, String order, String refund, String payment, long amount, boolean keepsTickets)
      implements OrderCommand {}

  /**
   * Records that a refund failed, possibly weeks after it succeeded: its amount is due again. The
   * reference is kept, so that a late retry of its {@link RecordRefund} changes nothing. From
   * feature version 34 on, the reversal of a chargeback also restores what that had waived.
   *
   * @param refund the provider's reference of the refund, 1 to 128 characters
   */
  record RecordRefundFailure(int event, String order, String refund) implements OrderCommand {}

  /**
   * A shop's annotations of an order. They stay in the log for ever: no personal data.
   *
   * @param reference the shop's own name for the order; empty for none
   * @param metadata a text that the engine does not read; empty for none
   * @param basket the name of orders that are bought together, which one hold token may have open
   *     at once; empty for an order by itself
   * @param source the campaign or website that brought the buyer; empty for none
   */
  record ShopNote(String reference, String metadata, String basket, String source) {
    public static final ShopNote NONE = new ShopNote("", "", "");

    public ShopNote(String reference, String metadata, String basket) {
      this(reference, metadata, basket, "");
    }

    public boolean isNone() {
      return equals(NONE);
    }
  }

  /** A change to a single ticket of an order. */
  enum TicketAction {
    /** The change is about the order as a whole. */
    NONE(0),
    /** The buyer offers the ticket for return. It stays valid while its place is on sale again. */
    OFFER_RETURN(1),
    /** The buyer keeps the ticket after all. */
    WITHDRAW_RETURN(2),
    /** Somebody else has paid for the place, so the ticket is void. Not a command. */
    RESELL(3),
    /** The ticket goes to another person, with a new ordinal and therefore a new code. */
    TRANSFER(4),
    /**
     * The offer ends without its seller's request. It stays in the history, so that the seller is
     * notified.
     */
    EXPIRE_RETURN(5),
    /** The resale of this ticket has ended its order. Not a command. */
    END_BY_RESALE(6),
    /**
     * A line as it was before a correction first changed the lines; it fixes the numbers of its
     * tickets. Not a command.
     */
    NUMBER(7),
    /** The order's link and its buyer's codes were replaced. Only in published changes. */
    REISSUE(8),
    /** The address that has the order's link was erased. Only in published changes. */
    ERASE_RECIPIENT(9);

    private final int number;

    TicketAction(int number) {
      this.number = number;
    }

    /** Whether a command can ask for it. */
    public boolean isCommand() {
      return this == OFFER_RETURN
          || this == WITHDRAW_RETURN
          || this == EXPIRE_RETURN
          || this == TRANSFER;
    }

    /** The number in logs and snapshots. */
    public int number() {
      return number;
    }
  }

  /**
   * Holds places and opens their order atomically: if either is rejected, nothing changes.
   *
   * @param open for the hold's token. Without items, it orders the places that this hold takes
   * @param ticketType the type of those tickets; empty for the first
   */
  record StartPurchase(HoldCommand hold, OpenOrder open, String ticketType)
      implements OrderCommand {
    @Override
    public int event() {
      return open.event();
    }

    @Override
    public String order() {
      return open.order();
    }
  }

  /**
   * Which of an order's links and ticket codes are valid.
   *
   * @param generation the number of reissues, from which the keys are derived
   * @param keyHash the id of the signing key's version and the first 12 bytes of the SHA-256 of the
   *     order key, in hexadecimal; empty in generation 0
   * @param codesFromSeconds the buyer's codes with an earlier Unix time are withdrawn
   * @param recipientErased whether the link was emailed to an address that is no longer stored
   */
  record OrderLink(int generation, String keyHash, long codesFromSeconds, boolean recipientErased) {
    public static final OrderLink ORIGINAL = new OrderLink(0, "", 0, false);

    public static final int HASH_CHARACTERS = 32;

    /**
     * Whether it is a later state than another. An order's link never returns to an earlier one.
     */
    public boolean supersedes(OrderLink other) {
      return generation == other.generation
          ? recipientErased && !other.recipientErased
          : generation > other.generation;
    }

    public OrderLink withRecipientErased() {
      return new OrderLink(generation, keyHash, codesFromSeconds, true);
    }
  }
}
