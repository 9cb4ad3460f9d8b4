package io.seatkeeper.testbed.night;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * The visitors whose turn has come: most enter at once, some late and some never. Once admitted,
 * they choose seats, think, buy or release, try another card, and wait for each response however
 * long it takes.
 */
final class SimulatedAdmittedVisitors {
  private static final int NEVER_PERCENT = 20;
  private static final int ASLEEP_PERCENT = 5;
  private static final int GIVES_BACK_PERCENT = 15;
  private static final int DECLINED_PERCENT = 8;
  private static final int TRIES = 20;
  private static final long PAY_MILLIS = 300_000;

  private final SimulatedNightEvent event;
  private final SimulatedQueueMembers members;
  private final ResponseTimeModel responseTimeModel;
  private final SplittableRandom random;
  private final PriorityQueue<Step> steps = new PriorityQueue<>();
  private final List<String> faults = new ArrayList<>();
  private long sequence;
  private long letIn;
  private long heldBack;
  private long bought;
  private long payments;

  SimulatedAdmittedVisitors(
      SimulatedNightEvent event,
      SimulatedQueueMembers members,
      ResponseTimeModel responseTimeModel,
      long seed) {
    this.event = event;
    this.members = members;
    this.responseTimeModel = responseTimeModel;
    this.random = new SplittableRandom(seed);
  }

  private enum Kind {
    ENTER,
    HOLD,
    DECIDE
  }

  /** A scheduled action. Ties run in order of scheduling. */
  private record Step(long millis, long sequence, Kind kind, int person, long token, int tries)
      implements Comparable<Step> {
    @Override
    public int compareTo(Step other) {
      int byTime = Long.compare(millis, other.millis);
      return byTime == 0 ? Long.compare(sequence, other.sequence) : byTime;
    }
  }

  /** Schedules all called visitors, and checks that the next in the queue is rejected. */
  void scheduleCalled(long nowMillis) {
    long called = event.waitingRoom().calledCount();
    for (int person = members.nextCalled(called);
        person >= 0;
        person = members.nextCalled(called)) {
      int mood = random.nextInt(100);
      if (mood >= NEVER_PERCENT + ASLEEP_PERCENT) {
        schedule(nowMillis + random.nextInt(500, 5000), Kind.ENTER, person, 0, 0);
      } else if (mood >= NEVER_PERCENT) {
        schedule(nowMillis + random.nextInt(20_000, 900_000), Kind.ENTER, person, 0, 0);
      }
    }
    int front = members.firstUncalled();
    if (front >= 0 && !isRejected(requestAdmission(front), Rejection.NOT_YOUR_TURN)) {
      faults.add("somebody who was not called was not held back: number " + front);
    }
  }

  private Outcome requestAdmission(int person) {
    return event.apply(
        new Enter(
            event.event(),
            lease(person + 1L),
            members.entryHash(person),
            members.merkleProof(person)));
  }

  private void schedule(long millis, Kind kind, int person, long token, int tries) {
    steps.add(new Step(millis, sequence++, kind, person, token, tries));
  }

  void runStepsUntil(long untilMillis) {
    while (!steps.isEmpty() && steps.peek().millis() <= untilMillis) {
      Step step = steps.remove();
      long answered = step.millis() + responseTimeModel.serveRequest(step.millis());
      switch (step.kind()) {
        case ENTER -> enter(step, answered);
        case HOLD -> hold(step, answered);
        case DECIDE -> payOrAbandon(step);
      }
    }
  }

  private TokenLease lease(long token) {
    long deadline = event.logMillis() + SimulatedNightEvent.INSIDE_MILLIS;
    return new TokenLease(token, SimulatedNightEvent.WORKSPACE, deadline, "token:" + token);
  }

  private void enter(Step step, long answered) {
    long token = step.person() + 1L;
    Outcome outcome = requestAdmission(step.person());
    if (outcome instanceof Outcome.Entered) {
      letIn++;
      schedule(answered + random.nextInt(2000, 15_000), Kind.HOLD, step.person(), token, 0);
    } else if (isRejected(outcome, Rejection.ROOM_FULL)) {
      heldBack++;
      schedule(answered + random.nextInt(2000, 4000), Kind.ENTER, step.person(), 0, 0);
    } else {
      faults.add("somebody who was called was not let in: " + outcome);
    }
  }

  private void hold(Step step, long answered) {
    int party = step.tries() < 3 ? random.nextInt(1, 5) : 1;
    Outcome outcome =
        event.apply(
            new Command.HoldBestAvailable(
                lease(step.token()),
                event.event(),
                party,
                List.of(),
                null,
                null,
                false,
                true,
                true,
                false,
                ChannelAccess.ofBuyer(List.of(), "")));
    if (outcome instanceof Outcome.ObjectsHeld) {
      schedule(
          answered + random.nextInt(15_000, 120_000), Kind.DECIDE, step.person(), step.token(), 0);
    } else if (isRejected(outcome, Rejection.NO_BEST_AVAILABLE) && step.tries() < TRIES) {
      long again = answered + random.nextInt(2000, 10_000);
      schedule(again, Kind.HOLD, step.person(), step.token(), step.tries() + 1);
    } else if (isRejected(outcome, Rejection.NO_BEST_AVAILABLE)
        || isRejected(outcome, Rejection.TOKEN_EXPIRED)) {
      event.apply(new Command.EndToken(lease(step.token())));
    } else {
      faults.add("somebody who was let in could not choose: " + outcome);
    }
  }

  private void payOrAbandon(Step step) {
    if (random.nextInt(100) < GIVES_BACK_PERCENT) {
      event.apply(new Command.EndToken(lease(step.token())));
      return;
    }
    String order = "o" + step.token() + "-" + step.tries();
    Outcome opened =
        event.apply(
            new OpenOrder(
                event.event(),
                order,
                step.token(),
                List.of(),
                event.logMillis() + PAY_MILLIS,
                order,
                new Caller.Buyer("")));
    payments++;
    if (random.nextInt(100) < DECLINED_PERCENT) {
      event.apply(new OrderCommand.FailOrder(event.event(), order));
      schedule(
          step.millis() + random.nextInt(15_000, 45_000),
          Kind.DECIDE,
          step.person(),
          step.token(),
          step.tries() + 1);
      return;
    }
    Outcome confirmed = event.apply(new ConfirmOrder(event.event(), order, ""));
    if (confirmed instanceof Outcome.Done) {
      bought++;
    } else {
      faults.add("an order was not opened or not confirmed: " + opened + ", " + confirmed);
    }
  }

  private static boolean isRejected(Outcome outcome, Rejection why) {
    return outcome instanceof Refused refused && refused.rejection() == why;
  }

  List<String> faults() {
    return List.copyOf(faults);
  }

  long admittedCount() {
    return letIn;
  }

  /** Returns the admissions that were retried because the sale was at capacity. */
  long deferredCount() {
    return heldBack;
  }

  long paymentAttempts() {
    return payments;
  }

  long purchaseCount() {
    return bought;
  }
}
