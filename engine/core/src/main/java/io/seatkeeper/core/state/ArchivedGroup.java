package io.seatkeeper.core.state;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.hash.StateHash;
import java.util.List;

/**
 * An archived placement group.
 *
 * @param ordersHash the share of its orders in the content hash
 * @param firstOrderWallMillis when the first order was opened; 0 without orders
 * @param lastOrderWallMillis when an order last changed; 0 without orders
 * @param events by number
 * @param baskets the {@link #basketHash hashes} of its orders' baskets, ascending
 */
public record ArchivedGroup(
    String group,
    long contentHash,
    long ordersHash,
    int orders,
    long firstOrderWallMillis,
    long lastOrderWallMillis,
    List<Event> events,
    List<Integer> baskets)
    implements Archive {
  public ArchivedGroup {
    events = List.copyOf(events);
    baskets = List.copyOf(baskets);
  }

  /** The fields of an event that lists and lookups need. */
  public record Event(
      int number, String workspace, String key, String name, String chart, int chartVersion) {
    public Event {
      // Years of events repeat a few of each.
      workspace = workspace.intern();
      chart = chart.intern();
    }
  }

  /** Finds the archives that may have orders of a basket. */
  static int basketHash(String basket) {
    return (int) StateHash.of(basket);
  }

  @Override
  public String name() {
    return ArchiveCommand.nameOfGroup(group);
  }

  /** The event with a number, which must be one of the group's. */
  Event event(int number) {
    return events.stream().filter(event -> event.number == number).findFirst().orElseThrow();
  }
}
