package io.seatkeeper.replication.coordination;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.state.ClusterDocuments;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The shards that were added after the cluster was founded, as the catalogue records them (ADR
 * 0067).
 *
 * @param announced the first voters of each shard, by its name
 * @param activated the wall time since which each may have events
 */
public record AddedShards(Map<String, InitialVoters> announced, Map<String, Long> activated) {
  public static final AddedShards NONE = new AddedShards(Map.of(), Map.of());
  static final String ANNOUNCED = "log/shard.";
  static final String ACTIVATED = "log/active.";

  /** The first record counts where two leaders wrote one each. */
  public static AddedShards readFrom(ShardView catalogue) {
    Map<String, InitialVoters> announcements = new TreeMap<>();
    for (StoredDocument document : ClusterDocuments.oldestFirst(catalogue, ANNOUNCED)) {
      announcements.putIfAbsent(
          document.name().substring(ANNOUNCED.length()),
          new InitialVoters(ClusterDocuments.textOf(document)));
    }
    Map<String, Long> activations = new TreeMap<>();
    for (StoredDocument document : ClusterDocuments.oldestFirst(catalogue, ACTIVATED)) {
      activations.putIfAbsent(
          document.name().substring(ACTIVATED.length()), document.storedWallMillis());
    }
    return new AddedShards(announcements, activations);
  }

  /** The shards on which placement groups may be put. */
  public static List<Shard> acceptingEvents(ShardRouter router) {
    List<Shard> shards = router.eventShards();
    AddedShards addedShards = router.catalogue().read(AddedShards::readFrom);
    return shards.stream().filter(shard -> !addedShards.awaitsActivation(shard.name())).toList();
  }

  public boolean awaitsActivation(String shard) {
    return announced.containsKey(shard) && !activated.containsKey(shard);
  }
}
