package io.seatkeeper.server.events.deletion;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.events.deletion.DeletionBodies.DeletedEvent;
import io.seatkeeper.server.events.deletion.DeletionBodies.DeletedEvents;
import io.seatkeeper.server.events.deletion.DeletionBodies.Deletion;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Endpoints that delete events, list deleted events and restore them. */
public final class DeletionEndpoints {
  private static final String DELETED = "/v1/deleted-events";

  private final ShardRouter shards;
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final EventDetailsStore eventDetails;
  private final DeletedEventDocuments documents;
  private final UndeleteListener undeleteListener;
  private final EventDeleter deleter;

  public DeletionEndpoints(
      ShardRouter shards,
      EventDirectory events,
      CommandDispatcher dispatcher,
      EventDetailsStore eventDetails,
      DeletedEventDocuments documents,
      UndeleteListener undeleteListener,
      EventDeleter deleter) {
    this.shards = shards;
    this.events = events;
    this.dispatcher = dispatcher;
    this.eventDetails = eventDetails;
    this.documents = documents;
    this.undeleteListener = undeleteListener;
    this.deleter = deleter;
  }

  public List<Route> routes() {
    return List.of(
        Route.delete("/v1/events/{event}", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .booleanQuery("over")
            .returning(204)
            .handle(this::delete),
        Route.read(DELETED, WORKSPACE, SECRET)
            .routedTo(
                CellRouting.merging(
                    DeletedEvents.class,
                    lists -> latestFirst(lists.stream().flatMap(list -> list.items().stream()))))
            .allowing(READER, BOX_OFFICE)
            .returning(200, DeletedEvents.class)
            .handle(this::list),
        Route.put(DELETED + "/{event}", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(Deletion.class)
            .returning(204)
            .handle(this::undelete),
        Route.delete(DELETED + "/{event}", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .returning(204)
            .handle(this::purge));
  }

  private ApiResponse delete(Exchange exchange) throws InterruptedException {
    boolean over = parseOver(exchange.query("over"));
    return dispatcher.retryWhileMoving(() -> {
      EventMetadata event = events.find(exchange);
      documents.requireDeletable(event);
      Reply reply = deleter.delete(event, over);
      cleanUpUnlessMoving(() -> documents.releaseKey(event));
      return CommandDispatcher.withCausalToken(ApiResponse.empty(204), reply);
    });
  }

  private static boolean parseOver(@Nullable String value) {
    if (value != null && !value.equals("true") && !value.equals("false")) {
      throw Problems.invalidQuery("over", "The value of over must be true or false.");
    }
    return "true".equals(value);
  }

  private ApiResponse list(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    List<DeletedEvent> deletedEvents = new ArrayList<>();
    for (Shard shard : shards.eventShards()) {
      shard
          .read(view -> deletedEvents(view, workspace))
          .forEach((number, event) ->
              deletedEvents.add(event.withStartOf(eventDetails.getDeleted(workspace, number))));
    }
    return ApiResponse.json(200, latestFirst(deletedEvents.stream()));
  }

  private static DeletedEvents latestFirst(Stream<DeletedEvent> deletedEvents) {
    return new DeletedEvents(
        deletedEvents.sorted(Comparator.comparing(DeletedEvent::deletedAt).reversed()).toList());
  }

  private static Map<Integer, DeletedEvent> deletedEvents(ShardView view, String workspace) {
    return view.deletedEvents().stream()
        .filter(event -> event.workspace().equals(workspace))
        .filter(event -> view.group(event.group()).state() == GroupState.ACTIVE)
        .collect(Collectors.toMap(EventView::event, event -> toDeletedEvent(view, event)));
  }

  private static DeletedEvent toDeletedEvent(ShardView view, EventView event) {
    long left = event.deletion().untilLogMillis() - view.logMillis();
    return new DeletedEvent(
        EventDirectory.nameOfDeleted(event.key(), event.event()),
        event.key(),
        event.name(),
        view.eventByKey(event.key()) != null,
        Instant.ofEpochMilli(event.deletion().wallMillis()).toString(),
        Instant.ofEpochMilli(view.wallMillis() + left).toString(),
        event.counts().booked(),
        null,
        null,
        null);
  }

  private ApiResponse undelete(Exchange exchange) throws InterruptedException {
    boolean stays = exchange.body(Deletion.class).deleted();
    return dispatcher.retryWhileMoving(() -> {
      EventMetadata event = findDeleted(exchange);
      if (event != null && stays) {
        return CommandDispatcher.withCausalToken(
            ApiResponse.empty(204), event.shard().status().token());
      }
      if (event == null) {
        // A retry finds the event already restored.
        EventMetadata undeletedEvent =
            events.find(WorkspaceScope.of(exchange), EventDirectory.keyOf(exchange.param("event")));
        if (!EventDirectory.matchesName(
            exchange.param("event"), undeletedEvent.key(), undeletedEvent.number())) {
          throw Problems.eventUnknown(exchange.param("event")).toException();
        }
        documents.restore(undeletedEvent);
        undeleteListener.afterUndelete(undeletedEvent);
        return CommandDispatcher.withCausalToken(
            ApiResponse.empty(204), undeletedEvent.shard().status().token());
      }
      Reply reply = dispatcher.submit(event, Request.unkeyed(new BringEventBack(event.number())));
      documents.restore(event);
      undeleteListener.afterUndelete(event);
      return CommandDispatcher.withCausalToken(ApiResponse.empty(204), reply);
    });
  }

  private ApiResponse purge(Exchange exchange) throws InterruptedException {
    return dispatcher.retryWhileMoving(() -> {
      EventMetadata event = findDeleted(exchange);
      if (event == null) {
        throw Problems.eventUnknown(exchange.param("event")).toException();
      }
      documents.beforePurge(event);
      Reply reply = dispatcher.submit(event, Request.unkeyed(new ForgetEvent(event.number())));
      cleanUpUnlessMoving(() -> documents.afterPurge(event));
      return CommandDispatcher.withCausalToken(ApiResponse.empty(204), reply);
    });
  }

  /** The deleted event that a path names; null when there is none. */
  private @Nullable EventMetadata findDeleted(Exchange exchange) {
    List<EventMetadata> deletedEvents =
        events.findDeleted(WorkspaceScope.of(exchange), exchange.param("event"));
    return deletedEvents.isEmpty() ? null : deletedEvents.getFirst();
  }

  @FunctionalInterface
  private interface CleanUp {
    void run() throws InterruptedException;
  }

  /**
   * A retry would no longer find the event. Leftovers are handled as after a crash at this point.
   */
  private static void cleanUpUnlessMoving(CleanUp cleanUp) throws InterruptedException {
    try {
      cleanUp.run();
    } catch (ProblemException e) {
      if (!CellMoves.isCausedByMove(e.problem())) {
        throw e;
      }
    }
  }
}
