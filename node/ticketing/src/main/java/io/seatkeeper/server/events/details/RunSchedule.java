package io.seatkeeper.server.events.details;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the dates of a run. It does not use the read model, because the box office asks before each
 * save, also while that is rebuilt. Not for event loops.
 */
public record RunSchedule(
    ShardRouter shards, EventDetailsStore eventDetails, EventCancellationStore cancellations) {

  /** The keys of the events in the run to which a key belongs. */
  public Set<String> keysOfRun(String workspace, String key) {
    String run = RunKeys.of(key);
    Set<String> keys = new TreeSet<>();
    for (Shard shard : shards.eventShards()) {
      List<String> candidates =
          shard.read(view ->
              view.indexes().eventsWithPrefix(run).stream()
                  .filter(other -> other.workspace().equals(workspace) && !other.deleted())
                  .map(EventView::key)
                  .toList());
      candidates.stream()
          .filter(other -> RunKeys.of(other).equals(run) && shards.hasEvent(other))
          .forEach(keys::add);
    }
    return keys;
  }

  /** The keys of that run's dates by their starts, without cancelled and archived ones. */
  public Map<Instant, List<String>> datesByStart(String workspace, String key) {
    Map<Instant, List<String>> dates = new HashMap<>();
    for (String date : keysOfRun(workspace, key)) {
      Instant starts =
          ShowTimeParser.of(eventDetails.documents().getResident(workspace, date)).starts();
      if (starts != null && cancellations.find(workspace, date) == null) {
        dates.computeIfAbsent(starts, _ -> new ArrayList<>()).add(date);
      }
    }
    return dates;
  }
}
