package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.Action;
import io.seatkeeper.testbed.history.HistoryEntry.Ending;
import io.seatkeeper.testbed.history.HistoryEntry.ObservedObject;
import io.seatkeeper.testbed.history.HistoryEntry.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The same decision about one object, made by trying every order there is: no memory, no order of
 * preference, nothing taken at once, and states that are copied.
 */
final class Naive {
  private final String label;
  private final int capacity;
  private final boolean area;
  private final boolean sessions;
  private final List<Act> acts = new ArrayList<>();

  /** Something that happened, or may have. */
  private record Act(
      @Nullable HistoryEntry entry, String expires, long start, long end, boolean must) {}

  /** Who has how much. */
  private record Owners(Map<String, Integer> held, Map<String, Integer> booked, Set<String> ended) {
    Owners copy() {
      return new Owners(new HashMap<>(held), new HashMap<>(booked), new HashSet<>(ended));
    }

    int all() {
      return sum(held) + sum(booked);
    }

    static int sum(Map<String, Integer> shares) {
      return shares.values().stream().mapToInt(Integer::intValue).sum();
    }
  }

  private Naive(HistoryFile file, String label, boolean sessions) {
    this.label = label;
    this.capacity = file.capacity(label);
    this.area = file.isArea(label);
    this.sessions = sessions;
    Map<String, Long> deadlines = new HashMap<>();
    for (HistoryEntry entry : file.entries()) {
      boolean known = entry.ending() != Ending.OPEN;
      boolean tells = entry.action().isRead() || entry.ending() == Ending.REFUSED;
      if (tells && !known) {
        continue;
      }
      boolean session =
          entry.action().isRead() && entry.reading() == HistoryEntry.Consistency.SESSION;
      if (!session || sessions) {
        long start = session ? Long.MIN_VALUE : entry.startMicros();
        acts.add(new Act(entry, "", start, known ? entry.endMicros() : Long.MAX_VALUE, known));
      }
      if (entry.action() == Action.HOLD) {
        long soonest = entry.ok() ? HoldExpiryBounds.earliestEndMicros(entry) : Long.MIN_VALUE;
        deadlines.merge(entry.token(), soonest, Math::max);
      }
    }
    deadlines.forEach(
        (token, soonest) -> acts.add(new Act(null, token, soonest, Long.MAX_VALUE, false)));
  }

  /** Whether an order explains everything, with or without the reads by causal token. */
  static boolean explains(HistoryFile file, String label, boolean sessions) {
    Naive naive = new Naive(file, label, sessions);
    return naive.search(
        new HashSet<>(naive.acts), new Owners(new HashMap<>(), new HashMap<>(), new HashSet<>()));
  }

  private boolean search(Set<Act> left, Owners owners) {
    if (left.stream().noneMatch(Act::must)) {
      return true;
    }
    long horizon = left.stream().filter(Act::must).mapToLong(Act::end).min().orElseThrow();
    for (Act act : List.copyOf(left)) {
      if (act.start() > horizon || (sessions && waits(act, left))) {
        continue;
      }
      Owners after = owners.copy();
      if (happens(act, after)) {
        left.remove(act);
        boolean isLinearizable = search(left, after);
        left.add(act);
        if (isLinearizable) {
          return true;
        }
      }
    }
    return false;
  }

  /** A read waits for what its client was told before, up to the answer whose token it brings. */
  private boolean waits(Act act, Set<Act> left) {
    HistoryEntry read = act.entry();
    if (read == null || !read.action().isRead() || read.sentToken().isEmpty()) {
      return false;
    }
    int upTo = 0;
    for (Act other : acts) {
      HistoryEntry entry = other.entry();
      if (entry != null
          && entry.fan() == read.fan()
          && entry.line() < read.line()
          && entry.receivedToken().equals(read.sentToken())) {
        upTo = Math.max(upTo, entry.line());
      }
    }
    for (Act other : left) {
      HistoryEntry entry = other.entry();
      if (entry != null
          && entry.ok()
          && entry.fan() == read.fan()
          && entry.line() <= upTo
          && !entry.receivedToken().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private boolean happens(Act act, Owners owners) {
    if (act.entry() == null) {
      owners.held().remove(act.expires());
      return owners.ended().add(act.expires());
    }
    HistoryEntry entry = act.entry();
    if (entry.action().isRead()) {
      return shows(entry, owners);
    }
    int quantity = entry.requested().stream().mapToInt(Part::quantity).sum();
    int held = owners.held().getOrDefault(entry.token(), 0);
    int booked = owners.booked().getOrDefault(entry.order(), 0);
    if (entry.ending() == Ending.REFUSED) {
      return switch (entry.code()) {
        case "OBJECT_NOT_FREE", "AREA_FULL" -> owners.all() + quantity > capacity;
        case "NOT_HELD_BY_TOKEN" -> held < quantity;
        case "TOKEN_EXPIRED" -> entry.action() == Action.HOLD || held < quantity;
        default -> true;
      };
    }
    return switch (entry.action()) {
      case HOLD -> {
        owners.held().put(entry.token(), held + quantity);
        yield !owners.ended().contains(entry.token()) && owners.all() <= capacity;
      }
      case BOOK -> {
        if (booked < quantity) {
          owners.held().put(entry.token(), held - quantity);
          owners.booked().put(entry.order(), booked + quantity);
        }
        yield booked >= quantity || held >= quantity;
      }
      case RELEASE -> {
        owners.held().put(entry.token(), held - quantity);
        yield held >= quantity;
      }
      case END -> {
        owners.held().remove(entry.token());
        owners.ended().add(entry.token());
        yield true;
      }
      case TOKEN, BEST, LOOK, MAP, OWNERS ->
          throw new IllegalStateException("the test asks for nothing else");
    };
  }

  private boolean shows(HistoryEntry entry, Owners owners) {
    int held = 0;
    int booked = 0;
    for (ObservedObject seen : entry.observed()) {
      held += seen.status().equals("held") ? seen.quantity() : 0;
      booked += seen.status().equals("booked") ? seen.quantity() : 0;
      if (seen.status().equals("booked")
          && owners.booked().getOrDefault(seen.order(), 0) != seen.quantity()) {
        return false;
      }
    }
    boolean whole = entry.action() == Action.OWNERS || !area;
    return !whole || (Owners.sum(owners.held()) == held && Owners.sum(owners.booked()) == booked);
  }

  @Override
  public String toString() {
    return label + " in " + acts.size() + " acts";
  }
}
