package io.seatkeeper.testbed.history;

/**
 * Chooses which operation to try first in order to enable the operation that ends first. It affects
 * only the duration of a search, never its result.
 */
final class SearchHeuristic {
  /** The rank of operations that rarely help. */
  static final int LAST = 9;

  private final ObjectOwnershipState state;

  /** For each token how many steps are left that must happen while it has not ended. */
  private final int[] needed;

  private final int[] bookings;

  SearchHeuristic(ObjectHistory place, ObjectOwnershipState state) {
    this.state = state;
    this.needed = new int[place.tokens()];
    this.bookings = new int[place.orders()];
    for (ObjectOperation operation : place.steps()) {
      if (operation.kind() == ObjectOperation.Kind.BOOK) {
        bookings[operation.order()]++;
      }
    }
    place.steps().forEach(operation -> updateTokenNeeds(operation, -1));
  }

  /** A step was placed (1) or taken back (-1). */
  void updateTokenNeeds(ObjectOperation operation, int times) {
    if (!operation.mustHappen()) {
      return;
    }
    switch (operation.kind()) {
      case HOLD, GIVE_BACK -> needed[operation.token()] -= times;
      case BOOK -> {
        // An order that is booked twice may have everything already, whatever became of the token.
        if (operation.token() >= 0 && bookings[operation.order()] == 1) {
          needed[operation.token()] -= times;
        }
      }
      case SEE -> {
        if (operation.observation() != null) {
          for (ObjectObservation.Share share : operation.observation().shares()) {
            if (!share.booked() && share.quantity() > 0) {
              needed[share.owner()] -= times;
            }
          }
        }
      }
      case UNBOOK, END, NO_ROOM, NOT_HELD, NOT_BOOKED -> {
        // Possible also when the token has ended.
      }
    }
  }

  /** Whether a step is impossible once a token has ended. */
  static boolean needsLiveToken(ObjectOperation operation, int token) {
    return switch (operation.kind()) {
      case HOLD, GIVE_BACK, BOOK -> operation.token() == token;
      case SEE -> operation.observation() != null && operation.observation().heldBy(token) > 0;
      case UNBOOK, END, NO_ROOM, NOT_HELD, NOT_BOOKED -> false;
    };
  }

  /**
   * Whether placing a step can lead anywhere: a token that has something to do yet cannot end
   * before, and the end of one that holds nothing may as well be left out.
   */
  boolean isWorthTrying(ObjectOperation operation) {
    return operation.kind() != ObjectOperation.Kind.END
        || (needed[operation.token()] == 0
            && (operation.mustHappen() || state.heldBy(operation.token()) > 0));
  }

  /**
   * The smaller, the sooner a step is tried.
   *
   * @param goal the step that must be placed next in time
   * @param possible whether the goal could be placed now
   * @param isGoal whether the step is the goal
   */
  int rank(ObjectOperation operation, ObjectOperation goal, boolean possible, boolean isGoal) {
    if (isGoal) {
      return 0;
    }
    boolean optional = !operation.mustHappen();
    if (!possible) {
      long code = state.apply(operation);
      boolean opens = state.allows(goal);
      state.undo(operation, code);
      if (opens) {
        return optional ? 2 : 1;
      }
      if (advancesGoal(operation, goal)) {
        return 3;
      }
    }
    return optional ? 5 : 4;
  }

  /** Whether a step leads in the direction in which a goal lies. */
  private boolean advancesGoal(ObjectOperation operation, ObjectOperation goal) {
    return switch (goal.kind()) {
      case HOLD -> freesCapacity(operation);
      case NO_ROOM ->
          operation.kind() == ObjectOperation.Kind.HOLD
              || operation.kind() == ObjectOperation.Kind.BOOK;
      case BOOK ->
          goal.token() < 0
              ? freesCapacity(operation)
              : operation.kind() == ObjectOperation.Kind.HOLD && operation.token() == goal.token();
      case GIVE_BACK ->
          operation.kind() == ObjectOperation.Kind.HOLD && operation.token() == goal.token();
      case UNBOOK ->
          operation.kind() == ObjectOperation.Kind.BOOK && operation.order() == goal.order();
      case NOT_HELD ->
          operation.token() == goal.token() && operation.kind() != ObjectOperation.Kind.HOLD;
      case NOT_BOOKED -> operation.kind() == ObjectOperation.Kind.UNBOOK;
      case SEE ->
          goal.observation() != null && approachesObservation(operation, goal.observation());
      case END -> false;
    };
  }

  private static boolean freesCapacity(ObjectOperation operation) {
    return operation.kind() == ObjectOperation.Kind.END
        || operation.kind() == ObjectOperation.Kind.GIVE_BACK
        || operation.kind() == ObjectOperation.Kind.UNBOOK;
  }

  private boolean approachesObservation(
      ObjectOperation operation, ObjectObservation objectObservation) {
    int seenHeld = operation.token() < 0 ? -1 : objectObservation.heldBy(operation.token());
    return switch (operation.kind()) {
      case HOLD -> state.heldBy(operation.token()) < seenHeld;
      case END, GIVE_BACK -> seenHeld >= 0 && state.heldBy(operation.token()) > seenHeld;
      case BOOK ->
          state.bookedBy(operation.order()) < objectObservation.bookedBy(operation.order())
              || (seenHeld >= 0 && state.heldBy(operation.token()) > seenHeld);
      case UNBOOK -> {
        int seenBooked = objectObservation.bookedBy(operation.order());
        yield seenBooked >= 0 && state.bookedBy(operation.order()) > seenBooked;
      }
      case NO_ROOM, NOT_HELD, NOT_BOOKED, SEE -> false;
    };
  }
}
