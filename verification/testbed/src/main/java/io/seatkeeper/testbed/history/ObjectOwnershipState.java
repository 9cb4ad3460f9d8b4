package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.ObjectObservation.Share;
import org.jspecify.annotations.Nullable;

/**
 * The state of one object at one moment: the quantity that each owner has held or booked. A seat is
 * treated as an area of capacity one.
 *
 * <p>Applied operations can be undone in reverse order.
 */
final class ObjectOwnershipState {
  private final int capacity;
  private final int[] held;
  private final int[] booked;
  private final boolean[] ended;
  private int heldTotal;
  private int bookedTotal;
  private long hash;

  /** The steps by which owners got what they have, and by which the last change came. */
  private final @Nullable ObjectOperation[] holders;

  private final @Nullable ObjectOperation[] bookers;

  ObjectOwnershipState(ObjectHistory place) {
    capacity = place.capacity();
    held = new int[place.tokens()];
    booked = new int[place.orders()];
    ended = new boolean[place.tokens()];
    holders = new ObjectOperation[place.tokens()];
    bookers = new ObjectOperation[place.orders()];
    setHeld(ObjectHistory.STRANGER, place.heldBefore());
    setBooked(ObjectHistory.STRANGER, place.bookedBefore());
  }

  int heldBy(int token) {
    return held[token];
  }

  int bookedBy(int order) {
    return booked[order];
  }

  int freeCapacity() {
    return capacity - heldTotal - bookedTotal;
  }

  /** Equal for equal states; collisions are negligible. */
  long hash() {
    return hash;
  }

  boolean allows(ObjectOperation operation) {
    return switch (operation.kind()) {
      case HOLD -> !ended[operation.token()] && freeCapacity() >= operation.quantity();
      case BOOK -> isAlreadyBooked(operation) || canBook(operation);
      case GIVE_BACK -> held[operation.token()] >= operation.quantity();
      case UNBOOK -> booked[operation.order()] >= operation.quantity();
      case END -> true;
      case NO_ROOM -> freeCapacity() < operation.quantity();
      case NOT_HELD -> held[operation.token()] < operation.quantity();
      case NOT_BOOKED -> booked[operation.order()] < operation.quantity();
      case SEE -> operation.observation() != null && matchesObservation(operation.observation());
    };
  }

  private boolean isAlreadyBooked(ObjectOperation operation) {
    return booked[operation.order()] >= operation.quantity();
  }

  private boolean canBook(ObjectOperation operation) {
    return operation.token() < 0
        ? freeCapacity() >= operation.quantity()
        : held[operation.token()] >= operation.quantity();
  }

  private boolean matchesObservation(ObjectObservation objectObservation) {
    if ((objectObservation.heldTotal() >= 0 && objectObservation.heldTotal() != heldTotal)
        || (objectObservation.bookedTotal() >= 0
            && objectObservation.bookedTotal() != bookedTotal)) {
      return false;
    }
    for (Share share : objectObservation.shares()) {
      int quantity = share.booked() ? booked[share.owner()] : held[share.owner()];
      if (quantity != share.quantity()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Applies a step that is allowed.
   *
   * @return what {@link #undo} needs to know
   */
  long apply(ObjectOperation operation) {
    int token = operation.token();
    int quantity = operation.quantity();
    return switch (operation.kind()) {
      case HOLD -> {
        setHeld(token, held[token] + quantity);
        holders[token] = operation;
        yield 0;
      }
      case BOOK -> isAlreadyBooked(operation) ? 0 : book(operation);
      case GIVE_BACK -> {
        setHeld(token, held[token] - quantity);
        yield 0;
      }
      case UNBOOK -> {
        setBooked(operation.order(), booked[operation.order()] - quantity);
        yield 0;
      }
      case END -> {
        long before = held[token] * 2L + (ended[token] ? 1 : 0);
        setHeld(token, 0);
        setEnded(token, true);
        yield before;
      }
      case NO_ROOM, NOT_HELD, NOT_BOOKED, SEE -> 0;
    };
  }

  private long book(ObjectOperation operation) {
    if (operation.token() >= 0) {
      setHeld(operation.token(), held[operation.token()] - operation.quantity());
    }
    setBooked(operation.order(), booked[operation.order()] + operation.quantity());
    bookers[operation.order()] = operation;
    return 1;
  }

  /** Takes back what was applied last. */
  void undo(ObjectOperation operation, long code) {
    int token = operation.token();
    int quantity = operation.quantity();
    switch (operation.kind()) {
      case HOLD -> setHeld(token, held[token] - quantity);
      case BOOK -> {
        if (code == 1) {
          setBooked(operation.order(), booked[operation.order()] - quantity);
          if (token >= 0) {
            setHeld(token, held[token] + quantity);
          }
        }
      }
      case GIVE_BACK -> setHeld(token, held[token] + quantity);
      case UNBOOK -> setBooked(operation.order(), booked[operation.order()] + quantity);
      case END -> {
        setEnded(token, (code & 1) != 0);
        setHeld(token, (int) (code >> 1));
      }
      case NO_ROOM, NOT_HELD, NOT_BOOKED, SEE -> {
        // Nothing was changed.
      }
    }
  }

  /** The step by which somebody has a part of the object now; null when nobody known has one. */
  @Nullable ObjectOperation owningOperation() {
    for (int order = booked.length - 1; order >= 0; order--) {
      if (booked[order] > 0 && bookers[order] != null) {
        return bookers[order];
      }
    }
    for (int token = held.length - 1; token >= 0; token--) {
      if (held[token] > 0 && holders[token] != null) {
        return holders[token];
      }
    }
    return null;
  }

  private void setHeld(int token, int quantity) {
    hash ^= mixHash(3L * token, held[token]) ^ mixHash(3L * token, quantity);
    heldTotal += quantity - held[token];
    held[token] = quantity;
  }

  private void setBooked(int order, int quantity) {
    hash ^= mixHash(3L * order + 1, booked[order]) ^ mixHash(3L * order + 1, quantity);
    bookedTotal += quantity - booked[order];
    booked[order] = quantity;
  }

  private void setEnded(int token, boolean now) {
    hash ^= mixHash(3L * token + 2, ended[token] ? 1 : 0) ^ mixHash(3L * token + 2, now ? 1 : 0);
    ended[token] = now;
  }

  private static long mixHash(long place, int value) {
    long bits = (place * 0x9E3779B97F4A7C15L) ^ (value * 0xC2B2AE3D27D4EB4FL);
    bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
    return bits ^ (bits >>> 31);
  }
}
