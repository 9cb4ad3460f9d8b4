package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.core.state.TokenView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A hold token in the reference model. */
final class NaiveToken {
  final long token;
  final String workspace;
  final String buyer;
  long deadlineLogMillis;
  boolean ended;
  TokenLifecycle lifecycle = TokenLifecycle.NONE;

  /** In the order of holding; an area keeps its first position. */
  final List<NaiveObject> held = new ArrayList<>();

  NaiveToken(long token, String workspace, String buyer, long deadlineLogMillis) {
    this.token = token;
    this.workspace = workspace;
    this.buyer = buyer;
    this.deadlineLogMillis = deadlineLogMillis;
  }

  void pruneHolds() {
    held.removeIf(object -> object.heldBy(token) == 0);
  }

  /** Lists the holds by event, in the order of each event's first hold. */
  TokenView view() {
    Set<NaiveEvent> events = new LinkedHashSet<>();
    for (NaiveObject object : held) {
      events.add(object.event);
    }
    List<Selection> selections = new ArrayList<>();
    for (NaiveEvent event : events) {
      int[] objects = new int[held.size()];
      int[] quantities = new int[held.size()];
      int size = 0;
      for (NaiveObject object : held) {
        if (object.event == event) {
          objects[size] = object.index;
          quantities[size++] = object.heldBy(token);
        }
      }
      selections.add(
          Selection.withQuantities(
              event.number, Arrays.copyOf(objects, size), Arrays.copyOf(quantities, size)));
    }
    return new TokenView(token, workspace, buyer, deadlineLogMillis, ended, lifecycle, selections);
  }
}
