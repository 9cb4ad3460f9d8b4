package io.seatkeeper.server.state.placement;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome.GroupPlaced;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.coordination.AddedShards;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.commands.ShardProvisioner;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Assigns a shard to a placement group and copies there what its events need. Every step is
 * idempotent, and an event whose creation fails leaves nothing visible behind.
 */
public final class EventShardAssigner {
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private static final long CREATION_MILLIS = 10_000;

  private final ShardRouter shards;
  private final EventDirectory events;
  private final IdempotentCommandSender commandSender;
  private final ShardProvisioner provisioner;

  /** The events that this node is still creating, so that simultaneous ones are spread. */
  private final List<Assignment> assigned = new ArrayList<>();

  private record Assignment(String key, Shard shard, long logMillis) {}

  public EventShardAssigner(
      ShardRouter shards,
      EventDirectory events,
      CommandDispatcher dispatcher,
      SetupListener setups) {
    this.shards = shards;
    this.events = events;
    this.commandSender = (shard, command) -> submit(dispatcher, setups, shard, command);
    this.provisioner = new ShardProvisioner(commandSender);
  }

  public IdempotentCommandSender commandSender() {
    return commandSender;
  }

  /** The shard and chart version for a new event. */
  public record EventPlacement(Shard shard, int chartVersion) {}

  /**
   * Assigns a shard to a new event, and copies the workspace and the chart to it.
   *
   * @param version the chart's version; 0 for the newest
   * @throws io.seatkeeper.server.problem.ProblemException if the chart is unknown or the key is
   *     reserved
   */
  public EventPlacement assignAndProvision(String workspace, String key, String chart, int version)
      throws InterruptedException {
    // The engine checks this only after the group has been placed.
    if (!Limits.EVENT_KEY.matcher(key).matches()) {
      throw Problem.of(Rejection.MALFORMED_COMMAND, "key").toException();
    }
    // A deleted live event needs its key to be restored.
    if (events.findDeleted(WorkspaceScope.any(), key).stream()
        .anyMatch(event -> event.mode() == Mode.LIVE && !event.workspace().equals(workspace))) {
      throw Problem.of(Rejection.EVENT_EXISTS, key).toException();
    }
    Function<ShardView, @Nullable ChartView> find = view -> view.chart(workspace, chart, version);
    if (shards.catalogue().read(find) == null) {
      ShardReads.catchUp(List.of(shards.catalogue()), CATCH_UP);
    }
    ChartView chartView = shards.catalogue().read(find);
    if (chartView == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, chart).toException();
    }
    // Recorded with one shard too: another node may already know of a second.
    Shard shard = placeGroup(key);
    if (shard.equals(shards.catalogue())) {
      return new EventPlacement(shard, version);
    }
    provisioner.copyWorkspace(shards.catalogue(), shard, workspace);
    provisioner.copyChart(shard, chartView);
    return new EventPlacement(shard, chartView.version());
  }

  /** The shard of an event's group; a new group is assigned one. */
  private Shard placeGroup(String key) throws InterruptedException {
    String group = EventDirectory.groupOf(key);
    ShardPlacementView placement = shards.catalogue().read(view -> view.placement(group));
    String name = placement == null ? null : placement.shard();
    if (name == null) {
      Reply reply =
          commandSender.send(shards.catalogue(), new PlaceGroup(group, pickLeastLoadedShard(key)));
      name = ((GroupPlaced) reply.outcome()).shard();
    }
    Shard shard = shards.named(name);
    if (shard == null) {
      throw Cell.ofPlacement(placement).isPresent()
          ? events.inAnotherCell(group)
          : EventDirectory.notCaughtUp();
    }
    return shard;
  }

  /** Archived events cause no load. Placements break ties, because they precede their events. */
  private synchronized String pickLeastLoadedShard(String key) {
    long now = shards.catalogue().logMillis();
    assigned.removeIf(assignment ->
        now - assignment.logMillis > CREATION_MILLIS
            || ShardRouter.isActiveOn(assignment.shard, assignment.key));
    Comparator<Shard> load =
        Comparator.comparingLong(this::eventCountOn)
            .thenComparingInt(shard ->
                shards.catalogue().read(view -> view.indexes().placementsOn(shard.name())));
    Shard emptiest = Collections.min(AddedShards.acceptingEvents(shards), load);
    assigned.add(new Assignment(key, emptiest, now));
    return emptiest.name();
  }

  private long eventCountOn(Shard shard) {
    return shard.read(ShardView::eventCount)
        + assigned.stream().filter(assignment -> assignment.shard.equals(shard)).count();
  }

  /** These commands are idempotent, so they need no idempotency key. */
  private static Reply submit(
      CommandDispatcher dispatcher, SetupListener setups, Shard shard, Command command)
      throws InterruptedException {
    Reply reply = dispatcher.submit(shard, Request.unkeyed(command));
    setups.onApplied(command);
    return reply;
  }
}
