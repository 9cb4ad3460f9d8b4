package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One person's admission, from its order until it ends. */
final class Ticket {

  static final String ADULT = "adult";

  final String type;

  /** Its number when it was first seen. */
  String number = "";

  /** Null while the buyer holds it. */
  @Nullable Friend holder;

  @Nullable Friend invited;

  /** The event, order, ticket and key in its invitation's link. */
  List<String> invitation = List.of();

  /** The same for its recipient's link. */
  List<String> link = List.of();

  /** Tells it from the other tickets of its order while it is offered. */
  String offeredLink = "";

  boolean offered;
  boolean scanned;

  private Event event;
  private String label;
  private long amount;

  /** A recipient of transfers. */
  record Friend(String mail) {}

  Ticket(Event event, String label, long amount) {
    this(event, label, amount, ADULT);
  }

  Ticket(Event event, String label, long amount, String type) {
    this.event = event;
    this.label = label;
    this.amount = amount;
    this.type = type;
  }

  Event event() {
    return event;
  }

  String label() {
    return label;
  }

  long amount() {
    return amount;
  }

  void moveTo(Event otherEvent, String otherLabel, long otherAmount) {
    event = otherEvent;
    label = otherLabel;
    amount = otherAmount;
  }

  boolean sharesPlace(Ticket other) {
    return event == other.event && label.equals(other.label);
  }

  /** Whether a request that names a label and a type could mean either. */
  boolean isLike(Ticket other) {
    return sharesPlace(other) && type.equals(other.type);
  }

  /** Whether its buyer holds it, and has done nothing with it. */
  boolean isUntouched() {
    return holder == null && invited == null && !offered && !scanned;
  }

  @Override
  public String toString() {
    return String.join(" ", event.key, label, type, Long.toString(amount));
  }
}
