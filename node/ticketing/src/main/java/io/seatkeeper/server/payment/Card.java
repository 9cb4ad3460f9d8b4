package io.seatkeeper.server.payment;

/** A buyer's card, identified by its number, which is never logged or stored. */
public record Card(String number) {
  /** Keeps the number out of logs. */
  @Override
  public String toString() {
    return "a card";
  }
}
