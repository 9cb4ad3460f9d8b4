package io.seatkeeper.server.api.admin.runs;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.admin.runs.RunBodies.DateOutcome;
import io.seatkeeper.server.api.admin.runs.RunBodies.RunChange;
import io.seatkeeper.server.api.admin.runs.RunBodies.RunChangeResult;
import io.seatkeeper.server.api.admin.runs.RunBodies.RunDate;
import io.seatkeeper.server.api.admin.runs.RunBodies.RunDates;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ticketing.run.RunKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints that compare an event with the other dates of its run, and apply its settings to them.
 */
final class RunEndpoints {
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private final ShardRouter shards;
  private final EventDirectory events;
  private final RunDateReader dates;
  private final DateSettingsStore store;

  RunEndpoints(
      ShardRouter shards, EventDirectory events, RunDateReader dates, DateSettingsStore store) {
    this.shards = shards;
    this.events = events;
    this.dates = dates;
    this.store = store;
  }

  List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/run", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, RunDates.class)
            .handle(this::read),
        Route.post("/v1/events/{event}/run/changes", EVENT, SECRET)
            .accepting(RunChange.class)
            .returning(200, RunChangeResult.class)
            .handle(this::change));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    DateSettings source = store.read(event);
    List<RunDate> compared =
        dates.read(
            event.workspace(),
            keysOfRun(event),
            date -> {
              DateSettings own = store.read(date);
              return RunSetting.apiNames(source.adaptedTo(own).differencesFrom(own));
            });
    return ApiResponse.json(200, new RunDates(RunKeys.of(event.key()), compared));
  }

  /** Not from the read model: the box office asks before each save, also while that is rebuilt. */
  private Set<String> keysOfRun(EventMetadata event) {
    String run = RunKeys.of(event.key());
    Set<String> keys = new TreeSet<>();
    for (Shard shard : shards.eventShards()) {
      List<String> candidates =
          shard.read(
              view ->
                  view.indexes().eventsWithPrefix(run).stream()
                      .filter(other -> other.workspace().equals(event.workspace()))
                      .map(EventView::key)
                      .toList());
      candidates.stream().filter(key -> RunKeys.of(key).equals(run)).forEach(keys::add);
    }
    return keys;
  }

  private ApiResponse change(Exchange exchange) throws InterruptedException {
    RunChange body = exchange.body(RunChange.class);
    EventMetadata event = events.find(exchange);
    // It was probably just saved, perhaps through another node.
    CommandDispatcher.catchUp(List.of(shards.catalogue(), event.shard()), CATCH_UP);
    DateSettings source = store.read(event);
    Set<RunSetting> settings =
        body.settings().stream().map(RunSetting::parse).collect(Collectors.toSet());
    List<DateOutcome> outcomes = new ArrayList<>();
    for (String key : targets(event, body.dates())) {
      outcomes.add(changeDate(WorkspaceScope.of(event), key, source, settings));
    }
    return ApiResponse.json(200, new RunChangeResult(outcomes));
  }

  /** A named date need not exist: one that was just deleted must not hold up the others. */
  private Set<String> targets(EventMetadata event, @Nullable List<String> named) {
    if (named == null) {
      Set<String> others = keysOfRun(event);
      others.remove(event.key());
      return others;
    }
    for (int at = 0; at < named.size(); at++) {
      String key = named.get(at);
      if (!Limits.EVENT_KEY.matcher(key).matches()
          || !RunKeys.of(key).equals(RunKeys.of(event.key()))) {
        throw Problems.invalidValue(
            "/dates/" + at,
            "This is not a date of the event's run. Use a key from GET /v1/events/"
                + event.key()
                + "/run.");
      }
    }
    return new TreeSet<>(named);
  }

  private DateOutcome changeDate(
      WorkspaceScope scope, String key, DateSettings source, Set<RunSetting> settings)
      throws InterruptedException {
    Set<RunSetting> changed = EnumSet.noneOf(RunSetting.class);
    try {
      EventMetadata date = events.find(scope, key);
      String outcome = dates.lockOf(date);
      if (outcome == null) {
        CommandDispatcher.catchUp(List.of(date.shard()), CATCH_UP);
        store.apply(source, date, settings, changed);
        outcome = changed.isEmpty() ? "unchanged" : "changed";
      }
      return new DateOutcome(key, outcome, RunSetting.apiNames(changed), null, null, null);
    } catch (ProblemException e) {
      Problem problem = e.problem();
      // A temporary failure must not be cached as the response, or a retry could not finish.
      if (problem.status() >= 500) {
        throw e;
      }
      return new DateOutcome(
          key,
          "rejected",
          RunSetting.apiNames(changed),
          problem.code(),
          problem.detail(),
          problem.objects());
    }
  }
}
