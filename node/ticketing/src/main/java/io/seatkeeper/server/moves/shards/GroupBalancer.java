package io.seatkeeper.server.moves.shards;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.coordination.AddedShards;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.moves.shards.GroupBalancePlan.Group;
import io.seatkeeper.server.moves.shards.GroupBalancePlan.Move;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves quiet placement groups after shards were added, on the catalogue's leader. It stops once
 * the shards are balanced, so that an operator's later moves stay in place.
 */
public final class GroupBalancer {
  private static final Logger LOG = LoggerFactory.getLogger(GroupBalancer.class);

  /** Holds the name of the last shard at the time when the cluster was balanced. */
  private static final String BALANCED = "log/balanced";

  /** A point-in-time restore needs a few seconds without a move. */
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /**
   * Followed by the last shard's name, it lists the groups that the operator has moved meanwhile.
   */
  private static final String PINNED = "log/pinned.";

  /** Some groups never become quiet. */
  private static final Duration TIME_LIMIT = Duration.ofDays(1);

  private static final Duration QUIET = Duration.ofSeconds(30);

  private final Node node;
  private final PlacementGroupMover mover;
  private final BooleanSupplier allowed;
  private final TimeSource time;
  private final ClusterDocuments documents;
  private final Set<String> skipped = new HashSet<>();
  private Map<GroupActivity, Long> unchangedSinceNanos = Map.of();

  public GroupBalancer(Node node, PlacementGroupMover mover, BooleanSupplier allowed) {
    this.node = node;
    this.mover = mover;
    this.allowed = allowed;
    this.documents = new ClusterDocuments(node.shard());
    this.time = node.scheduler().time();
  }

  /** Also takes the operator's moves from now on. */
  public ScheduledTask start() {
    node.cluster().ifPresent(cluster -> cluster.setMover(this::moveForOperator));
    return PeriodicTask.every(node.scheduler(), INTERVAL.toMillis(), "group-balancer", this::run);
  }

  private void moveForOperator(String group, String shard) throws InterruptedException {
    mover.move(group, shard);
    pin(group);
  }

  private synchronized void pin(String group) {
    Set<String> groups = pinnedGroups();
    if (isRebalancing() && groups.add(group)) {
      documents.store(PINNED + lastShard(), String.join("\n", groups));
    }
  }

  private Set<String> pinnedGroups() {
    return new TreeSet<>(documents.read(PINNED).getOrDefault(lastShard(), "").lines().toList());
  }

  private String lastShard() {
    return node.shards().getLast().name();
  }

  private boolean isRebalancing() {
    Long since = node.shard().read(AddedShards::readFrom).activated().get(lastShard());
    return since != null
        && time.millis() - since < TIME_LIMIT.toMillis()
        && !documents.read(BALANCED).containsValue(lastShard());
  }

  private void run() throws InterruptedException {
    List<Shard> shards = node.router().eventShards();
    if (!node.shard().isLedHere() || !isRebalancing()) {
      skipped.clear();
      unchangedSinceNanos = Map.of();
    } else if (allowed.getAsBoolean() && isStable(node) && !moveOne(shards)) {
      documents.store(BALANCED, shards.getLast().name());
      LOG.info("The groups are balanced over {} shards", shards.size());
    }
  }

  /** Whether no backup, upgrade, drain or move is in progress, and all shards are ready. */
  public static boolean isStable(Node node) {
    List<Shard> shards = node.router().eventShards();
    List<PeerStatus> nodes =
        node.cluster().map(cluster -> cluster.adminClient().reachableNodes()).orElse(List.of());
    return !node.isBackingUp()
        && nodes.stream().map(PeerStatus::build).distinct().count() == 1
        && nodes.stream().noneMatch(PeerStatus::draining)
        && AddedShards.acceptingEvents(node.router()).equals(shards)
        && shards.stream().allMatch(shard -> shard.status().ready())
        && node.shard().read(view -> view.indexes().movingPlacements().isEmpty());
  }

  /** Returns false if no move would help, not even that of a busy group. */
  private boolean moveOne(List<Shard> shards) throws InterruptedException {
    Map<Group, GroupActivity> groups = observeActivity(shards);
    skipped.addAll(pinnedGroups());
    Set<Integer> reservedShards =
        groups.entrySet().stream()
            .filter(entry -> entry.getValue().expectsBuyers())
            .map(entry -> entry.getKey().shard())
            .collect(Collectors.toSet());
    List<Move> moves =
        new GroupBalancePlan(shards.size(), List.copyOf(groups.keySet()))
            .candidateMoves().stream()
                .filter(move -> !skipped.contains(move.group().name()))
                .toList();
    for (Move move : moves) {
      GroupActivity activity = Objects.requireNonNull(groups.get(move.group()));
      long since = Objects.requireNonNull(unchangedSinceNanos.get(activity));
      if (!activity.expectsBuyers()
          && !reservedShards.contains(move.to())
          && time.nanos() - since >= QUIET.toNanos()) {
        move(activity, shards.get(move.group().shard()), shards.get(move.to()));
        break;
      }
    }
    return !moves.isEmpty();
  }

  private void move(GroupActivity activity, Shard from, Shard to) throws InterruptedException {
    String group = activity.name();
    if (!activity.isSmall(from)) {
      skipped.add(group);
      LOG.info("Group {} is too large to move automatically; use 'admin move'", group);
      return;
    }
    long abortCount = mover.abortedMoves();
    try {
      mover.move(group, to.name());
    } catch (PeerRejectedException e) {
      LOG.info("Could not rebalance group {}: {}", group, e.getMessage());
      if (mover.abortedMoves() > abortCount) {
        skipped.add(group);
      }
    }
  }

  private Map<Group, GroupActivity> observeActivity(List<Shard> shards) {
    Map<Group, GroupActivity> groups = new LinkedHashMap<>();
    Map<GroupActivity, Long> since = new HashMap<>();
    for (Shard shard : shards) {
      for (GroupActivity activity : GroupActivity.readFrom(shard, time.millis())) {
        groups.put(new Group(activity.name(), shards.indexOf(shard), activity.events()), activity);
        since.put(activity, unchangedSinceNanos.getOrDefault(activity, time.nanos()));
      }
    }
    unchangedSinceNanos = since;
    return groups;
  }
}
