package io.seatkeeper.server.sales.waitingroom.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.server.metrics.WaitingRoomStatistics;
import org.junit.jupiter.api.Test;

/** How many people are called, and let in. */
class AdmissionRateControllerTest {
  private static final long PEOPLE = 1_000_000;

  private final AdmissionRateController controller = new AdmissionRateController(0, 0);
  private long nowMillis;
  private long called;
  private long came;
  private int inside;

  /** How many of those inside hold places, or have looked for long. */
  private int served;

  private long free = 50_000;

  /** A second in which this share of those who were called just now comes. */
  private void second(double share, boolean quick, AdmissionPolicy policy) {
    nowMillis += 1000;
    WaitingRoomStatistics figures =
        new WaitingRoomStatistics(PEOPLE, called, came, 0, inside, inside - served, free);
    long before = came;
    AdmissionRateController.Step step =
        controller.nextStep(
            nowMillis, figures, policy, quick, (from, until) -> Math.round((until - from) * share));
    long coming = Math.min(Math.round((step.called() - called) * share), step.admitted() - before);
    called = step.called();
    came += coming;
    inside += (int) coming;
  }

  @Test
  void shouldAdmitNoMoreThanThereArePlacesFor() {
    free = 30;

    for (int second = 0; second < 60; second++) {
      second(1, true, AdmissionPolicy.ADAPTIVE);
    }

    assertThat(inside).isEqualTo(30);
    assertThat(called).isEqualTo(30);
  }

  @Test
  void shouldAdmitOthersWhenAdmittedVisitorsHoldNothingMore() {
    free = 30;
    second(1, true, AdmissionPolicy.ADAPTIVE);
    served = inside;

    second(1, true, AdmissionPolicy.ADAPTIVE);

    assertThat(inside).isEqualTo(60);
  }

  @Test
  void shouldCallMoreVisitorsToMakeUpForNoShows() {
    for (int second = 0; second < 120; second++) {
      inside = 0;
      second(0.5, true, AdmissionPolicy.ADAPTIVE);
    }

    assertThat((double) came / called).isBetween(0.45, 0.55);
    assertThat(came).isGreaterThan(20_000);
  }

  @Test
  void shouldAdmitMoreWhileHoldsAreQuickAndFewerWhenNot() {
    for (int second = 0; second < 60; second++) {
      second(1, true, AdmissionPolicy.ADAPTIVE);
    }
    int quick = inside;
    assertThat(quick).isGreaterThan(5000);
    long calledBefore = called;

    for (int second = 0; second < 10; second++) {
      second(1, false, AdmissionPolicy.ADAPTIVE);
    }

    assertThat(called).isEqualTo(calledBefore);
    assertThat(controller.concurrencyLimit()).isLessThan(quick);
  }

  @Test
  void shouldAdmitMoreWhenEverybodyFinishesQuickly() {
    for (int second = 0; second < 60; second++) {
      inside = 0;
      second(1, true, AdmissionPolicy.ADAPTIVE);
    }

    assertThat(controller.concurrencyLimit()).isGreaterThan(5000);
  }

  @Test
  void shouldKeepTheOrganisersRate() {
    for (int second = 0; second < 60; second++) {
      inside = 0;
      second(1, true, new AdmissionPolicy(false, 600));
    }

    assertThat(called).isBetween(590L, 620L);
  }
}
