package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.Action;
import io.seatkeeper.testbed.history.HistoryEntry.Ending;
import io.seatkeeper.testbed.history.HistoryEntry.ObservedObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds requests that got no response but that reads show were applied. A command is atomic, so an
 * effect seen on one of its objects applies to all of them.
 */
final class InferredOperations {
  private final Map<Integer, Long> provenMicros = new HashMap<>();

  InferredOperations(HistoryFile file) {
    Map<String, Long> seenMicros = new HashMap<>();
    Map<String, Integer> requestCounts = new HashMap<>();
    for (HistoryEntry entry : file.entries()) {
      for (ObservedObject object : entry.ok() ? entry.observed() : List.<ObservedObject>of()) {
        String owner = owner(file, object);
        if (!owner.isEmpty() && object.quantity() > 0) {
          seenMicros.merge(owner + ' ' + object.label(), entry.endMicros(), Math::min);
        }
      }
      if (isHoldOrBooking(entry) && entry.ending() != Ending.REFUSED) {
        requestCounts.merge(owner(entry), 1, Integer::sum);
      }
    }
    for (HistoryEntry entry : file.entries()) {
      if (entry.ending() != Ending.OPEN
          || !isHoldOrBooking(entry)
          || !Integer.valueOf(1).equals(requestCounts.get(owner(entry)))) {
        continue;
      }
      for (HistoryEntry.Part part : entry.requested()) {
        Long micros = seenMicros.get(owner(entry) + ' ' + part.label());
        if (micros != null && micros >= entry.startMicros()) {
          provenMicros.merge(entry.line(), micros, Math::min);
        }
      }
    }
  }

  private static boolean isHoldOrBooking(HistoryEntry entry) {
    return switch (entry.action()) {
      case HOLD, BEST, BOOK -> true;
      case TOKEN, RELEASE, END, LOOK, MAP, OWNERS -> false;
    };
  }

  private static String owner(HistoryEntry entry) {
    return entry.action() == Action.BOOK ? "order " + entry.order() : "token " + entry.token();
  }

  private static String owner(HistoryFile file, ObservedObject object) {
    if (object.status().equals("booked") && !object.order().isEmpty()) {
      return "order " + object.order();
    }
    String token = file.tokenNames().getOrDefault(object.token(), "");
    return object.status().equals("held") && !token.isEmpty() ? "token " + token : "";
  }

  /** Returns the time by which a request was applied; {@link ObjectOperation#NEVER} if unknown. */
  long appliedByMicros(HistoryEntry entry) {
    return entry.ok()
        ? entry.endMicros()
        : provenMicros.getOrDefault(entry.line(), ObjectOperation.NEVER);
  }
}
