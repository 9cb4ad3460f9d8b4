package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;

class DoubleSaleDetectorTest {
  private static final int EVENT = 7;

  private final DoubleSaleDetector detector = new DoubleSaleDetector();
  private long version;

  private void hear(Change change) {
    detector.onEntry(1, 1, 1, List.of(change));
  }

  private Change change(int event, int object, Reason reason, String status, String order) {
    return new ObjectChanged(
        event, ++version, object, reason, "held", status, true, false, 1, 0, 0, 0, order);
  }

  private void sell(int object, String order) {
    hear(change(EVENT, object, Reason.BOOKED, "booked", order));
  }

  @Test
  void shouldCountASeatThatIsSoldToASecondOrder() {
    sell(3, "first");
    sell(4, "first");

    sell(3, "second");

    assertThat(detector.soldTwice(EVENT)).isOne();
    assertThat(detector.soldTwice()).isOne();
    assertThat(detector.soldTwice(EVENT + 1)).isZero();
  }

  @Test
  void shouldCountNothingWhenTheSameOrderIsReportedAgain() {
    sell(3, "first");
    sell(3, "first");

    assertThat(detector.soldTwice(EVENT)).isZero();
  }

  @Test
  void shouldCountNothingWhenTheSeatCameBackInBetween() {
    sell(3, "first");
    hear(change(EVENT, 3, Reason.RELEASED, "free", "first"));

    sell(3, "second");

    assertThat(detector.soldTwice(EVENT)).isZero();
  }

  @Test
  void shouldNotCountTwoBookingsOfAnAreaAsADoubleSale() {
    hear(change(EVENT, 0, Reason.BOOKED, "free", "first"));
    hear(change(EVENT, 0, Reason.BOOKED, "free", "second"));

    assertThat(detector.soldTwice(EVENT)).isZero();
  }

  @Test
  void shouldCountNothingAcrossAStateReplacement() {
    sell(3, "first");
    detector.onReplaced(90);

    sell(3, "second");

    assertThat(detector.soldTwice(EVENT)).isZero();
  }

  @Test
  void shouldIgnoreAShardThatStillReportsChangesFromBeforeTheMove() {
    Change before = change(EVENT, 3, Reason.BOOKED, "booked", "first");
    Change released = change(EVENT, 3, Reason.RELEASED, "free", "first");
    Change moved = new EventChanged(EVENT, ++version, EventFact.MOVED_HERE, "");
    hear(change(EVENT, 4, Reason.BOOKED, "booked", "other"));

    hear(moved);
    sell(3, "second");
    hear(before);
    hear(released);
    sell(3, "third");

    assertThat(detector.soldTwice(EVENT)).isOne();
  }

  @Test
  void shouldEvictADeletedEventButKeepItsCount() {
    sell(3, "first");
    sell(3, "second");

    hear(new EventChanged(EVENT, ++version, EventFact.DELETED, ""));

    assertThat(detector.soldTwice(EVENT)).isZero();
    assertThat(detector.soldTwice()).isOne();
  }

  @Test
  void shouldTrackABoundedNumberOfEventsAndEvictTheIdlest() {
    for (int event = 0; event <= DoubleSaleDetector.MAX_EVENTS; event++) {
      hear(change(event, 0, Reason.BOOKED, "booked", "first"));
    }

    hear(change(DoubleSaleDetector.MAX_EVENTS, 0, Reason.BOOKED, "booked", "second"));
    hear(change(0, 0, Reason.BOOKED, "booked", "second"));

    assertThat(detector.soldTwice(DoubleSaleDetector.MAX_EVENTS)).isOne();
    assertThat(detector.soldTwice(0)).isZero();
  }
}
