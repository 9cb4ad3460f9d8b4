package io.seatkeeper.core.order;

/**
 * When money moved, and who recorded it.
 *
 * @param actor the name of a secret key or a member of staff; empty for the buyer or the provider
 */
public record Stamp(long wallMillis, String actor) {
  public Stamp {
    // A shop's million orders share one name.
    actor = actor.isEmpty() ? "" : actor.intern();
  }
}
