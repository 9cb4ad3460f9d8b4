package io.seatkeeper.server.events.runs;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.events.details.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.events.details.RunKeys;
import io.seatkeeper.server.events.details.RunSchedule;
import io.seatkeeper.server.events.runs.RunBodies.DateOutcome;
import io.seatkeeper.server.events.runs.RunBodies.DateResult;
import io.seatkeeper.server.events.runs.RunBodies.RunChange;
import io.seatkeeper.server.events.runs.RunBodies.RunChangeResult;
import io.seatkeeper.server.events.runs.RunBodies.RunDate;
import io.seatkeeper.server.events.runs.RunBodies.RunDates;
import io.seatkeeper.server.events.runs.RunBodies.RunOpening;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Endpoints that compare an event with the other dates of its run, and change them together. */
record RunEndpoints(
    ShardRouter shards,
    EventDirectory events,
    CommandDispatcher dispatcher,
    RunSchedule runs,
    RunDateReader dates,
    DateSettingsStore store) {
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  /** Changes one date, and returns whether anything differed. */
  @FunctionalInterface
  private interface DateChange {
    boolean apply(EventMetadata date, Set<RunSetting> changes) throws InterruptedException;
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
            .handle(this::change),
        Route.post("/v1/events/{event}/run/opening", EVENT, SECRET)
            .accepting(RunOpening.class)
            .returning(200, RunChangeResult.class)
            .handle(this::open));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    DateSettings source = store.read(event);
    List<RunDate> runDates =
        dates.read(
            event.workspace(),
            runs.keysOfRun(event.workspace(), event.key()),
            date -> {
              DateSettings settings = store.read(date);
              return RunSetting.apiNames(source.adaptedTo(settings).differencesFrom(settings));
            });
    return ApiResponse.json(200, new RunDates(RunKeys.of(event.key()), runDates));
  }

  private ApiResponse change(Exchange exchange) throws InterruptedException {
    RunChange body = exchange.body(RunChange.class);
    EventMetadata event = events.find(exchange);
    // It was probably just saved, perhaps through another node.
    ShardReads.catchUp(List.of(shards.catalogue(), event.shard()), CATCH_UP);
    DateSettings source = store.read(event);
    Set<RunSetting> settings =
        body.settings().stream().map(RunSetting::parse).collect(Collectors.toSet());
    Rescheduling options = new Rescheduling(null, body.notifyBuyers(), null);
    Set<String> keys = targets(event, body.dates());
    if (body.dates() == null) {
      keys.remove(event.key());
    }
    return changeDates(
        event,
        keys,
        (date, changes) -> {
          store.apply(source, date, settings, options, changes);
          return !changes.isEmpty();
        });
  }

  /** Opens only drafts: any other state is somebody's decision. */
  private ApiResponse open(Exchange exchange) throws InterruptedException {
    RunOpening body = exchange.body(RunOpening.class);
    EventMetadata event = events.find(exchange);
    return changeDates(
        event,
        targets(event, body.dates()),
        (date, _) -> {
          boolean isDraft = date.read((_, view) -> view.sale().equals(EventSale.DRAFT));
          if (isDraft) {
            dispatcher.submit(
                date,
                metadata ->
                    Request.unkeyed(new SetSaleState(metadata.number(), SaleState.ON_SALE)));
          }
          return isDraft;
        });
  }

  private ApiResponse changeDates(EventMetadata event, Set<String> keys, DateChange change)
      throws InterruptedException {
    List<DateOutcome> outcomes = new ArrayList<>();
    for (String key : keys) {
      outcomes.add(changeDate(WorkspaceScope.of(event), key, change));
    }
    return ApiResponse.json(200, new RunChangeResult(outcomes));
  }

  /** A named date need not exist: one that was just deleted must not hold up the others. */
  private Set<String> targets(EventMetadata event, @Nullable List<String> keys) {
    if (keys == null) {
      return runs.keysOfRun(event.workspace(), event.key());
    }
    for (int i = 0; i < keys.size(); i++) {
      String key = keys.get(i);
      if (!Limits.EVENT_KEY.matcher(key).matches()
          || !RunKeys.of(key).equals(RunKeys.of(event.key()))) {
        throw Problems.invalidValue(
            "/dates/" + i,
            "This is not a date of the event's run. Use a key from GET /v1/events/"
                + event.key()
                + "/run.");
      }
    }
    return new TreeSet<>(keys);
  }

  private DateOutcome changeDate(WorkspaceScope scope, String key, DateChange change)
      throws InterruptedException {
    Set<RunSetting> changes = EnumSet.noneOf(RunSetting.class);
    try {
      EventMetadata date = events.find(scope, key);
      DateResult outcome =
          switch (dates.lockOf(date)) {
            case PAST -> DateResult.PAST;
            case CANCELLED -> DateResult.CANCELLED;
            case null -> {
              ShardReads.catchUp(List.of(date.shard()), CATCH_UP);
              yield change.apply(date, changes) ? DateResult.CHANGED : DateResult.UNCHANGED;
            }
          };
      return new DateOutcome(key, outcome, RunSetting.apiNames(changes), null, null, null);
    } catch (ProblemException e) {
      Problem problem = e.problem();
      // A temporary failure must not be cached as the response, or a retry could not finish.
      if (problem.status() >= 500) {
        throw e;
      }
      return new DateOutcome(
          key,
          DateResult.REJECTED,
          RunSetting.apiNames(changes),
          problem.code(),
          problem.detail(),
          problem.objects());
    }
  }
}
