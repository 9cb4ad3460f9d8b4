package io.seatkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Outcomes in few bytes: what is read is what was added, however large its numbers are. */
class PackedOutcomesTest {
  private static final List<Long> NUMBERS =
      List.of(0L, 1L, -1L, 63L, -64L, 64L, 900_000L, Long.MAX_VALUE, Long.MIN_VALUE);
  private static final List<String> TEXTS = List.of("", "order-1", "é\uD83C\uDFAB\uDC00\u0000");

  @Test
  void shouldReturnTheAddedOutcomes() {
    List<Outcome> outcomes = new ArrayList<>();
    for (long number : NUMBERS) {
      int small = (int) number;
      Selection seats = Selection.of(small, 5, 6, small, 0);
      Selection areas = Selection.withQuantities(3, new int[] {9, small}, new int[] {1, small});
      outcomes.add(new Outcome.ObjectsHeld(number, -number, List.of(seats, areas)));
      outcomes.add(new Outcome.ObjectsHeld(number, number, List.of()));
      outcomes.add(new Outcome.ObjectsReleased(small));
      outcomes.add(new Outcome.StatusChanged(small));
      outcomes.add(new Outcome.TokenEnded(small));
      outcomes.add(new Outcome.TokenExtended(number, -number));
      outcomes.add(new Outcome.ObjectsUpdated(small, ~small));
      outcomes.add(new Outcome.EventUpdated(small));
      for (String text : TEXTS) {
        outcomes.add(new Outcome.ObjectsBooked(text, small));
        outcomes.add(new Outcome.OrderOpened(text, number, "EUR", -number));
        outcomes.add(new Outcome.OrderConfirmed(text, small));
        outcomes.add(new Outcome.OrderVoided(text, small));
        outcomes.add(new Outcome.OrderFailed(text));
        outcomes.add(new Outcome.RefundRecorded(text));
      }
    }
    for (OrderState state : OrderState.values()) {
      outcomes.add(new Outcome.OrderCancelled("order-1", state, 4));
      outcomes.add(new Outcome.PaymentRecorded("order-1", state));
    }

    PackedNumbers numbers = new PackedNumbers();
    PackedOutcomes packed = new PackedOutcomes(numbers, new ArrayList<>());
    List<Integer> places = new ArrayList<>();
    for (Outcome outcome : outcomes) {
      places.add(numbers.endOffset());
      packed.add(outcome, 77);
    }

    for (int at = 0; at < outcomes.size(); at++) {
      assertThat(packed.read(places.get(at), 77)).isEqualTo(outcomes.get(at));
    }
  }
}
