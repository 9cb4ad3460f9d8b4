package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Information about an event other than its map, always sent to watchers in full.
 *
 * @param name what its messages are called
 * @param facts after which it is told
 * @param afterUpdates whether it is told too after the organiser has changed properties of objects
 * @param sentOnConnect whether who begins to watch, or starts over, is told too
 * @param copy copies what is to be told, under the shard's lock; what it returns writes that as
 *     JSON without a line break, for each message anew
 */
public record LiveAnnouncement(
    String name,
    Set<EventFact> facts,
    boolean afterUpdates,
    boolean sentOnConnect,
    BiFunction<ShardView, EventView, Supplier<byte[]>> copy) {
  public LiveAnnouncement {
    facts = Set.copyOf(facts);
  }
}
