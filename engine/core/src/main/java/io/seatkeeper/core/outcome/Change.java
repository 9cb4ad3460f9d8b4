package io.seatkeeper.core.outcome;

import io.seatkeeper.core.command.OrderCommand.TicketAction;

/** A fact about one event, in log order. */
public sealed interface Change {

  /** The number of the event. */
  int event();

  /** The event's version after this change: each change raises it by one. */
  long eventVersion();

  /**
   * The name of the calling secret key; empty for buyers, automatic changes and earlier feature
   * versions.
   */
  String by();

  /**
   * The cause of an object's change. The numbers are written to audit segments and never change.
   */
  enum Reason {
    HELD(0),
    BOOKED(1),
    RELEASED(2),
    EXPIRED(3),
    STATUS_CHANGED(4),
    UPDATED(5);

    private static final Reason[] BY_NUMBER = {
      HELD, BOOKED, RELEASED, EXPIRED, STATUS_CHANGED, UPDATED
    };

    private final int number;

    Reason(int number) {
      this.number = number;
    }

    public int number() {
      return number;
    }

    /**
     * The reason with a number.
     *
     * @throws IllegalArgumentException when no reason has it
     */
    public static Reason ofNumber(int number) {
      if (number < 0 || number >= BY_NUMBER.length) {
        throw new IllegalArgumentException("no reason has the number " + number);
      }
      return BY_NUMBER[number];
    }
  }

  /** A change to an event as a whole. {@code ChangeCodec} numbers these for audit segments. */
  enum EventFact {
    CREATED,
    UPDATED,
    DELETED,
    FENCED,
    /** It left for another shard: nothing of it is here any more. */
    MOVED_AWAY,
    /** It came from another shard, with everything in it. */
    MOVED_HERE,
    /** Its prices changed. */
    PRICED,
    /** A command changed its sale: the detail is the state's name. */
    SALE_CHANGED,
    /** Its sale opened on schedule. */
    SALE_OPENED,
    /** Its waiting room's settings or admission policy changed; see the detail. */
    ROOM_CHANGED,
    /** Its waiting room's draw closed; later visitors queue behind it. */
    DRAW_CLOSED,
    /** It has another version of its chart: the detail is the version. */
    CHART_CHANGED,
    /** It was restored after deletion. */
    BROUGHT_BACK,
    /** It was purged, and can no longer be restored. */
    FORGOTTEN,
    /** Its waiting list has another mode: the detail is the mode's name. */
    WAITING_LIST_CHANGED,
    /** A waiting list entry has a new status: the detail is its id and the status's name. */
    WAITING_LIST_ENTRY
  }

  /**
   * An object has a new state.
   *
   * @param object the venue index
   * @param previousStatus its status before; {@code free} for areas
   * @param status its status now; {@code free} for areas
   * @param forSale its for-sale flag now
   * @param blocked whether it is blocked now
   * @param quantity people moved, for areas; otherwise 1
   * @param areaHeld held in the area now; 0 for other objects
   * @param areaBooked booked in the area now; 0 for other objects
   * @param token the token that holds it, or held it until this change; 0 for none
   * @param order the order that has booked it, or had until this change; empty for none
   */
  record ObjectChanged(
      int event,
      long eventVersion,
      int object,
      Reason reason,
      String previousStatus,
      String status,
      boolean forSale,
      boolean blocked,
      int quantity,
      int areaHeld,
      int areaBooked,
      long token,
      String order,
      String by)
      implements Change {
    public ObjectChanged(
        int event,
        long eventVersion,
        int object,
        Reason reason,
        String previousStatus,
        String status,
        boolean forSale,
        boolean blocked,
        int quantity,
        int areaHeld,
        int areaBooked,
        long token,
        String order) {
      this(
          event,
          eventVersion,
          object,
          reason,
          previousStatus,
          status,
          forSale,
          blocked,
          quantity,
          areaHeld,
          areaBooked,
          token,
          order,
          "");
    }
  }

  /**
   * An event was created, updated, deleted or fenced, or it came or left.
   *
   * @param detail the event's key; for a fenced one: the invariant that broke
   */
  record EventChanged(int event, long eventVersion, EventFact fact, String detail, String by)
      implements Change {
    public EventChanged(int event, long eventVersion, EventFact fact, String detail) {
      this(event, eventVersion, fact, detail, "");
    }
  }

  /**
   * An order has a new state. Published in its first event, after the changes to its objects.
   *
   * @param total in minor units
   * @param action the change to one of its tickets
   */
  record OrderChanged(
      int event,
      long eventVersion,
      String order,
      OrderState state,
      long total,
      String by,
      TicketAction action)
      implements Change {
    /** A change of the order as a whole. */
    public OrderChanged(
        int event, long eventVersion, String order, OrderState state, long total, String by) {
      this(event, eventVersion, order, state, total, by, TicketAction.NONE);
    }

    public OrderChanged(int event, long eventVersion, String order, OrderState state, long total) {
      this(event, eventVersion, order, state, total, "");
    }
  }
}
