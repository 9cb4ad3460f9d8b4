package io.seatkeeper.core.waitinglist;

import io.seatkeeper.core.command.WaitingListCommand.Demand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The places of one category that can be offered, and the rule that decides who gets them.
 *
 * <p>The first party that fits is served, from the smallest group that is large enough. A party
 * that accepts separate seats otherwise gets the largest groups. Once a party has been passed
 * {@link WaitingListEntry#MAX_SKIPS} times, later ones must leave it the largest group or, if it
 * accepts separate seats, all of them. Only the first such party with each choice saves places.
 */
public final class AvailablePlaces {

  private final TreeSet<Group> groups =
      new TreeSet<>(Comparator.comparingInt(Group::size).thenComparingInt(Group::spot));

  /** Adjacent seats from a spot on, or the room in the standing area at that spot. */
  public record Group(int spot, int size, boolean area) {}

  /** A party, and the groups from whose starts its places are taken. */
  public record Match(WaitingListEntry entry, List<Group> groups) {}

  public void add(Group group) {
    if (group.size > 0) {
      groups.add(group);
    }
  }

  public boolean fits(Demand demand) {
    return !choose(demand, groups).isEmpty();
  }

  /** The next party to serve, or null. */
  public @Nullable Match match(List<WaitingListEntry> firstInLine) {
    NavigableSet<Group> candidates = groups;
    boolean largestSaved = false;
    for (WaitingListEntry entry : firstInLine) {
      List<Group> chosenGroups = choose(entry.demand(), candidates);
      if (!chosenGroups.isEmpty()) {
        return new Match(entry, chosenGroups);
      }
      if (entry.passed() >= WaitingListEntry.MAX_SKIPS) {
        if (entry.demand().split() || candidates.isEmpty()) {
          return null;
        }
        if (!largestSaved) {
          candidates = groups.headSet(groups.last(), false);
          largestSaved = true;
        }
      }
    }
    return null;
  }

  private static List<Group> choose(Demand demand, NavigableSet<Group> from) {
    Group bestFit = from.ceiling(new Group(-1, demand.quantity(), false));
    if (bestFit != null) {
      return List.of(bestFit);
    }
    List<Group> chosenGroups = new ArrayList<>();
    int shortfall = demand.quantity();
    for (Group group : demand.split() ? from.descendingSet() : List.<Group>of()) {
      chosenGroups.add(group);
      shortfall -= group.size;
      if (shortfall <= 0) {
        return chosenGroups;
      }
    }
    return List.of();
  }

  /** Removes a match's places, and returns them. */
  public List<Group> take(Match match) {
    List<Group> takenGroups = new ArrayList<>();
    int shortfall = match.entry.demand().quantity();
    for (Group group : match.groups) {
      int size = Math.min(shortfall, group.size);
      groups.remove(group);
      add(new Group(group.area ? group.spot : group.spot + size, group.size - size, group.area));
      takenGroups.add(new Group(group.spot, size, group.area));
      shortfall -= size;
    }
    return takenGroups;
  }
}
