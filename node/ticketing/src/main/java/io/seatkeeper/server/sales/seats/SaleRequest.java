package io.seatkeeper.server.sales.seats;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.RequestedObjects;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Takes a hold, booking, release or status change through its stages in order, and submits its
 * command. It leaves the event loop only for a stage that cannot decide from a cache.
 */
public final class SaleRequest {

  private final SaleRequestSupport support;
  private final Exchange exchange;
  private final RequestKey key;
  private final Queue<Stage> stages = new ArrayDeque<>();
  private List<EventMetadata> events = List.of();
  private List<Selection> selections = List.of();
  private ChannelAccess access = ChannelAccess.GENERAL;

  /** A step that may reject the request by throwing. */
  @FunctionalInterface
  public interface Stage {
    /** Runs on the event loop. Returns the rest of its work if that may block, or else null. */
    @Nullable Runnable run(SaleRequest request);
  }

  /** The fields of a body that select sales channels. */
  public interface ChannelFields {
    @Nullable List<String> channels();

    @Nullable Boolean ignoreChannels();

    @Nullable String presaleCode();
  }

  SaleRequest(
      SaleRequestSupport support, Exchange exchange, List<String> eventKeys, RequestKey key) {
    this.support = support;
    this.exchange = exchange;
    this.key = key;
    stages.add(request -> request.findEvents(eventKeys));
  }

  public Exchange exchange() {
    return exchange;
  }

  public RequestKey key() {
    return key;
  }

  public List<EventMetadata> events() {
    return events;
  }

  /** The result of {@link #resolveLabels}. It stays valid when the events move to another shard. */
  public List<Selection> selections() {
    return selections;
  }

  /** The result of {@link #resolveChannels}. */
  public ChannelAccess access() {
    return access;
  }

  public SaleRequest addStage(Stage stage) {
    stages.add(stage);
    return this;
  }

  public SaleRequest resolveChannels(ChannelFields body) {
    return addStage(_ -> {
      access =
          support.channelAccess(
              exchange, events, body.channels(), body.ignoreChannels(), body.presaleCode());
      return null;
    });
  }

  public SaleRequest resolveLabels(RequestedObjects objects) {
    return addStage(_ -> {
      if (!objects.hasExactLabels(events)) {
        // The first inexact label makes the resolver index the whole venue.
        return () -> selections = objects.resolveLabels(events);
      }
      selections = objects.resolveLabels(events);
      return null;
    });
  }

  /** Runs the stages, then submits the command to the events' shard and responds. */
  public void submit(Function<Shard, Command> command, Function<Reply, ApiResponse> response) {
    for (Stage stage = stages.poll(); stage != null; stage = stages.poll()) {
      Runnable blockingStep = stage.run(this);
      if (blockingStep != null) {
        exchange.offload(Executors.callable(blockingStep, this), _ -> submit(command, response));
        return;
      }
    }
    support
        .dispatcher()
        .submitAsync(exchange, events, shard -> new Request(command.apply(shard), key), response);
  }

  /** Runs the stages on this thread. Not for event loops. */
  public SaleRequest runStages() {
    for (Stage stage = stages.poll(); stage != null; stage = stages.poll()) {
      Runnable blockingStep = stage.run(this);
      if (blockingStep != null) {
        blockingStep.run();
      }
    }
    return this;
  }

  /**
   * Submits a command after {@link #runStages}; the reply may be a rejection. Not for event loops.
   */
  public Reply submitAndWait(Function<EventMetadata, Command> command) throws InterruptedException {
    return support.dispatcher().submitSale(exchange, events.getFirst(), key, command);
  }

  private @Nullable Runnable findEvents(List<String> eventKeys) {
    EventDirectory directory = support.events();
    WorkspaceScope scope = WorkspaceScope.of(exchange);
    List<EventMetadata> cachedEvents = new ArrayList<>(eventKeys.size());
    for (String eventKey : eventKeys) {
      EventMetadata event = directory.findCached(scope, eventKey);
      if (event == null || (event.draft() && !isSecretKey())) {
        return () ->
            events =
                eventKeys.stream().map(key -> loadEvent(scope, key, eventKeys.getFirst())).toList();
      }
      cachedEvents.add(event);
    }
    events = cachedEvents;
    return null;
  }

  /** A body can name events too, which the guard on the path does not see. */
  private EventMetadata loadEvent(WorkspaceScope scope, String eventKey, String firstKey) {
    if (!isSecretKey()) {
      // The request was routed by its first event. Only another cell knows which of its own are
      // drafts.
      if (!EventDirectory.groupOf(eventKey).equals(EventDirectory.groupOf(firstKey))
          && support.events().isInAnotherCell(eventKey)) {
        throw Problems.eventUnknown(eventKey).toException();
      }
      support.events().rejectDraft(eventKey);
    }
    return support.events().findForChange(scope, eventKey, key);
  }

  private boolean isSecretKey() {
    Credential credential = exchange.credentialOrNull();
    return credential != null && credential.secret();
  }
}
