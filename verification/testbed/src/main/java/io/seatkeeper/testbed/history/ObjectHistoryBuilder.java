package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.ObservedObject;
import io.seatkeeper.testbed.history.ObjectObservation.Share;
import io.seatkeeper.testbed.history.ObjectOperation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the part of a history that concerns one object. */
final class ObjectHistoryBuilder {
  /** The first numbers are the phantom's and the stranger's. */
  private static final int FIRST_NUMBER = 2;

  private final String label;
  private final int capacity;
  private final boolean area;
  private final TokenLifetimes lifetimes;
  private final Map<String, Integer> tokens = new LinkedHashMap<>();
  private final Map<String, Integer> orders = new LinkedHashMap<>();
  private final List<ObjectOperation> steps = new ArrayList<>();
  private int heldBefore;
  private int bookedBefore;

  ObjectHistoryBuilder(String label, int capacity, boolean area, TokenLifetimes lifetimes) {
    this.label = label;
    this.capacity = capacity;
    this.area = area;
    this.lifetimes = lifetimes;
  }

  void setInitialState(ObservedObject object) {
    if (object.isCount()) {
      heldBefore = object.held();
      bookedBefore = object.booked();
    } else if (object.status().equals("held")) {
      heldBefore = 1;
    } else if (!object.status().equals("free")) {
      bookedBefore = 1;
    }
  }

  /**
   * Adds a change or a rejection.
   *
   * @param doneMicros the time by which it took effect; {@link ObjectOperation#NEVER} if it may not
   *     have
   */
  void addOperation(HistoryEntry entry, Kind kind, int quantity, long doneMicros) {
    boolean unexplained =
        area && kind == Kind.NO_ROOM && lifetimes.firstWildcardMicros() <= entry.endMicros();
    if (!unexplained) {
      steps.add(
          new ObjectOperation(
              kind,
              entry.token().isEmpty() ? -1 : tokenIndex(entry.token()),
              entry.order().isEmpty() ? -1 : orderIndex(entry.order()),
              quantity,
              entry.startMicros(),
              doneMicros,
              entry,
              null,
              List.of()));
    }
  }

  /**
   * Adds a read.
   *
   * @param complete whether it lists all owners
   * @param knownOrders the orders of the history
   */
  void addRead(
      HistoryEntry entry,
      List<ObservedObject> objects,
      boolean complete,
      HistoryFile file,
      Set<String> knownOrders) {
    Map<Integer, Integer> holds = new LinkedHashMap<>();
    Map<Integer, Integer> bookings = new LinkedHashMap<>();
    int heldTotal = 0;
    int bookedTotal = 0;
    for (ObservedObject object : objects) {
      if (object.isCount()) {
        continue;
      }
      switch (object.status()) {
        case "held" -> {
          heldTotal += object.quantity();
          String token = file.tokenNames().getOrDefault(object.token(), "");
          if (!token.isEmpty()) {
            holds.merge(tokenIndex(token), object.quantity(), Integer::sum);
          }
        }
        case "booked" -> {
          bookedTotal += object.quantity();
          if (!object.order().isEmpty()) {
            boolean strange = !knownOrders.contains(object.order());
            int order = strange ? ObjectHistory.STRANGER : orderIndex(object.order());
            bookings.merge(order, object.quantity(), Integer::sum);
          }
        }
        case "free" -> {
          // Nobody has it.
        }
        default -> {
          return;
        }
      }
    }
    List<Share> shares = new ArrayList<>();
    holds.forEach((token, quantity) -> shares.add(new Share(false, token, quantity)));
    bookings.forEach((order, quantity) -> shares.add(new Share(true, order, quantity)));
    boolean whole = complete || !area;
    ObjectObservation objectObservation =
        new ObjectObservation(whole ? heldTotal : -1, whole ? bookedTotal : -1, shares);
    if (whole || !shares.isEmpty()) {
      long start =
          entry.reading() == HistoryEntry.Consistency.LINEARIZABLE
              ? entry.startMicros()
              : ObjectOperation.EVER;
      steps.add(
          new ObjectOperation(
              Kind.SEE, -1, -1, 0, start, entry.endMicros(), entry, objectObservation, List.of()));
    }
  }

  private int tokenIndex(String token) {
    return tokens.computeIfAbsent(token, _ -> tokens.size() + FIRST_NUMBER);
  }

  private int orderIndex(String order) {
    return orders.computeIfAbsent(order, _ -> orders.size() + FIRST_NUMBER);
  }

  ObjectHistory build(CausalDependencies causalDependencies) {
    Map<Integer, Integer> maxByToken = new HashMap<>();
    steps.forEach(step -> maxByToken.merge(step.token(), step.quantity(), Math::max));
    tokens.forEach((token, number) ->
        addTokenLifetime(token, number, Math.max(1, maxByToken.getOrDefault(number, 1))));
    if (heldBefore > 0) {
      steps.add(
          tokenEndOperation(
              ObjectHistory.STRANGER, ObjectOperation.EVER, ObjectOperation.NEVER, null));
    }
    steps.sort(Comparator.comparingLong(ObjectOperation::startMicros));
    return new ObjectHistory(
        label,
        capacity,
        tokens.size() + FIRST_NUMBER,
        orders.size() + FIRST_NUMBER,
        heldBefore,
        bookedBefore,
        area ? ObjectOperation.NEVER : lifetimes.firstWildcardMicros(),
        CausalOrdering.addPredecessors(steps, causalDependencies));
  }

  /** Adds a token's possible ends, and the holds that it may have taken unobserved. */
  private void addTokenLifetime(String token, int number, int quantity) {
    TokenLifetimes.Lifetime life = lifetimes.lifetimeOf(token);
    for (HistoryEntry wildcard : life.unknownBestHolds()) {
      steps.add(
          new ObjectOperation(
              Kind.HOLD,
              number,
              -1,
              quantity,
              wildcard.startMicros(),
              ObjectOperation.NEVER,
              wildcard,
              null,
              List.of()));
    }
    for (HistoryEntry ending : life.endRequests()) {
      long until = ending.ok() ? ending.endMicros() : ObjectOperation.NEVER;
      steps.add(tokenEndOperation(number, ending.startMicros(), until, ending));
    }
    steps.add(tokenEndOperation(number, life.earliestEndMicros(), life.latestEndMicros(), null));
  }

  private static ObjectOperation tokenEndOperation(
      int token, long fromMicros, long untilMicros, @Nullable HistoryEntry entry) {
    return new ObjectOperation(
        Kind.END, token, -1, 0, fromMicros, untilMicros, entry, null, List.of());
  }
}
