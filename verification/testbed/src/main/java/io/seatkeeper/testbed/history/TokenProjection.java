package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.ObjectObservation.Share;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Projects an area's history onto one hold token and its orders, as if capacity were unlimited. If
 * the whole history is linearizable, so is each projection. Projections are quick to check and
 * expose errors in a single owner's share.
 */
final class TokenProjection {
  private static final int ROOM = Integer.MAX_VALUE / 2;
  private static final int FIRST_NUMBER = 2;

  private final ObjectHistory place;

  /** The token whose places an order has; the order itself, negative, where it had none. */
  private final Map<Integer, Integer> groupOfOrder = new HashMap<>();

  private TokenProjection(ObjectHistory place) {
    this.place = place;
    for (ObjectOperation operation : place.steps()) {
      if (operation.order() >= 0) {
        int group = operation.token() >= 0 ? operation.token() : -operation.order();
        groupOfOrder.merge(operation.order(), group, Math::max);
      }
    }
  }

  /** A history for each token of an area. */
  static List<ObjectHistory> projectByToken(ObjectHistory place) {
    return new TokenProjection(place).histories();
  }

  private List<ObjectHistory> histories() {
    Map<Integer, List<ObjectOperation>> groups = new LinkedHashMap<>();
    for (ObjectOperation operation : place.steps()) {
      if (operation.observation() != null) {
        projectRead(operation, groups);
      } else if (operation.kind() != ObjectOperation.Kind.NO_ROOM
          && operation.token() != ObjectHistory.STRANGER) {
        int group = operation.order() >= 0 ? groupOf(operation.order()) : operation.token();
        groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(operation);
      }
    }
    return groups.values().stream().map(this::buildHistory).toList();
  }

  private int groupOf(int order) {
    return groupOfOrder.getOrDefault(order, -order);
  }

  private ObjectHistory buildHistory(List<ObjectOperation> steps) {
    Map<Integer, Integer> tokens = new HashMap<>();
    Map<Integer, Integer> orders = new HashMap<>();
    IdentityHashMap<ObjectOperation, ObjectOperation> copies = new IdentityHashMap<>();
    List<ObjectOperation> ownSteps = new ArrayList<>(steps.size());
    for (ObjectOperation operation : steps) {
      ObjectOperation mine =
          new ObjectOperation(
              operation.kind(),
              operation.token() < 0 ? -1 : assignNumber(tokens, operation.token()),
              operation.order() < 0 ? -1 : assignNumber(orders, operation.order()),
              operation.quantity(),
              operation.startMicros(),
              operation.endMicros(),
              operation.entry(),
              operation.observation() == null
                  ? null
                  : renumber(operation.observation(), tokens, orders),
              List.of());
      copies.put(operation, mine);
      ownSteps.add(mine);
    }
    for (int i = 0; i < ownSteps.size(); i++) {
      List<ObjectOperation> predecessors = new ArrayList<>();
      for (ObjectOperation before : steps.get(i).predecessors()) {
        ObjectOperation mine = copies.get(before);
        if (mine != null) {
          predecessors.add(mine);
        }
      }
      ownSteps.set(
          i,
          predecessors.isEmpty()
              ? ownSteps.get(i)
              : ownSteps.get(i).withPredecessors(predecessors));
    }
    return new ObjectHistory(
        place.label(),
        ROOM,
        tokens.size() + FIRST_NUMBER,
        orders.size() + FIRST_NUMBER,
        0,
        0,
        ObjectOperation.NEVER,
        ownSteps);
  }

  private static ObjectObservation renumber(
      ObjectObservation objectObservation,
      Map<Integer, Integer> tokens,
      Map<Integer, Integer> orders) {
    List<Share> shares = new ArrayList<>();
    for (Share share : objectObservation.shares()) {
      int owner = assignNumber(share.booked() ? orders : tokens, share.owner());
      shares.add(new Share(share.booked(), owner, share.quantity()));
    }
    return new ObjectObservation(-1, -1, shares);
  }

  private static int assignNumber(Map<Integer, Integer> numbers, int key) {
    return numbers.computeIfAbsent(key, _ -> numbers.size() + FIRST_NUMBER);
  }

  /** Shows each owner's share to the owner alone. */
  private void projectRead(ObjectOperation read, Map<Integer, List<ObjectOperation>> groups) {
    Map<Integer, List<Share>> shares = new LinkedHashMap<>();
    ObjectObservation objectObservation = read.observation();
    if (objectObservation == null) {
      return;
    }
    for (int token = ObjectHistory.STRANGER + 1; token < place.tokens(); token++) {
      addShare(shares, token, new Share(false, token, objectObservation.heldBy(token)));
    }
    for (int order = ObjectHistory.STRANGER + 1; order < place.orders(); order++) {
      addShare(shares, groupOf(order), new Share(true, order, objectObservation.bookedBy(order)));
    }
    shares.forEach((group, groupShares) ->
        groups
            .computeIfAbsent(group, _ -> new ArrayList<>())
            .add(read.withObservation(new ObjectObservation(-1, -1, groupShares))));
  }

  private static void addShare(Map<Integer, List<Share>> shares, int group, Share share) {
    if (share.quantity() >= 0) {
      shares.computeIfAbsent(group, _ -> new ArrayList<>()).add(share);
    }
  }
}
