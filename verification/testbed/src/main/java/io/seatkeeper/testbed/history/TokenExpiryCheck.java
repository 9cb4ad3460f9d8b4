package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.Action;
import io.seatkeeper.testbed.history.HistoryEntry.Ending;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks a hold token across all objects: it must end only once, and not too early. */
final class TokenExpiryCheck {
  private final TokenLifetimes lives;
  private final ViolationFormatter violationFormatter;
  private final List<String> clashes = new ArrayList<>();

  private TokenExpiryCheck(TokenLifetimes lives, ViolationFormatter violationFormatter) {
    this.lives = lives;
    this.violationFormatter = violationFormatter;
  }

  /** Returns one message per token that violates the rules. */
  static List<String> findViolations(
      TokenLifetimes lifetimes, ViolationFormatter violationFormatter) {
    TokenExpiryCheck check = new TokenExpiryCheck(lifetimes, violationFormatter);
    check.lives.byToken().values().forEach(check::check);
    return check.clashes;
  }

  private void check(TokenLifetimes.Lifetime life) {
    HistoryEntry endProof = firstProofOfEnd(life);
    HistoryEntry alive = lastProofOfLife(life);
    if (endProof != null && alive != null && alive.startMicros() > endProof.endMicros()) {
      clashes.add(
          violationFormatter.formatTokenConflict(alive, "the token had ended by then: ", endProof));
      return;
    }
    for (HistoryEntry entry : life.entries()) {
      if (entry.isRejectedWith("TOKEN_EXPIRED")
          && entry.endMicros() < life.earliestEndMicros()
          && life.endRequests().stream().noneMatch(end -> end.startMicros() <= entry.endMicros())) {
        HistoryEntry hold = latestExpiringHold(life);
        if (hold != null) {
          clashes.add(
              violationFormatter.formatTokenConflict(
                  entry, "its hold had " + hold.remainingMillis() + " ms left after ", hold));
          return;
        }
      }
    }
  }

  private static @Nullable HistoryEntry firstProofOfEnd(TokenLifetimes.Lifetime life) {
    HistoryEntry first = null;
    for (HistoryEntry entry : life.entries()) {
      boolean gone =
          entry.isRejectedWith("TOKEN_EXPIRED") || (entry.action() == Action.END && entry.ok());
      if (gone && (first == null || entry.endMicros() < first.endMicros())) {
        first = entry;
      }
    }
    return first;
  }

  /** The last request that a token which had ended could not have got. */
  private static @Nullable HistoryEntry lastProofOfLife(TokenLifetimes.Lifetime life) {
    HistoryEntry last = null;
    for (HistoryEntry entry : life.entries()) {
      boolean alive =
          switch (entry.action()) {
            case HOLD, BEST, RELEASE -> entry.ok();
            case BOOK -> entry.ok() && isOnlyBooking(life, entry);
            case TOKEN, END, LOOK, MAP, OWNERS -> false;
          };
      if (alive && (last == null || entry.startMicros() > last.startMicros())) {
        last = entry;
      }
    }
    return last;
  }

  /** Repeating an order's booking succeeds even after the token has ended. */
  private static boolean isOnlyBooking(TokenLifetimes.Lifetime life, HistoryEntry booking) {
    return life.entries().stream()
        .noneMatch(entry ->
            entry.line() != booking.line()
                && entry.action() == Action.BOOK
                && entry.ending() != Ending.REFUSED
                && entry.order().equals(booking.order()));
  }

  private static @Nullable HistoryEntry latestExpiringHold(TokenLifetimes.Lifetime life) {
    HistoryEntry latestHold = null;
    for (HistoryEntry entry : life.entries()) {
      boolean held = entry.ok() && (entry.action() == Action.HOLD || entry.action() == Action.BEST);
      if (held
          && (latestHold == null
              || HoldExpiryBounds.earliestEndMicros(entry)
                  > HoldExpiryBounds.earliestEndMicros(latestHold))) {
        latestHold = entry;
      }
    }
    return latestHold;
  }
}
