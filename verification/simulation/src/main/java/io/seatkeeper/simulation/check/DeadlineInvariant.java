package io.seatkeeper.simulation.check;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.Command.SetTokenDeadline;
import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import io.seatkeeper.core.state.TokenView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks I4 against the deadlines that responses gave for tokens and open orders. A token's
 * deadline moves only when it is extended, an order is opened on it, a waiting room grants more
 * time, or something it holds was frozen for a while. After the deadline, none of its holds may be
 * booked.
 *
 * <p>An ended token remains as a tombstone until its deadline. Every group that moves carries the
 * source shard's tombstones, so their deadlines also move when a group arrives.
 */
final class DeadlineInvariant {
  private static final long AFTER_ORDER_MILLIS = 60_000;

  private final Map<Long, Long> tokens = new LinkedHashMap<>();
  private final Map<OpenOrderKey, Long> orders = new LinkedHashMap<>();

  /** The tokens that are tombstones now. */
  private final Set<Long> ended = new LinkedHashSet<>();

  /** The latest deadline of each expired tombstone: an export may have been taken before it. */
  private final Map<Long, Long> expiredTombstones = new LinkedHashMap<>();

  /** No deadline is before this time. */
  private long earliestDeadline = Long.MAX_VALUE;

  record OpenOrderKey(long token, String group, String order) {}

  /**
   * Bounds on the time that a moving tombstone has left. An export can be taken at any time after
   * the freeze, so {@code least} is 0 for a tombstone that it may have missed.
   */
  record Tombstone(long token, long least, long most) {}

  static boolean hasOpenedOrder(ApplyResult result) {
    return result.changes().stream()
        .anyMatch(
            change -> change instanceof OrderChanged order && order.state() == OrderState.OPEN);
  }

  /** Whether a request publishes an order that may have expired long ago. */
  static boolean republishes(Request request, ApplyResult result, String reference) {
    return result.outcome() instanceof Outcome.Done
        && !result.repeated()
        && switch (request.command()) {
          case RecordPaymentAttempt attempt -> attempt.order().equals(reference);
          case AdvanceOrderLink advance -> advance.order().equals(reference);
          case Command.RestoreBookings restore ->
              restore.orders().stream()
                  .map(restoredOrder -> OrderCodec.decode(restoredOrder.order()))
                  .anyMatch(order ->
                      order.reference().equals(reference) && order.state() == OrderState.EXPIRED);
          default -> false;
        };
  }

  private static boolean isWaitingListEntryChange(Change change) {
    return change instanceof Change.EventChanged event
        && event.fact() == Change.EventFact.WAITING_LIST_ENTRY;
  }

  /** Checks that a hold did not expire before its deadline. */
  void checkExpiry(ObjectChanged change, long logMillis, List<String> faults) {
    if (change.reason() != Reason.EXPIRED || earliestDeadline == Long.MAX_VALUE) {
      return;
    }
    long deadline = tokens.getOrDefault(change.token(), Long.MAX_VALUE);
    for (Map.Entry<OpenOrderKey, Long> order : orders.entrySet()) {
      if (order.getKey().token() == change.token()) {
        deadline = Math.min(deadline, order.getValue());
      }
    }
    if (deadline > logMillis) {
      faults.add("I4: ended before its deadline " + deadline + ": " + change);
    }
  }

  /** Checks that an order expires only when some order is past its deadline. */
  void checkExpiry(OrderChanged change, long logMillis, List<String> faults) {
    if (change.state() == OrderState.EXPIRED
        && orders.values().stream().noneMatch(deadline -> deadline <= logMillis)) {
      faults.add("I4: an order ended though none was to: " + change);
    }
  }

  /** Removes the deadlines that have passed, and returns the expired tokens. */
  Set<Long> expireDeadlines(long logMillis) {
    if (earliestDeadline > logMillis) {
      return Set.of();
    }
    Set<Long> expiredTokens = new LinkedHashSet<>();
    earliestDeadline = Long.MAX_VALUE;
    tokens.forEach((token, deadline) -> {
      if (deadline <= logMillis) {
        expiredTokens.add(token);
      } else {
        earliestDeadline = Math.min(earliestDeadline, deadline);
      }
    });
    for (long token : expiredTokens) {
      Long deadline = tokens.remove(token);
      if (deadline != null && ended.remove(token)) {
        expiredTombstones.put(token, deadline);
      }
    }
    orders.values().removeIf(deadline -> deadline <= logMillis);
    orders.values().forEach(deadline -> earliestDeadline = Math.min(earliestDeadline, deadline));
    return expiredTokens;
  }

  /**
   * Records a response's deadlines and checks them against earlier ones. Not for repeated
   * responses.
   */
  void recordResponse(
      Request request,
      ApplyResult result,
      String groupOfOrder,
      long logMillis,
      List<String> faults) {
    if (request.command() instanceof SetTokenDeadline(TokenLease lease)
        && result.outcome() instanceof TokenExtended) {
      tokens.put(lease.token(), lease.deadlineLogMillis());
      earliestDeadline = Math.min(earliestDeadline, lease.deadlineLogMillis());
    } else if (request.command()
            instanceof WaitingListCommand.StartOffer(_, _, long token, long deadline)
        && result.changes().stream().anyMatch(DeadlineInvariant::isWaitingListEntryChange)) {
      tokens.put(token, deadline);
      earliestDeadline = Math.min(earliestDeadline, deadline);
    } else if (result.outcome() instanceof TokenExtended extension) {
      extendTokenDeadline(extension.token(), extension.deadlineLogMillis());
    }
    if (request.command() instanceof StartPurchase start && hasOpenedOrder(result)) {
      TokenLease lease = start.hold().lease();
      long deadline = tokens.getOrDefault(lease.token(), lease.deadlineLogMillis());
      recordHold(request, new ObjectsHeld(lease.token(), deadline, List.of()), logMillis, faults);
      recordResponse(Request.unkeyed(start.open()), result, groupOfOrder, logMillis, faults);
    }
    if (result.outcome() instanceof OrderOpened opening
        && request.command() instanceof OpenOrder order
        && hasOpenedOrder(result)
        && opening.payByLogMillis() > logMillis) {
      setOrderDeadline(
          new OpenOrderKey(order.token(), groupOfOrder, opening.order()), opening.payByLogMillis());
      extendTokenDeadline(order.token(), opening.payByLogMillis() + AFTER_ORDER_MILLIS);
    }
    if (result.outcome() instanceof OrderOpened orderOpened
        && request.command() instanceof ProlongOrder
        && hasOpenedOrder(result)) {
      extendOrderDeadline(groupOfOrder, orderOpened);
    }
    if (result.outcome() instanceof ObjectsHeld hold) {
      recordHold(request, hold, logMillis, faults);
    }
    if (request.command() instanceof BookObjects book
        && book.token() != 0
        && result.outcome() instanceof ObjectsBooked booking
        && booking.objects() > 0
        && (!tokens.containsKey(book.token()) || ended.contains(book.token()))) {
      faults.add("I4: booked after the hold's deadline: " + book);
    }
  }

  /**
   * Registers a token that the shard knows without a hold request, such as an admitted visitor's.
   */
  void registerToken(TokenView token) {
    tokens.putIfAbsent(token.token(), token.deadlineLogMillis());
    earliestDeadline = Math.min(earliestDeadline, token.deadlineLogMillis());
  }

  /** A token was ended, which leaves its deadline as it is. */
  void recordTokenEnd(TokenView token, List<String> faults) {
    Long knownDeadline = tokens.get(token.token());
    if (knownDeadline != null && knownDeadline != token.deadlineLogMillis()) {
      faults.add("I4: ending a token moved its deadline from " + knownDeadline + ": " + token);
    }
    registerToken(token);
    ended.add(token.token());
  }

  /** A waiting room may add at most the requested time, and none to an ended token. */
  void recordAddedTime(TokenView token, long millis, List<String> faults) {
    Long oldDeadline = tokens.get(token.token());
    long deadline = token.deadlineLogMillis();
    long allowedMillis = ended.contains(token.token()) ? 0 : millis;
    if (oldDeadline != null && (deadline < oldDeadline || deadline - oldDeadline > allowedMillis)) {
      faults.add(
          "I4: " + millis + " more moved a deadline from " + oldDeadline + " to " + deadline);
    }
    extendTokenDeadline(token.token(), deadline);
  }

  private void recordHold(
      Request request, ObjectsHeld objectsHeld, long logMillis, List<String> faults) {
    HoldCommand hold = Command.holdOf(request.command());
    long leaseDeadline = hold == null ? Long.MIN_VALUE : hold.lease().deadlineLogMillis();
    if (!tokens.containsKey(objectsHeld.token())
        && objectsHeld.deadlineLogMillis() > leaseDeadline) {
      faults.add("I4: held for longer than the lease allows: " + objectsHeld);
    }
    if (objectsHeld.deadlineLogMillis() <= logMillis || ended.contains(objectsHeld.token())) {
      faults.add("I4: held for a token that has ended: " + objectsHeld);
    }
    Long knownDeadline = tokens.putIfAbsent(objectsHeld.token(), objectsHeld.deadlineLogMillis());
    earliestDeadline = Math.min(earliestDeadline, objectsHeld.deadlineLogMillis());
    if (knownDeadline != null && knownDeadline != objectsHeld.deadlineLogMillis()) {
      faults.add(
          "I4: a deadline moved from " + knownDeadline + " to " + objectsHeld.deadlineLogMillis());
    }
  }

  private void extendOrderDeadline(String group, OrderOpened opening) {
    for (OpenOrderKey order : List.copyOf(orders.keySet())) {
      if (order.group().equals(group) && order.order().equals(opening.order())) {
        setOrderDeadline(order, opening.payByLogMillis());
        extendTokenDeadline(order.token(), opening.payByLogMillis() + AFTER_ORDER_MILLIS);
      }
    }
  }

  private void extendTokenDeadline(long token, long deadline) {
    tokens.computeIfPresent(token, (known, before) -> Math.max(before, deadline));
  }

  private void setOrderDeadline(OpenOrderKey order, long deadline) {
    orders.put(order, deadline);
    earliestDeadline = Math.min(earliestDeadline, deadline);
  }

  /** Returns 0 for an expired or unknown token. */
  long remainingMillis(long token, long logMillis) {
    return Math.max(0, tokens.getOrDefault(token, 0L) - logMillis);
  }

  /** Removes a group's open orders, and returns each with its remaining time. */
  Map<OpenOrderKey, Long> extractOrders(String group, long logMillis) {
    Map<OpenOrderKey, Long> result = new LinkedHashMap<>();
    orders.forEach((order, deadline) -> {
      if (order.group().equals(group)) {
        result.put(order, deadline - logMillis);
      }
    });
    orders.keySet().removeAll(result.keySet());
    return result;
  }

  /** Moves a token's deadline to at least {@code remaining} milliseconds from now. */
  void resumeToken(long token, long remaining, long logMillis) {
    tokens.merge(token, logMillis + remaining, Math::max);
    earliestDeadline = Math.min(earliestDeadline, logMillis + remaining);
  }

  /** The deadline of every tombstone. */
  Map<Long, Long> tombstones() {
    Map<Long, Long> tombstones = new LinkedHashMap<>(tokens);
    tombstones.keySet().retainAll(ended);
    return tombstones;
  }

  /**
   * The tombstones that a group which leaves now must or may carry.
   *
   * @param atFreeze what {@link #tombstones()} returned when the group was frozen
   * @param since the log time of the freeze
   */
  List<Tombstone> leavingTombstones(Map<Long, Long> atFreeze, long since, long logMillis) {
    Map<Long, Long> latest = new LinkedHashMap<>(expiredTombstones);
    latest.putAll(tombstones());
    List<Tombstone> tombstones = new ArrayList<>();
    latest.forEach((token, deadline) -> {
      long frozenDeadline = atFreeze.getOrDefault(token, since);
      if (deadline > since) {
        long minMillis = frozenDeadline > logMillis ? frozenDeadline - since : 0;
        tombstones.add(new Tombstone(token, minMillis, deadline - since));
      }
    });
    return tombstones;
  }

  /**
   * A group has arrived: its tombstone keeps the time it had left, unless the token lives longer
   * here.
   *
   * @param token as the shard shows it after the activation
   */
  void importTombstone(
      Tombstone tombstone, @Nullable TokenView token, long logMillis, List<String> faults) {
    if (token == null || !token.ended()) {
      if (tombstone.least() > 0) {
        faults.add("I4: a move forgot that token " + tombstone.token() + " was ended");
      }
      return;
    }
    long knownDeadline = tokens.getOrDefault(token.token(), logMillis);
    long earliest = Math.max(knownDeadline, logMillis + tombstone.least());
    long latest = Math.max(knownDeadline, logMillis + tombstone.most());
    long deadline = token.deadlineLogMillis();
    if (deadline < earliest || deadline > latest) {
      faults.add(
          "I4: a move left an ended token's deadline outside %d to %d: %s"
              .formatted(earliest, latest, token));
    }
    resumeToken(token.token(), deadline - logMillis, logMillis);
    ended.add(token.token());
  }

  /** Resumes open orders with their remaining time. */
  void resumeOrders(Map<OpenOrderKey, Long> remainingMillis, long logMillis) {
    remainingMillis.forEach((order, remaining) -> setOrderDeadline(order, logMillis + remaining));
  }
}
