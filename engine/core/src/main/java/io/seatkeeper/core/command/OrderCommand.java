package io.seatkeeper.core.command;

import java.util.List;

/** Idempotent commands about one order. {@code docs/adr/0014} describes the order states. */
public sealed interface OrderCommand extends Command {
  /** The number of an event that the order has something of: it says where the order is. */
  int event();

  /** The order's reference, 1 to 64 characters, unique in the event's placement group. */
  String order();

  /**
   * Freezes what a token's places cost, and keeps them for it until they are paid.
   *
   * @param token the hold token that holds them; it may have one open order, or those of one basket
   * @param items what is ordered of what the token holds; empty for all it holds in the event's
   *     placement group, as tickets of the first type
   * @param payByLogMillis when the order ends if it is not confirmed, in log time
   * @param idempotencyId under which the payment provider is asked, at most 128 characters; no
   *     personal data
   * @param caller a buyer is refused when the event is not on sale
   * @param code of {@code event}, whose tickets it makes cheaper
   * @param withoutFees whether it has no booking fees, whatever its events' prices say
   * @param note what the shop says of it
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

    /** Opens it with its fees, and without a note. */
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

    /** Opens it without a code. */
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
   * Gives an open order more time, once: a buyer confirms the payment at the bank.
   *
   * @param payByLogMillis when the order ends then, in log time: later than before
   */
  record ProlongOrder(int event, String order, long payByLogMillis) implements OrderCommand {}

  /**
   * Postpones the payment deadline of a confirmed order that is paid later. It is rejected once the
   * deadline has passed, so it cannot race with the order's expiry.
   *
   * @param originalWallMillis the deadline that the order was confirmed with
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

  /** Ends an open order whose payment was declined; its places stay with the token. */
  record FailOrder(int event, String order) implements OrderCommand {}

  /** Takes an order back: its places become free, and money that was taken is to be returned. */
  record CancelOrder(int event, String order) implements OrderCommand {}

  /** Ends a confirmed order whose authorised payment was given up: its places become free. */
  record VoidOrder(int event, String order) implements OrderCommand {}

  /**
   * States that the provider has taken the money. For an order that has ended by then, it is to be
   * returned.
   *
   * @param payment the provider's reference of the payment, 1 to 128 characters
   * @param evenSecond whether it counts even when the order has another payment
   * @param taken what was taken, in minor units. It counts for what a changed order costs, and what
   *     is too much is to be returned. 0 for the order's own price: of another payment, all of that
   *     is to be returned, and the order stays as it is
   */
  record RecordPayment(int event, String order, String payment, boolean evenSecond, long taken)
      implements OrderCommand {
    /** States it of the order's own price. */
    public RecordPayment(int event, String order, String payment, boolean evenSecond) {
      this(event, order, payment, evenSecond, 0);
    }

    /** States it of the order's own payment. */
    public RecordPayment(int event, String order, String payment) {
      this(event, order, payment, false);
    }
  }

  /**
   * Changes a part of a paid order: it gives places back, gets others, or costs less. What was paid
   * too much is to be returned then; what is missing is to be paid, while the order has its places.
   * From behaviour version 16 on, a confirmed order can change its places before it is paid.
   *
   * @param corrections how often the order was corrected before: whoever has not seen the last one
   *     is refused
   * @param returned places that it gives back; without a ticket type, those of any
   * @param taken places that it gets, which must be free or among those that it gives back
   * @param kept how much of the price of the places given back is kept, in minor units
   * @param allowance by how much it costs less besides, in minor units
   */
  record CorrectOrder(
      int event,
      String order,
      int corrections,
      List<OrderItem> returned,
      List<NewPlace> taken,
      long kept,
      long allowance)
      implements OrderCommand {
    public CorrectOrder {
      returned = List.copyOf(returned);
      taken = List.copyOf(taken);
    }
  }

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
   * States that money was returned.
   *
   * @param refund the provider's reference of the refund, 1 to 128 characters
   * @param payment of which payment; empty for the first of which something is due
   * @param amount in minor units; 0 for all that is due of the payment
   */
  record RecordRefund(int event, String order, String refund, String payment, long amount)
      implements OrderCommand {
    /** States that all was returned. */
    public RecordRefund(int event, String order, String refund) {
      this(event, order, refund, "", 0);
    }

    /** Whether it says more than that all was returned. */
    public boolean isOfPart() {
      return !payment.isEmpty() || amount != 0;
    }
  }

  /**
   * States that a refund came back, perhaps weeks after it had succeeded: its amount is due again.
   * The reference stays known, so that a late repeat of {@link RecordRefund} with it changes
   * nothing.
   *
   * @param refund the provider's reference of the refund, 1 to 128 characters
   */
  record RecordRefundFailure(int event, String order, String refund) implements OrderCommand {}

  /**
   * What a shop says of an order. The log keeps it for ever: no personal data.
   *
   * @param reference the shop's own name for the order; empty for none
   * @param metadata a text that the engine does not read; empty for none
   * @param basket the name of orders that are bought together, which one hold token may have open
   *     at once; empty for an order by itself
   */
  record ShopNote(String reference, String metadata, String basket) {
    /** The shop says nothing. */
    public static final ShopNote NONE = new ShopNote("", "", "");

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
     * The offer ends without its seller's wish. It stays in the history, so that the seller is
     * told.
     */
    EXPIRE_RETURN(5),
    /** The resale of this ticket has ended its order. Not a command. */
    END_BY_RESALE(6),
    /**
     * A line as it was before a correction first changed the lines; it fixes the numbers of its
     * tickets. Not a command.
     */
    NUMBER(7);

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
}
