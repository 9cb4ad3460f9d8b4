package io.seatkeeper.replication.node;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.coordination.AddedShards;
import io.seatkeeper.replication.coordination.InitialVoters;
import io.seatkeeper.replication.coordination.ShardExpansion;
import io.seatkeeper.replication.coordination.ShardSetup;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the shards that the catalogue announces, and puts them into service on this node. */
final class ShardLoader implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ShardLoader.class);
  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final NodeIdentity identity;
  private final NodeLogs logs;
  private final RaftNode raft;
  private final @Nullable ShardExpansion expansion;
  private final NodeHealth health;
  private final ScheduledTask task;

  /**
   * @param expansion null for a standalone node, which has added shards only after a restore
   */
  ShardLoader(
      NodeIdentity identity,
      NodeLogs logs,
      RaftNode raft,
      @Nullable ShardExpansion expansion,
      NodeHealth health,
      Scheduler scheduler) {
    this.identity = identity;
    this.logs = logs;
    this.raft = raft;
    this.expansion = expansion;
    this.health = health;
    this.task = scheduler.newTask(() -> INTERVAL, "shard-loader", this::loadAddedShards);
  }

  /** Until then, the starting thread calls {@link #loadAddedShards}. */
  void start() {
    task.start();
  }

  /** Whether the node serves every shard that may have events, as far as its catalogue knows. */
  boolean isComplete() {
    return addedShards().activated().keySet().stream()
        .map(logs.router()::named)
        .allMatch(shard -> shard != null && ShardSetup.isInitialised(shard));
  }

  private AddedShards addedShards() {
    return logs.catalogue()
        .appliedState()
        .readState(view ->
            view instanceof ShardView catalogue
                    && VersionedFeature.ADDING_SHARDS.isEnabledAt(view.featureVersion())
                ? AddedShards.readFrom(catalogue)
                : AddedShards.NONE);
  }

  /** Takes the steps that are possible now. */
  void loadAddedShards() throws InterruptedException {
    try {
      AddedShards shards = addedShards();
      List<String> names = identity.salesLogs(shards.announced()::containsKey);
      for (int ordinal = identity.salesLogs().size();
          ordinal < names.size() && !task.isCancelled();
          ordinal++) {
        String name = names.get(ordinal);
        serveWhenReady(
            open(name, Objects.requireNonNull(shards.announced().get(name))), ordinal, shards);
      }
      if (expansion != null) {
        expansion.activate(shards);
      }
    } catch (PeerRejectedException | ShardException e) {
      LOGGER.info("Could not set up an added shard; will retry: {}", e.getMessage());
    } catch (IOException e) {
      task.cancel();
      health.failNode(
          StopReason.DISK,
          "An added shard cannot be opened: "
              + NodeHealth.rootMessage(e)
              + ". Free up disk space or replace the disk, then restart.",
          e);
    }
  }

  private Replica open(String name, InitialVoters voters) throws IOException {
    Replica replica = logs.open(name);
    if (!replica.hasLog()) {
      // The first node of a restored cluster begins every inherited log alone.
      boolean alone = identity.isFounder() && !voters.belongToClusterOf(identity);
      raft.createLog(name, alone ? List.of(raft.self()) : voters.membersFor(identity));
    }
    return replica;
  }

  /** Some requests wait for every served shard, so an empty one is served only once it works. */
  private void serveWhenReady(Replica replica, int ordinal, AddedShards addedShards)
      throws InterruptedException {
    Shard shard = replica.shard();
    if (shard.isLedHere() && !ShardSetup.isInitialised(shard)) {
      ShardSetup.initialise(shard, ordinal, logs.catalogue().shard());
    }
    boolean active = !addedShards.awaitsActivation(shard.name());
    if (shard.isLedHere() && !active) {
      // The catalogue may have been switched since the shard was initialised.
      ShardSetup.adoptFeatureVersion(shard, logs.catalogue().shard());
    }
    if (logs.router().shards().size() == ordinal && (active || isUsable(shard))) {
      logs.router().add(shard);
      replica.markServed();
    }
  }

  /** A starting node waits for the minimum version only on the shards that it already serves. */
  private static boolean isUsable(Shard shard) {
    return shard.status().ready()
        && ShardSetup.isInitialised(shard)
        && shard.read(ShardView::featureVersion) >= NodeBuildInfo.MINIMUM_VERSION;
  }

  @Override
  public void close() {
    task.stop();
  }
}
