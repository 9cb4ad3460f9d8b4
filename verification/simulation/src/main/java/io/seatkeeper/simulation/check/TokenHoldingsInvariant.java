package io.seatkeeper.simulation.check;

import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.state.TokenView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The objects that each token holds, reconstructed only from changes. Checks I1. */
final class TokenHoldingsInvariant {
  private final Map<Long, Map<HeldObjectRef, Integer>> byToken = new HashMap<>();

  void trackChange(ObjectChanged change, boolean area) {
    if (change.token() != 0 && change.reason() != Reason.UPDATED) {
      int quantity = area ? change.quantity() : 1;
      int sign = change.reason() == Reason.HELD ? 1 : -1;
      add(change.token(), new HeldObjectRef(change.event(), change.object()), sign * quantity);
    }
  }

  void add(long token, HeldObjectRef place, int quantity) {
    Map<HeldObjectRef, Integer> holdings =
        byToken.computeIfAbsent(token, unknown -> new LinkedHashMap<>());
    if (holdings.merge(place, quantity, Integer::sum) == 0) {
      holdings.remove(place);
      if (holdings.isEmpty()) {
        byToken.remove(token);
      }
    }
  }

  Map<HeldObjectRef, Integer> holdingsOf(long token) {
    return byToken.getOrDefault(token, Map.of());
  }

  Set<Long> tokens() {
    return byToken.keySet();
  }

  void removeEvent(int event) {
    byToken.values().forEach(places -> places.keySet().removeIf(place -> place.event() == event));
    byToken.values().removeIf(Map::isEmpty);
  }

  Map<HeldObjectRef, Integer> extractHoldings(long token, Set<Integer> events) {
    Map<HeldObjectRef, Integer> result = new LinkedHashMap<>(holdingsOf(token));
    result.keySet().removeIf(place -> !events.contains(place.event()));
    result.forEach((place, quantity) -> add(token, place, -quantity));
    return result;
  }

  /** A token lists exactly what it holds, and holds nothing past its deadline. */
  void check(long token, @Nullable TokenView view, long logMillis, List<String> faults) {
    Map<HeldObjectRef, Integer> holdings = holdingsOf(token);
    if (view == null) {
      if (!holdings.isEmpty()) {
        faults.add("I1: token " + token + " holds " + holdings + ", but is not known");
      }
      return;
    }
    Map<HeldObjectRef, Integer> listedHoldings = new LinkedHashMap<>();
    for (Selection selection : view.selections()) {
      for (int i = 0; i < selection.size(); i++) {
        HeldObjectRef place = new HeldObjectRef(selection.event(), selection.object(i));
        if (listedHoldings.put(place, selection.quantity(i)) != null) {
          faults.add("I1: token " + token + " lists " + place + " twice");
        }
      }
    }
    if (!listedHoldings.equals(holdings)) {
      faults.add("I1: token " + token + " lists " + listedHoldings + ", holds " + holdings);
    }
    if (view.deadlineLogMillis() <= logMillis) {
      faults.add("I4: token " + token + " outlived its deadline");
    }
    if (view.ended() && !holdings.isEmpty()) {
      faults.add("I4: token " + token + " was ended and still holds " + holdings);
    }
  }
}
