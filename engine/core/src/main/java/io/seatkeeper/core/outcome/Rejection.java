package io.seatkeeper.core.outcome;

/**
 * The reasons for rejecting a command. The numbers are written to logs and returned by the API, so
 * they are never reused or renumbered.
 *
 * <p>Each message says what to do; {@code %s} stands for the object, event or value concerned.
 */
public enum Rejection {
  MALFORMED_COMMAND(1, Kind.INVALID, "The command is malformed: %s. Correct the request."),
  WORKSPACE_UNKNOWN(2, Kind.NOT_FOUND, "There is no workspace %s. Check the key you use."),
  WORKSPACE_EXISTS(3, Kind.CONFLICT, "The workspace %s already exists. Choose another name."),
  CHART_UNKNOWN(4, Kind.NOT_FOUND, "There is no chart %s. Import it first."),
  CHART_CHUNK_UNEXPECTED(
      5, Kind.CONFLICT, "A chunk of chart %s arrived out of order. Import the drawing again."),
  CHART_UNREADABLE(6, Kind.INVALID, "Chart %s cannot be read. Import the drawing again."),
  EVENT_UNKNOWN(7, Kind.NOT_FOUND, "There is no event %s. Check its key, or create it."),
  EVENT_EXISTS(8, Kind.CONFLICT, "The event %s already exists. Choose another key."),
  EVENT_FENCED(
      9,
      Kind.UNAVAILABLE,
      "Event %s stopped selling because an invariant broke. Tell the operator: its state must be"
          + " examined."),
  EVENTS_IN_DIFFERENT_GROUPS(
      10,
      Kind.INVALID,
      "The events of one request must share a placement group, but %s does not. Send one request"
          + " for each group."),
  OBJECT_UNKNOWN(11, Kind.NOT_FOUND, "There is no object %s in this event. Check its label."),
  OBJECT_REPEATED(12, Kind.INVALID, "The object %s is named twice. Name each object once."),
  TOO_MANY_OBJECTS(13, Kind.INVALID, "A request takes at most %s objects. Split it into several."),
  NOTHING_SELECTED(14, Kind.INVALID, "No objects are selected. Name at least one%s."),
  QUANTITY_INVALID(
      15,
      Kind.INVALID,
      "The quantity for %s is invalid. Use 1 for seats, tables and booths, and at least 1 for"
          + " areas."),
  OBJECT_NOT_FREE(16, Kind.CONFLICT, "%s is no longer available. Choose another."),
  OBJECT_NOT_FOR_SALE(17, Kind.CONFLICT, "%s is not for sale. Choose another."),
  OBJECT_BLOCKED(18, Kind.CONFLICT, "%s is blocked. Choose another."),
  CHANNEL_NOT_ALLOWED(
      19, Kind.FORBIDDEN, "%s belongs to a channel you did not name. Name it, or choose another."),
  AREA_FULL(
      20,
      Kind.CONFLICT,
      "%s does not have enough capacity left. Request fewer places, or choose another area."),
  TOKEN_EXPIRED(21, Kind.GONE, "The hold token has expired. Get a new one and choose again%s."),
  TOKEN_OF_ANOTHER_WORKSPACE(
      22,
      Kind.FORBIDDEN,
      "The hold token belongs to a different workspace than %s. Get a new one."),
  TOKEN_LEASE_TOO_LONG(
      23, Kind.INVALID, "The hold token lasts longer than event %s allows. Request a shorter one."),
  TOKEN_HOLDS_TOO_MUCH(
      24,
      Kind.CONFLICT,
      "A hold token may hold at most %s places. Release some, or book them first."),
  PURCHASE_LIMIT_EXCEEDED(
      25, Kind.CONFLICT, "This event has a limit of %s tickets per buyer. Select fewer."),
  NOT_HELD_BY_TOKEN(
      26, Kind.CONFLICT, "%s is not held by this token. Hold it first, then book it."),
  NOT_BOOKED_BY_ORDER(
      27, Kind.CONFLICT, "%s is not booked by this order. Check the order's reference."),
  NOTHING_TO_RELEASE(28, Kind.CONFLICT, "%s is not held or booked. Remove it from the request."),
  AREA_OWNER_NEEDED(
      29,
      Kind.INVALID,
      "Area %s may have many owners. Name the token or the order to release from."),
  STATUS_NOT_SETTABLE(
      30,
      Kind.INVALID,
      "The status %s cannot be set this way. Use free or a custom status; hold and book have their"
          + " own requests."),
  STATUS_NOT_ALLOWED(
      31,
      Kind.CONFLICT,
      "%s has a status that this change does not allow. Allow it, or leave the object out."),
  AREA_HAS_NO_STATUS(32, Kind.INVALID, "Area %s has quantities, not a status. Hold or book them."),
  NO_BEST_AVAILABLE(
      33,
      Kind.CONFLICT,
      "There are no longer %s matching places. Request fewer, or allow more fallbacks."),
  CATEGORY_UNKNOWN(
      34, Kind.INVALID, "There is no category %s in this event. Use one that its chart has."),
  SECTION_UNKNOWN(
      35, Kind.INVALID, "There is no section %s in this event. Use one that its chart has."),
  ZONE_UNKNOWN(36, Kind.INVALID, "There is no zone %s in this event. Use one that its chart has."),
  REQUEST_KEY_REUSED(
      37,
      Kind.CONFLICT,
      "This idempotency key was used with another request%s. Use a new key for a new request."),
  REQUEST_LOG_FULL(
      38,
      Kind.UNAVAILABLE,
      "The idempotency cache is full%s. Retry later with the same key; the operator can enlarge"
          + " it."),
  UPDATE_NOT_POSSIBLE(
      39,
      Kind.INVALID,
      "%s cannot be updated like that. Give areas allotments within their capacity and everything"
          + " else a channel, with keys of letters, digits, _ and -."),
  CHANNEL_CAPACITY_TAKEN(
      40,
      Kind.CONFLICT,
      "Area %s has already sold more than these allotments allow. Change their sizes."),
  EXTRA_DATA_TOO_LONG(41, Kind.INVALID, "The extra data of %s is longer than 1 KiB. Shorten it."),
  TOO_MUCH_STATE(42, Kind.UNAVAILABLE, "The shard has reached its limit of %s. Tell the operator."),
  CHART_TOO_LARGE(
      43, Kind.INVALID, "A chart may have at most %s. Draw fewer, or split the venue into two."),
  EVENT_NAMES_USED_UP(44, Kind.CONFLICT, "This event cannot have more %s. Use an existing one."),
  GROUP_UNKNOWN(
      45, Kind.NOT_FOUND, "There is no placement group %s in the catalogue. Place it first."),
  MOVE_UNDER_WAY(
      46,
      Kind.CONFLICT,
      "Group %s is already moving to another shard. Wait for that move, or abandon it."),
  GROUP_THERE_ALREADY(
      47, Kind.CONFLICT, "Group %s is already on that shard. Nothing needs to move."),
  EPOCH_STALE(
      48,
      Kind.CONFLICT,
      "The epoch given for group %s is not that of its current move. Read its placement again."),
  MOVE_FINISHED(
      49,
      Kind.CONFLICT,
      "The move of group %s is finished and cannot be abandoned. Move the group back instead."),
  GROUP_FROZEN(
      50,
      Kind.UNAVAILABLE,
      "Group %s is moving to another shard. Retry shortly with the same key."),
  GROUP_MOVED(
      51, Kind.UNAVAILABLE, "Group %s has moved to another shard. Retry there with the same key."),
  GROUP_NOT_FROZEN(
      52, Kind.CONFLICT, "Group %s is not frozen for this move. Freeze it with this epoch first."),
  GROUP_CHUNK_UNEXPECTED(
      53,
      Kind.CONFLICT,
      "A chunk of group %s arrived out of order. Start again with the first one."),
  GROUP_UNREADABLE(54, Kind.INVALID, "The export of group %s cannot be read. Export it again."),
  EVENT_NUMBER_TAKEN(
      55,
      Kind.CONFLICT,
      "This shard has or had another event %s. Give every shard its own range of event numbers."),
  EVENT_NUMBERS_GIVEN(
      56,
      Kind.CONFLICT,
      "This shard numbers its events from %s already. Keep that range, or use a new shard."),
  CHART_DIFFERS(
      57,
      Kind.CONFLICT,
      "This shard has another drawing as chart %s. Compare it with the catalogue's."),
  BEHAVIOUR_TOO_OLD(
      58,
      Kind.CONFLICT,
      "This requires feature version %s. Upgrade every node, then switch the shard to it."),
  NOT_ON_SALE_YET(59, Kind.CONFLICT, "Event %s is not on sale yet. Come back when its sale opens."),
  PRESALE_CODE_NEEDED(
      60,
      Kind.FORBIDDEN,
      "Event %s is in presale. Provide a current presale code, or come back when general sale"
          + " starts."),
  SALE_PAUSED(
      61,
      Kind.UNAVAILABLE,
      "Sales for event %s are paused. Holds stay valid until they expire, and open orders can be"
          + " paid. Try again shortly."),
  SALE_CLOSED(62, Kind.GONE, "Sales for event %s are closed. Contact the organiser for tickets."),
  SALE_STEP_NOT_POSSIBLE(
      63,
      Kind.CONFLICT,
      "The sale of this event is %s, which does not allow this change. Read its state, and request"
          + " a valid transition."),
  PRICES_NOT_POSSIBLE(
      64, Kind.INVALID, "The prices are invalid: %s. Correct them and send the whole list again."),
  SCHEDULE_NOT_POSSIBLE(
      65, Kind.INVALID, "The sale schedule is invalid: %s. Correct it and send it again."),
  TICKET_TYPE_NOT_OFFERED(
      66,
      Kind.INVALID,
      "There is no ticket of this type for %s. Choose a type that has a price in its category."),
  CURRENCIES_DIFFER(
      67,
      Kind.INVALID,
      "Event %s uses a different currency from the rest of the order. Create one order per"
          + " currency."),
  ORDER_EXISTS(
      68,
      Kind.CONFLICT,
      "The order %s already exists with different contents. Use a new reference for a new order."),
  ORDER_UNKNOWN(69, Kind.NOT_FOUND, "There is no order %s in this event. Check its reference."),
  ORDER_STILL_OPEN(
      70,
      Kind.CONFLICT,
      "The hold token has the open order %s. Pay that order first, or cancel or fail it."),
  OBJECT_IN_ORDER(
      71,
      Kind.CONFLICT,
      "%s belongs to an order. Cancel or fail the order, or wait until it expires."),
  ORDER_ENDED(
      72,
      Kind.GONE,
      "The order is %s. Create a new order; if a payment was captured for this one, record it so"
          + " that it is refunded."),
  ORDER_NOT_CONFIRMED(
      73, Kind.CONFLICT, "Order %s is open. Confirm it first, or cancel or fail it."),
  PAYMENT_NEEDED(
      74,
      Kind.INVALID,
      "Order %s requires payment. Authorise the payment, and send its reference."),
  PAYMENT_NOT_NEEDED(75, Kind.INVALID, "Order %s is free. Confirm it without a payment."),
  PAYMENT_DIFFERS(
      76,
      Kind.CONFLICT,
      "Order %s has a different payment or refund. Read the order, and refund any duplicate payment"
          + " at the provider."),
  REFUND_NOT_DUE(77, Kind.CONFLICT, "Order %s has no refund due. To refund it, cancel it first."),
  ORDER_STEP_NOT_POSSIBLE(
      78,
      Kind.CONFLICT,
      "The order is %s, which does not allow this step. Read the order; cancelling it reverses its"
          + " booking and payment."),
  ORDERS_UNSETTLED(
      79,
      Kind.CONFLICT,
      "Event %s has open orders, or payments to capture or refund. Settle them first."),
  TOKEN_EXTENSIONS_USED_UP(
      80,
      Kind.CONFLICT,
      "A hold token can be extended %s times at most. Order its seats, or get a new token after it"
          + " expires."),
  TOKEN_LIFE_USED_UP(
      81,
      Kind.CONFLICT,
      "A hold token can be extended by at most %s ms in total. Order its seats, or get a new token"
          + " after it expires."),
  TOKEN_ORDERS_USED_UP(
      82,
      Kind.CONFLICT,
      "A hold token can have %s orders at most. Get a new one and choose again."),
  KEY_NAME_NOT_POSSIBLE(
      83,
      Kind.INVALID,
      "A key cannot be called %s. Use up to 32 lower-case letters, digits and hyphens, such as"
          + " box-office."),
  KEY_EXISTS(
      84,
      Kind.CONFLICT,
      "The key %s already exists. Choose another name, or revoke that one first."),
  KEY_NAME_UNKNOWN(85, Kind.NOT_FOUND, "There is no key %s. The list of keys has their names."),
  LAST_SECRET_KEY(
      86,
      Kind.CONFLICT,
      "%s is the only secret key: without it nobody could log in. Add another one first."),
  SALE_STOPPED(
      87,
      Kind.UNAVAILABLE,
      "All sales for event %s are stopped, including shops and the box office. Holds stay valid,"
          + " and open orders can be paid. Try again when sales resume."),
  ORDERS_PAID(
      89,
      Kind.CONFLICT,
      "Event %s has paid orders. Cancel and refund them, or state that the event is over: its"
          + " orders and exports are then kept."),
  REFUND_TOO_LARGE(
      90,
      Kind.INVALID,
      "That is more than the refund due on order %s. The order shows how much is due on each"
          + " payment."),
  SEAT_LEFT_ALONE(
      91,
      Kind.CONFLICT,
      "%s would be left as a single-seat gap, which this event does not allow. Shift the selection"
          + " by one seat to include it."),
  ROOM_FIRST(
      92,
      Kind.FORBIDDEN,
      "Event %s has a waiting room. Join the queue, and use the hold token that you get when it is"
          + " your turn."),
  ROOM_NOT_POSSIBLE(
      93,
      Kind.INVALID,
      "The waiting room settings are invalid: %s. Correct them and send them again."),
  ROOM_NOT_OPEN(
      94,
      Kind.CONFLICT,
      "The waiting room of event %s is not open. Its queue status says when it opens."),
  NOT_YOUR_TURN(
      95,
      Kind.CONFLICT,
      "It is not your turn yet. The queue has reached position %s; keep your place."),
  ROOM_FULL(
      96,
      Kind.UNAVAILABLE,
      "Event %s has reached its limit of active buyers. You are next: retry in a moment."),
  SLIP_UNKNOWN(
      97,
      Kind.INVALID,
      "This entry is not in the queue of event %s. Send it exactly as you received it, or join"
          + " again."),
  SLIP_USED(
      98,
      Kind.GONE,
      "This queue entry was already admitted to event %s, and its time has expired. Join the queue"
          + " again; signed or registered buyers have only one turn."),
  SEED_DIFFERS(
      99, Kind.CONFLICT, "The draw of event %s already has a different seed. Compare the nodes."),
  PAPER_CHANGED(110, Kind.CONFLICT, "Somebody else has saved %s since you read it. Read it again."),
  PAPER_UNKNOWN(111, Kind.NOT_FOUND, "There is no %s. Check its name."),
  PLACES_IN_USE(
      112,
      Kind.CONFLICT,
      "This version of the chart lacks places that are sold or held: %s. Keep them in the drawing,"
          + " or release them first."),
  CHART_NOT_CONTINUED(
      113,
      Kind.CONFLICT,
      "This version of the chart numbers the places of event %s differently. Change the event's"
          + " chart through the API, which stores a compatible version."),
  ORDER_CORRECTED(
      120,
      Kind.CONFLICT,
      "Order %s was changed since you read it. Read it again, and then decide."),
  CORRECTION_TOO_LARGE(
      121,
      Kind.INVALID,
      "The amount is too large for order %s. Retain at most the price of the returned tickets, and"
          + " refund at most the remaining total, which is net of any earlier goodwill."),
  ORDER_WAS_FREE(
      122,
      Kind.CONFLICT,
      "Nothing was paid for order %s. Exchange its places free of charge, or sell the new ones in a"
          + " separate order."),
  CODE_USED_UP(
      130,
      Kind.CONFLICT,
      "The promo code %s has reached its usage limit. Order without it, or with another one."),
  ORDER_PROLONGED(
      131,
      Kind.CONFLICT,
      "Order %s has already been extended, which is allowed once. Confirm it before it expires, or"
          + " choose seats again."),
  EVENT_SELLS(
      140,
      Kind.CONFLICT,
      "Event %s is on sale and has seats taken. Pause or close its sale first, or cancel the event"
          + " if it will not go ahead."),
  PLACES_HELD(
      141,
      Kind.CONFLICT,
      "Buyers are holding seats for event %s. Pause its sale, and delete it when their holds have"
          + " expired."),
  EVENT_NOT_DELETED(
      142, Kind.CONFLICT, "Event %s is not deleted. Only a deleted event can be restored."),
  EVENT_KEY_TAKEN(
      143,
      Kind.CONFLICT,
      "Another event now has the key %s. Delete that one, then restore this one."),
  ARCHIVED(
      150,
      Kind.UNAVAILABLE,
      "The archive %s must be loaded before it can change. Retry shortly with the same key."),
  NOT_ARCHIVABLE(
      151,
      Kind.CONFLICT,
      "%s cannot be archived, because it is in use or has just changed. Try again later."),
  ARCHIVE_UNREADABLE(
      152,
      Kind.INVALID,
      "The file of the archive %s is damaged. Copy it from another node or a backup."),
  CHART_VERSION_IN_USE(
      153,
      Kind.CONFLICT,
      "Chart %s is the newest version, or an event uses it. Remove only older, unused versions."),
  TICKET_TYPE_SOLD_OUT(
      154,
      Kind.CONFLICT,
      "Not enough tickets of the type %s are left. Read the prices, and order what is available."),
  TICKET_TYPE_NOT_ON_SALE(
      155,
      Kind.CONFLICT,
      "The ticket type %s is not on sale now. Read the prices, and order what is available."),
  WAITING_LIST_CLOSED(
      156,
      Kind.CONFLICT,
      "The waiting list of %s is closed. Ask the organiser whether it will open."),
  PLACES_AVAILABLE(
      157,
      Kind.CONFLICT,
      "Such tickets for %s are on sale now. Buy them instead of joining the waiting list."),
  OFFER_ENDED(
      158,
      Kind.GONE,
      "This offer for %s has ended. Read the waiting list entry for its current status."),
  RETURN_PENDING(
      159, Kind.CONFLICT, "A ticket of order %s is offered for return. Withdraw the return first."),
  RETURN_RESERVED(
      160,
      Kind.CONFLICT,
      "Somebody is buying %s right now. Try again if that purchase is not completed."),
  RETURN_NOT_POSSIBLE(
      161,
      Kind.CONFLICT,
      "%s was sold from a channel's allotment. Ask the organiser for a refund instead."),
  TICKET_TRANSFERRED(
      162,
      Kind.CONFLICT,
      "This ticket of order %s was transferred. Only its recipient can use it."),
  PLACE_OFFERED(
      163,
      Kind.CONFLICT,
      "%s has a valid ticket that is offered for return. Sell it through an order, or choose"
          + " another.");

  private final int number;
  private final Kind kind;
  private final String sentence;

  Rejection(int number, Kind kind, String sentence) {
    this.number = number;
    this.kind = kind;
    this.sentence = sentence;
  }

  /** The category of the error response. */
  public enum Kind {
    INVALID,
    FORBIDDEN,
    NOT_FOUND,
    CONFLICT,
    GONE,
    UNAVAILABLE
  }

  public int number() {
    return number;
  }

  public Kind kind() {
    return kind;
  }

  /** Whether the requested places are taken. */
  public boolean isSeatTaken() {
    return this == OBJECT_NOT_FREE || this == AREA_FULL || this == NO_BEST_AVAILABLE;
  }

  /** The human-readable message about {@code subject}, which may be empty. */
  public String explain(String subject) {
    return sentence.replace("%s", subject);
  }

  /**
   * The rejection with a number.
   *
   * @throws IllegalArgumentException when no rejection has it
   */
  public static Rejection ofNumber(int number) {
    for (Rejection rejection : values()) {
      if (rejection.number == number) {
        return rejection;
      }
    }
    throw new IllegalArgumentException("no rejection has the number " + number);
  }
}
