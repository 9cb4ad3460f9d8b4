package io.seatkeeper.server.moves.cells;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cell.CellAttachment;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.restore.records.RestoreRecord;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells every cell where moved groups are; the highest epoch wins. A restored cell has a new id, so
 * it is told everything again, and gives up the groups that left after its restore point.
 */
final class HomeGossip implements CommandDispatcher.BeforeCommand, CellAttachment.HomeUpdate {
  static final String ASK = "ask-homes";
  static final String ASK_EXPECTED = "ask-expected-groups";

  private static final Logger LOG = LoggerFactory.getLogger(HomeGossip.class);
  private static final int BATCH = 500;

  private final Cells cells;
  private final Set<UUID> queriedCells = ConcurrentHashMap.newKeySet();
  private final MoveLog log;
  private final CellCall<Homes, Homes> tell;
  private final CellCall<Empty, Homes> ask;
  private final CellCall<CellNumber, Homes> askExpected;
  private final Map<UUID, Set<Home>> reportedHomes = new ConcurrentHashMap<>();

  /** By cell: the catalogue's position at which it knew every home. */
  private final Map<UUID, Long> completeAt = new ConcurrentHashMap<>();

  @Json
  record Home(String group, int cell, long epoch) {}

  @Json
  record Homes(List<Home> all) {}

  @Json
  record CellNumber(int cell) {}

  HomeGossip(Cells cells, MoveLog log) {
    this.cells = cells;
    this.log = log;
    this.tell = cells.define("tell-homes", Homes.class, Homes.class, this::learn);
    this.ask = cells.define(ASK, Empty.class, Homes.class, _ -> homes(home -> home.epoch > 1));
    this.askExpected =
        cells.define(
            ASK_EXPECTED,
            CellNumber.class,
            Homes.class,
            request -> homes(home -> home.cell == request.cell));
  }

  private Homes homes(Predicate<Home> filter) throws InterruptedException {
    log.catchUp();
    return new Homes(
        log.catalogue().read(ShardView::placements).stream()
            .map(this::toHome)
            .filter(filter)
            .toList());
  }

  private Home toHome(ShardPlacementView placement) {
    return new Home(
        placement.group(),
        Cell.ofPlacement(placement).orElse(cells.directory().self()),
        placement.epoch());
  }

  /** New events follow the primary cell's placements, so it must be able to learn of a move. */
  void requirePrimary() throws InterruptedException {
    var _ = tell.onPrimary(new Homes(List.of()));
  }

  void spread() throws InterruptedException {
    if (!cells.registry().channels().isAttached()) {
      askOthers();
      return;
    }
    long position = log.catalogue().read(ShardView::position);
    List<Cell> laggingCells =
        cells.directory().without(cells.directory().own()).active().stream()
            .filter(cell -> completeAt.getOrDefault(cell.cluster(), -1L) != position)
            .toList();
    if (laggingCells.isEmpty()) {
      return;
    }
    cells.moves().refresh();
    List<Home> homes =
        cells.moves().all().stream()
            .flatMap(move -> Stream.ofNullable(log.placement(move.group())))
            .map(this::toHome)
            .toList();
    for (Cell cell : laggingCells) {
      Set<Home> knownHomes =
          reportedHomes.computeIfAbsent(cell.cluster(), _ -> ConcurrentHashMap.newKeySet());
      List<Home> news =
          homes.stream().filter(home -> !knownHomes.contains(home)).limit(BATCH).toList();
      if (news.isEmpty()) {
        completeAt.put(cell.cluster(), position);
      } else {
        PeriodicTask.runLoggingFailure(
            "cell-moves", () -> knownHomes.addAll(tell.on(cell, new Homes(news)).all));
      }
    }
  }

  /** A restored cell asks before its promotion, so that it never sells a group that has left. */
  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) throws InterruptedException {
    if (command instanceof StoreDocument store
        && RestoreRecord.KIND.matches(store.name())
        && !cells.directory().isEmpty()) {
      askOthers();
    }
    return null;
  }

  /** A missing group is left for the operator, who attaches the cell without it or not at all. */
  void askOthers() throws InterruptedException {
    askOthers(home -> !isMissing(home));
  }

  /** Asks each cell until it has responded once. */
  private void askOthers(Predicate<Home> filter) throws InterruptedException {
    for (Map.Entry<Cell, Homes> response :
        ask.onReachable(
                cells.directory().others().stream()
                    .filter(cell -> !queriedCells.contains(cell.cluster()))
                    .toList(),
                new Empty())
            .entrySet()) {
      var _ = learn(new Homes(response.getValue().all.stream().filter(filter).toList()));
      queriedCells.add(response.getKey().cluster());
    }
  }

  @Override
  public void learnFrom(Cell other) throws InterruptedException {
    queriedCells.remove(other.cluster());
    askOthers(_ -> true);
  }

  @Override
  public List<String> findMissingGroups() throws InterruptedException {
    return askExpected.onOthers(new CellNumber(cells.here())).stream()
        .flatMap(homes -> homes.all.stream())
        .filter(this::isMissing)
        .map(Home::group)
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether a group that another cell expects here is neither here nor on its way. */
  private boolean isMissing(Home home) {
    ShardPlacementView placement = log.placement(home.group);
    CellMove move = log.latest(home.group);
    return home.cell == cells.directory().self()
        && (placement == null
            || (Cell.ofPlacement(placement).isPresent() && placement.epoch() < home.epoch))
        && (move == null || move.phase().isSettled());
  }

  /** Returns those that need not be told again. */
  private Homes learn(Homes homes) throws InterruptedException {
    List<Home> learnt = new ArrayList<>();
    for (Home home : homes.all) {
      ShardPlacementView placement = log.placement(home.group);
      if ((placement != null && placement.epoch() >= home.epoch) || adopt(home)) {
        learnt.add(home);
      }
    }
    return new Homes(learnt);
  }

  private boolean adopt(Home home) throws InterruptedException {
    CellMove move = log.latest(home.group);
    ShardPlacementView placement = log.placement(home.group);
    if (placement != null && placement.epoch() >= home.epoch) {
      return true;
    }
    // The steps of a move update the placement themselves.
    if (move != null
        && !move.phase().isSettled()
        && move.phase() != Phase.COPYING
        && move.phase() != Phase.FROZEN) {
      return false;
    }
    String localShard =
        placement == null || Cell.ofPlacement(placement).isPresent() ? null : placement.shard();
    String shard = Cell.placementName(home.cell);
    if (home.cell == cells.directory().self()) {
      LOG.error(
          "Group {} moved here after this cell's restore point. Restore a later backup to get its"
              + " latest state.",
          home.group);
      shard = Objects.requireNonNullElse(localShard, log.shards().eventShards().getFirst().name());
      if (move != null && !move.phase().isSettled()) {
        return false;
      }
      log.advance(move, CellMove.after(move, home.group, home.epoch, Phase.HOME, home.cell, shard));
    } else if (localShard != null) {
      LOG.warn(
          "Group {} left after this cell's restore point; erasing the outdated copy", home.group);
      log.advance(
          move,
          CellMove.after(move, home.group, home.epoch, Phase.DEPARTED, home.cell, localShard));
    }
    log.send(log.catalogue(), new Command.UpdatePlacement(home.group, shard, home.epoch));
    return true;
  }
}
