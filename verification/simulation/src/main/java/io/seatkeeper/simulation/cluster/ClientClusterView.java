package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.CatalogueCommand;
import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Command.PlacementCommand;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventOrigin;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.simulation.workload.GeneratorClock;
import io.seatkeeper.simulation.workload.GeneratorContext;
import io.seatkeeper.simulation.workload.SeededRandom;
import io.seatkeeper.simulation.workload.TimeShift;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The clients' view of one or two shards: events regardless of their shard, deadlines in simulation
 * time (the first shard's log time), and request routing.
 */
final class ClientClusterView implements GeneratorContext, GeneratorClock {
  private final SeededRandom random;
  private final List<SimulatedShard> shards;
  private final Map<Long, TokenLease> firstLeases = new HashMap<>();
  private final List<EventView> events = new ArrayList<>();
  private final List<EventView> deleted = new ArrayList<>();
  private long worldMillis;

  ClientClusterView(SeededRandom random, List<SimulatedShard> shards) {
    this.random = random;
    this.shards = shards;
  }

  void advanceTo(long now) {
    worldMillis = now;
  }

  List<SimulatedShard> shards() {
    return shards;
  }

  /** The shard that new groups are on, which is the catalogue, too. */
  SimulatedShard catalogueShard() {
    return shards.getFirst();
  }

  boolean hasTwoShards() {
    return shards.size() > 1;
  }

  SimulatedShard otherShard(SimulatedShard shard) {
    return shard == catalogueShard() ? shards.getLast() : catalogueShard();
  }

  /** Whether every shard has a replica to look at. */
  boolean hasLiveReplicas() {
    for (SimulatedShard shard : shards) {
      if (shard.mostAdvancedReplica() == null) {
        return false;
      }
    }
    return true;
  }

  static ShardView view(SimulatedShard shard) {
    return Objects.requireNonNull(shard.mostAdvancedReplica()).view();
  }

  @Override
  public int featureVersion() {
    return view(catalogueShard()).featureVersion();
  }

  @Override
  public long logMillis() {
    return catalogueShard().logMillis(worldMillis);
  }

  @Override
  public long trueWallMillis() {
    return SimulatedMachine.trueWallMillis(worldMillis);
  }

  /** Returns the milliseconds by which a shard's log time is ahead of simulation time. */
  private long logTimeOffset(SimulatedShard shard) {
    return shard.logMillis(worldMillis) - logMillis();
  }

  /** Reloads the events of all shards. */
  void refresh() {
    events.clear();
    deleted.clear();
    for (SimulatedShard shard : shards) {
      ShardView view = view(shard);
      for (WorkspaceView workspace : view.workspaces()) {
        for (EventView event : view.events(workspace.workspace())) {
          if (!hasTwoShards() || ownerOf(event.group()) == shard) {
            events.add(event);
          }
        }
      }
      for (EventView event : view.deletedEvents()) {
        if (!hasTwoShards() || ownerOf(event.group()) == shard) {
          deleted.add(event);
        }
      }
    }
  }

  @Override
  public List<? extends EventView> events() {
    return events;
  }

  @Override
  public List<EventView> deletedEvents() {
    return deleted;
  }

  /** The shard that has a group, as far as its replicas show. */
  SimulatedShard ownerOf(String group) {
    if (!hasTwoShards()) {
      return catalogueShard();
    }
    PlacementGroupView catalogueGroup = view(catalogueShard()).group(group);
    PlacementGroupView salesGroup = view(shards.getLast()).group(group);
    boolean away =
        switch (catalogueGroup.state()) {
          case ACTIVE -> false;
          case MOVED -> true;
          case FROZEN ->
              salesGroup.state() == GroupState.ACTIVE
                  && salesGroup.epoch() == catalogueGroup.epoch();
        };
    return away ? shards.getLast() : catalogueShard();
  }

  @Override
  public @Nullable TokenView token(long token) {
    for (SimulatedShard shard : shards) {
      TokenView tokenView = view(shard).token(token);
      if (tokenView != null) {
        return new TokenView(
            token,
            tokenView.workspace(),
            tokenView.buyer(),
            tokenView.deadlineLogMillis() - logTimeOffset(shard),
            tokenView.ended(),
            tokenView.lifecycle(),
            tokenView.selections());
      }
    }
    return null;
  }

  @Override
  public List<OrderView> orders(int event) {
    for (SimulatedShard shard : shards) {
      EventView eventView = view(shard).event(event);
      if (eventView != null && ownerOf(eventView.group()) == shard) {
        return view(shard).orders(event);
      }
    }
    return List.of();
  }

  @Override
  public List<OrderView> refundsDue(String workspace) {
    List<OrderView> orders = new ArrayList<>();
    shards.forEach(shard -> orders.addAll(view(shard).refundsDue(workspace)));
    return orders;
  }

  @Override
  public @Nullable ChartView chart(String workspace, String chart) {
    return view(catalogueShard()).chart(workspace, chart);
  }

  @Override
  public @Nullable ShardPlacementView placement(String group) {
    return view(catalogueShard()).placement(group);
  }

  /** Returns the shard that owns the command's group, or occasionally a random one. */
  SimulatedShard shardFor(Command command) {
    if (!hasTwoShards()) {
      return catalogueShard();
    }
    String group =
        switch (command) {
          case CreateEvent create -> EventOrigin.groupOf(create.key());
          case HoldObjects hold -> groupOf(hold.selections());
          case HoldBestAvailable best -> groupOf(best.event());
          case BookObjects book -> groupOf(book.selections());
          case ReleaseObjects release -> groupOf(release.selections());
          case ChangeObjectStatus change -> groupOf(change.selections());
          case Command.ChangePlaces change ->
              groupOf(change.steps().stream().map(step -> Selection.of(step.event())).toList());
          case Command.RestoreBookings restore -> groupOf(restore.event());
          case OrderCommand order -> groupOf(order.event());
          case RoomCommand room -> groupOf(room.event());
          case WaitingListCommand list -> groupOf(list.event());
          case Command.UpdateEvent update -> groupOf(update.event());
          case Command.SetPrices prices -> groupOf(prices.event());
          case Command.ScheduleSale schedule -> groupOf(schedule.event());
          case Command.SetSaleState state -> groupOf(state.event());
          case Command.StopSale stop -> groupOf(stop.event());
          case Command.SetSaleEnded end -> groupOf(end.event());
          case Command.DeleteEvent delete -> groupOf(delete.event());
          case Command.BringEventBack undeletion -> groupOf(undeletion.event());
          case Command.ForgetEvent forget -> groupOf(forget.event());
          case Command.UpdateObjects update -> groupOf(update.event());
          case Command.ChangeChart change -> groupOf(change.event());
          case ArchiveCommand archive when archive.archive().startsWith("group/") ->
              archive.archive().substring("group/".length());
          default -> null;
        };
    if (group == null || (!(command instanceof CreateEvent) && random.chance(6))) {
      return random.oneOf(shards);
    }
    return ownerOf(group);
  }

  private @Nullable String groupOf(List<Selection> selections) {
    return selections.isEmpty() ? null : groupOf(selections.getFirst().event());
  }

  private @Nullable String groupOf(int event) {
    for (SimulatedShard shard : shards) {
      EventView eventView = view(shard).event(event);
      if (eventView != null) {
        return eventView.group();
      }
    }
    return null;
  }

  /** Substitutes a tick for a command that needs a single shard or a newer build. */
  Command toAllowedCommand(Command command, int oldestBuild) {
    if (command instanceof SwitchFeatureVersion to && to.version() > oldestBuild) {
      return new Tick();
    }
    if (!hasTwoShards()) {
      return command;
    }
    return switch (command) {
      case CatalogueCommand catalogue -> new Tick();
      case PlacementCommand placement -> new Tick();
      case NumberEvents numbers -> new Tick();
      case SwitchFeatureVersion versionSwitch -> new Tick();
      case HoldObjects hold ->
          new HoldObjects(withSignedIdentity(hold.lease()), hold.selections(), hold.access());
      case HoldBestAvailable best -> TimeShift.withLease(best, withSignedIdentity(best.lease()));
      case StartPurchase start ->
          TimeShift.mapParts(start, part -> toAllowedCommand(part, oldestBuild));
      case EndToken end -> new EndToken(withSignedIdentity(end.lease()));
      case Command.SetTokenDeadline set ->
          new Command.SetTokenDeadline(withSignedIdentity(set.lease()));
      case Enter enter -> TimeShift.withLease(enter, withSignedIdentity(enter.lease()));
      case LetIn guest -> new LetIn(guest.event(), withSignedIdentity(guest.lease()));
      default -> command;
    };
  }

  /** A token's workspace and buyer never change, because they are signed. */
  private TokenLease withSignedIdentity(TokenLease lease) {
    TokenLease first = firstLeases.putIfAbsent(lease.token(), lease);
    return first == null
        ? lease
        : new TokenLease(
            lease.token(), first.workspace(), lease.deadlineLogMillis(), first.buyer());
  }

  /** Converts a command's deadlines to a shard's log time, keeping their remaining time. */
  Command toShardTime(SimulatedShard shard, Command command) {
    return command instanceof Checkpoint ? command : TimeShift.shift(command, logTimeOffset(shard));
  }
}
