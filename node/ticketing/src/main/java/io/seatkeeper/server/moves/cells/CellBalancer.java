package io.seatkeeper.server.moves.cells;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.cell.CellOperations;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cells.HomeAssigner;
import io.seatkeeper.server.moves.shards.GroupActivity;
import io.seatkeeper.server.moves.shards.GroupBalancer;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves this cell's groups to others with the same regions, on the catalogue's leader: some to a
 * cell that was added, until the two are even, or all while this cell is being retired.
 */
public final class CellBalancer implements CellOperations.Moves {
  private static final Logger LOG = LoggerFactory.getLogger(CellBalancer.class);
  private static final long EVERY_MILLIS = 2000;

  /** Followed by the number of a cell that has had its share. */
  private static final String BALANCED = "log/shared-with.";

  private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

  private final Node node;
  private final Cells cells;
  private final CellMover mover;
  private final BooleanSupplier calm;
  private final TimeSource time;
  private final ClusterDocuments documents;
  private final CellCall<Empty, Capacity> capacity;
  private final CellCall<Owner, Groups> assigned;
  private final Map<String, Failure> failures = new ConcurrentHashMap<>();

  /**
   * @param events those in memory
   * @param voters the fewest that respond in any log; 0 if the cell takes no groups now
   */
  @Json
  record Capacity(int events, int voters) {}

  @Json
  record Owner(int cell) {}

  @Json
  record Groups(List<String> names) {}

  private record Failure(long nanos, Problem problem) {}

  /**
   * @param calm whether the node has had no rush for a while
   */
  public CellBalancer(Node node, Cells cells, CellMover mover, BooleanSupplier calm) {
    this.node = node;
    this.cells = cells;
    this.mover = mover;
    this.calm = calm;
    this.time = node.scheduler().time();
    this.documents = new ClusterDocuments(node.shard());
    this.capacity =
        cells.define(
            "capacity",
            Empty.class,
            Capacity.class,
            _ ->
                new Capacity(
                    HomeAssigner.eventsIn(node.router()),
                    isRetiring() || !isStable() ? 0 : voters()));
    this.assigned =
        cells.define(
            "assigned",
            Owner.class,
            Groups.class,
            owner -> new Groups(groupsIn(OptionalInt.of(owner.cell))));
  }

  /** Also takes the operator's commands from now on. */
  public ScheduledTask start() {
    node.cells().ifPresent(registry -> registry.operations().setMoves(this));
    return PeriodicTask.every(node.scheduler(), EVERY_MILLIS, "cell-balancer", this::run);
  }

  @Override
  public String move(String group, String cell) throws InterruptedException {
    return mover.moveForOperator(group, cell);
  }

  @Override
  public List<String> retirementBlockers() {
    List<String> left = groupsIn(OptionalInt.empty());
    if (left.isEmpty()) {
      return mover.unfinishedWork();
    }
    String summary =
        "Groups left in the cell: "
            + left.size()
            + (neighbours().isEmpty()
                ? ". No other cell has the same regions, so move them with 'admin move --to-cell'."
                : ". They move one by one to a cell with all its voters, except during a rush.");
    return Stream.concat(
            Stream.of(summary),
            left.stream()
                .flatMap(group ->
                    Stream.ofNullable(failures.get(group))
                        .map(failure -> group + ": " + failure.problem.detail())))
        .toList();
  }

  /**
   * @param cell empty for this one
   */
  private List<String> groupsIn(OptionalInt cell) {
    return node.shard().read(ShardView::placements).stream()
        .filter(placement -> Cell.ofPlacement(placement).equals(cell))
        .map(ShardPlacementView::group)
        .toList();
  }

  private boolean isRetiring() {
    return cells.registry().operations().isRetiring();
  }

  private boolean isStable() {
    return calm.getAsBoolean() && GroupBalancer.isStable(node);
  }

  private int voters() {
    return node.quorumStatuses().stream()
        .mapToInt(log -> log.voters().size() - log.missingVoters().size())
        .min()
        .orElse(0);
  }

  private List<Cell> neighbours() {
    CellDirectory directory = cells.directory();
    return directory.without(directory.own()).active().stream()
        .filter(cell -> cell.regions().equals(directory.own().regions()))
        .toList();
  }

  private void run() throws InterruptedException {
    if (!cells.directory().isDivided() || !node.shard().isLedHere()) {
      return;
    }
    boolean retiring = isRetiring();
    if (retiring) {
      adoptUnusedGroups();
    }
    Set<String> balancedCells = documents.read(BALANCED).keySet();
    List<Cell> candidates =
        neighbours().stream()
            .filter(cell ->
                retiring
                    || (cell.number() > cells.directory().self()
                        && !balancedCells.contains(Integer.toString(cell.number()))))
            .toList();
    if (candidates.isEmpty() || !isStable()) {
      return;
    }
    // A cell whose nodes are still joining would lose the events with one machine.
    int minVoters = Math.min(ClusterConfig.VOTERS, cells.directory().own().addresses().size());
    Map.Entry<Cell, Capacity> to =
        capacity.onReachable(candidates, new Empty()).entrySet().stream()
            .filter(entry -> entry.getValue().voters >= minVoters)
            .min(Comparator.comparingInt(entry -> entry.getValue().events))
            .orElse(null);
    if (to == null) {
      return;
    }
    List<String> groups =
        retiring
            ? groupsIn(OptionalInt.empty())
            : groupsToShare(HomeAssigner.eventsIn(node.router()) - to.getValue().events);
    if (groups.isEmpty() && !retiring) {
      documents.store(BALANCED + to.getKey().number(), to.getKey().name());
      LOG.info("The events are balanced with the cell {}", to.getKey().name());
    }
    moveFirst(groups, to.getKey());
  }

  /** A creation that failed may have left a group that only the primary cell knows. */
  private void adoptUnusedGroups() throws InterruptedException {
    for (String group : assigned.onPrimary(new Owner(cells.directory().self())).names) {
      if (node.shard().read(view -> view.placement(group) == null)) {
        node.shard()
            .submit(
                Request.unkeyed(
                    new Command.PlaceGroup(group, node.router().eventShards().getFirst().name())))
            .join();
      }
    }
  }

  /** The groups whose move would reduce a surplus of events, those of the fullest shard first. */
  private List<String> groupsToShare(int surplus) {
    return node.router().eventShards().stream()
        .sorted(Comparator.comparingInt(shard -> -shard.read(ShardView::eventCount)))
        .flatMap(shard ->
            GroupActivity.readFrom(shard, time.millis()).stream()
                .filter(group ->
                    group.events() < surplus
                        && !group.expectsBuyers()
                        && mayShare(group.name())
                        && group.isSmall(shard)))
        .map(GroupActivity::name)
        .toList();
  }

  private boolean mayShare(String group) {
    CellMove move = cells.moves().find(group);
    Failure failure = failures.get(group);
    return (move == null || !move.origin().pinned())
        && (failure == null || failure.problem.status() >= 500);
  }

  private void moveFirst(List<String> groups, Cell to) throws InterruptedException {
    for (String group : groups) {
      Failure failure = failures.get(group);
      if (failure == null || time.nanos() - failure.nanos > RETRY_AFTER.toNanos()) {
        try {
          mover.move(group, to, false);
          failures.remove(group);
        } catch (ProblemException | ShardException e) {
          failures.put(group, new Failure(time.nanos(), Problems.of(e)));
          LOG.info("Could not move group {} to the cell {}: {}", group, to.name(), e.getMessage());
        }
        return;
      }
    }
  }
}
