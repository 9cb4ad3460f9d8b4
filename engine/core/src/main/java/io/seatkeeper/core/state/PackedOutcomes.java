package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.hash.OutcomeHash;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.ObjectsReleased;
import io.seatkeeper.core.outcome.Outcome.ObjectsUpdated;
import io.seatkeeper.core.outcome.Outcome.OrderCancelled;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.OrderFailed;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.OrderVoided;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Outcome.RefundRecorded;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Outcome.TokenEnded;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import java.util.ArrayList;
import java.util.List;

/**
 * A compact encoding of the outcomes that a sale produces by the million; all others are kept as
 * objects. Used in memory only.
 */
final class PackedOutcomes {
  private static final OrderState[] ORDER_STATES = OrderState.values();

  private final PackedNumbers numbers;
  private final List<Outcome> others;

  /** Appends packed outcomes to {@code numbers}, and all others to {@code others}. */
  PackedOutcomes(PackedNumbers numbers, List<Outcome> others) {
    this.numbers = numbers;
    this.others = others;
  }

  /** Adds an outcome, with its deadline relative to {@code logMillis}. */
  void add(Outcome outcome, long logMillis) {
    switch (outcome) {
      case ObjectsHeld hold -> {
        numbers.add(1);
        numbers.addLong(hold.token());
        numbers.add(hold.deadlineLogMillis() - logMillis);
        numbers.add(hold.selections().size());
        hold.selections().forEach(this::add);
      }
      case ObjectsBooked booking -> add(2, booking.order(), booking.objects());
      case ObjectsReleased release -> add(3, release.objects());
      case StatusChanged change -> add(4, change.objects());
      case TokenEnded end -> add(5, end.objects());
      case TokenExtended extension -> {
        add(6, extension.deadlineLogMillis() - logMillis);
        numbers.addLong(extension.token());
      }
      case ObjectsUpdated update -> {
        add(7, update.event());
        numbers.add(update.objects());
      }
      case OrderOpened opening -> {
        add(8, opening.order(), opening.payByLogMillis() - logMillis);
        numbers.add(opening.currency());
        numbers.add(opening.total());
      }
      case OrderConfirmed confirmation -> add(9, confirmation.order(), confirmation.objects());
      case OrderFailed failure -> add(10, failure.order(), 0);
      case OrderCancelled cancellation -> {
        add(11, cancellation.order(), cancellation.objects());
        numbers.add(OutcomeHash.stateNumber(cancellation.state()));
      }
      case OrderVoided voiding -> add(12, voiding.order(), voiding.objects());
      case PaymentRecorded payment ->
          add(13, payment.order(), OutcomeHash.stateNumber(payment.state()));
      case RefundRecorded refund -> add(14, refund.order(), 0);
      default -> {
        add(0, others.size());
        others.add(outcome);
      }
    }
  }

  private void add(int kind, long number) {
    numbers.add(kind);
    numbers.add(number);
  }

  private void add(int kind, String order, long number) {
    numbers.add(kind);
    numbers.add(order);
    numbers.add(number);
  }

  /** Objects are often neighbours, and most have the quantity 1, which is left out. */
  private void add(Selection selection) {
    boolean single = true;
    for (int i = 0; i < selection.size(); i++) {
      single &= selection.quantity(i) == 1;
    }
    numbers.add(selection.event());
    numbers.add(single ? selection.size() : ~selection.size());
    long before = 0;
    for (int i = 0; i < selection.size(); i++) {
      numbers.add(selection.object(i) - before);
      before = selection.object(i);
      if (!single) {
        numbers.add(selection.quantity(i));
      }
    }
  }

  boolean isPacked(int place) {
    return numbers.readerAt(place).readNumber() != 0;
  }

  /** Reads the outcome at an offset, given the time with which it was added. */
  Outcome read(int place, long logMillis) {
    PackedNumbers.Reader from = numbers.readerAt(place);
    int kind = from.readInt();
    return switch (kind) {
      case 0 -> others.get(from.readInt());
      case 1 -> {
        long token = from.readFixedLong();
        long deadline = logMillis + from.readNumber();
        int count = from.readInt();
        List<Selection> selections = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
          selections.add(readSelection(from));
        }
        yield new ObjectsHeld(token, deadline, selections);
      }
      case 2 -> new ObjectsBooked(from.readString(), from.readInt());
      case 3 -> new ObjectsReleased(from.readInt());
      case 4 -> new StatusChanged(from.readInt());
      case 5 -> new TokenEnded(from.readInt());
      case 6 -> {
        long deadline = logMillis + from.readNumber();
        yield new TokenExtended(from.readFixedLong(), deadline);
      }
      case 7 -> new ObjectsUpdated(from.readInt(), from.readInt());
      case 8 ->
          new OrderOpened(
              from.readString(),
              logMillis + from.readNumber(),
              from.readString(),
              from.readNumber());
      case 9 -> new OrderConfirmed(from.readString(), from.readInt());
      case 10 -> new OrderFailed(from.readString());
      case 11 -> {
        String order = from.readString();
        int objects = from.readInt();
        yield new OrderCancelled(order, orderState(from.readInt()), objects);
      }
      case 12 -> new OrderVoided(from.readString(), from.readInt());
      case 13 -> new PaymentRecorded(from.readString(), orderState(from.readInt()));
      case 14 -> new RefundRecorded(from.readString());
      default -> throw new IllegalStateException("no outcome is packed as " + kind);
    };
  }

  private static OrderState orderState(int number) {
    for (OrderState state : ORDER_STATES) {
      if (OutcomeHash.stateNumber(state) == number) {
        return state;
      }
    }
    throw new IllegalStateException("no order's state has the number " + number);
  }

  private static Selection readSelection(PackedNumbers.Reader from) {
    int event = from.readInt();
    int size = from.readInt();
    boolean single = size >= 0;
    int[] objects = new int[single ? size : ~size];
    int[] quantities = new int[objects.length];
    long before = 0;
    for (int i = 0; i < objects.length; i++) {
      before += from.readNumber();
      objects[i] = (int) before;
      quantities[i] = single ? 1 : from.readInt();
    }
    return Selection.withQuantities(event, objects, quantities);
  }
}
