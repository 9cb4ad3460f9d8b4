package io.seatkeeper.server.events.editing;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Outcome.EventCreated;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.deletion.DeletedEventDocuments;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.reports.EventResponses.Event;
import io.seatkeeper.server.events.reports.EventResponses.EventRules;
import io.seatkeeper.server.events.seatingcharts.EventChartUpdater;
import io.seatkeeper.server.metrics.DoubleSaleDetector;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.AskedOfBuyers;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.placement.EventShardAssigner;
import io.seatkeeper.server.state.placement.HomeAssignment;
import io.vertx.core.http.HttpMethod;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Endpoints that create, read, list and update events. */
public final class EventEndpoints {
  private static final Pattern KEY =
      Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}(\\.[a-z0-9][a-z0-9_-]{0,63})?");

  private final ShardRouter shards;
  private final HomeAssignment homeAssigner;
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final EventShardAssigner assigner;
  private final EventChartUpdater updater;
  private final SetupListener setups;
  private final DoubleSaleDetector detector;
  private final DeletedEventDocuments documents;
  private final DocumentStore<AskedOfBuyers> requiredDetails;
  private final EventDetailsStore eventDetails;
  private final EventCancellationStore cancellations;

  public EventEndpoints(
      ShardRouter shards,
      EventDirectory events,
      CommandDispatcher dispatcher,
      SetupListener setups,
      DoubleSaleDetector detector,
      DeletedEventDocuments documents,
      DocumentStore<AskedOfBuyers> requiredDetails,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      EventChartUpdater updater,
      HomeAssignment homeAssigner) {
    this.homeAssigner = homeAssigner;
    this.shards = shards;
    this.events = events;
    this.dispatcher = dispatcher;
    this.setups = setups;
    this.detector = detector;
    this.documents = documents;
    this.requiredDetails = requiredDetails;
    this.eventDetails = eventDetails;
    this.cancellations = cancellations;
    this.assigner = new EventShardAssigner(shards, events, dispatcher, setups);
    this.updater = updater;
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events", WORKSPACE, SECRET)
            .routedTo((CellRouting.Chosen) this::chooseHome)
            .with(RETURNS_TOKEN)
            .accepting(EventRequests.NewEvent.class)
            .returning(201, Event.class)
            .handle(this::create),
        Route.read("/v1/events/{event}", EVENT, OPEN)
            .returning(200, Event.class)
            .handle(this::read),
        Route.keyed(HttpMethod.PATCH, "/v1/events/{event}", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(EventRequests.EventPatch.class)
            .returning(200, Event.class)
            .handle(this::update));
  }

  private static EventRequests.NewEvent parseNewEvent(Exchange exchange) {
    EventRequests.NewEvent body = exchange.body(EventRequests.NewEvent.class);
    if (!KEY.matcher(body.key()).matches()) {
      throw Problems.invalidValue(
          "/key",
          "An event key must be name or group.name. Each part has up to 64 lower-case letters,"
              + " digits, _ and -, and begins with a letter or digit.");
    }
    return body;
  }

  private int chooseHome(Exchange exchange) throws InterruptedException {
    EventRequests.NewEvent body = parseNewEvent(exchange);
    return homeAssigner.assign(
        new HomeAssignment.NewGroup(
            EventDirectory.groupOf(body.key()),
            exchange.credential().workspace(),
            body.chart(),
            body.chartVersion() == null ? 0 : body.chartVersion(),
            body.region()));
  }

  private ApiResponse create(Exchange exchange) throws InterruptedException {
    EventRequests.NewEvent body = parseNewEvent(exchange);
    if (body.region() != null && shards.shardWithEvent(body.key()) == null) {
      homeAssigner.requireRegion(body.region());
    }
    EventSettings settings =
        EventRequests.Settings.toSettingsChange(body.settings()).appliedTo(EventSettings.DEFAULT);
    String group = EventDirectory.groupOf(body.key());
    return dispatcher.retryWhileMoving(() -> create(exchange, body, group, settings));
  }

  private ApiResponse create(
      Exchange exchange, EventRequests.NewEvent body, String group, EventSettings settings)
      throws InterruptedException {
    EventShardAssigner.EventPlacement place =
        assigner.assignAndProvision(
            exchange.credential().workspace(),
            body.key(),
            body.chart(),
            body.chartVersion() == null ? 0 : body.chartVersion());
    CreateEvent command =
        new CreateEvent(
            exchange.credential().workspace(),
            body.key(),
            body.name() == null ? body.key() : body.name(),
            body.chart(),
            place.chartVersion(),
            settings,
            Boolean.TRUE.equals(body.draft()));
    Shard shard = place.shard();
    Reply reply =
        dispatcher.submit(shard, new Request(command, exchange.keys().requestKey(group, null)));
    setups.onApplied(command);
    if (!reply.repeated()) {
      documents.clearReusedKey(events.find(WorkspaceScope.of(exchange), body.key()));
    }
    String workspace = exchange.credential().workspace();
    if (!reply.repeated() || requiredDetails.get(workspace, body.key()).revision() == 0) {
      storeRequiredDetails(workspace, body.key(), body.settings());
    }
    int number = ((EventCreated) reply.outcome()).event();
    Event event =
        toResponse(
            readSnapshot(shard, number, body.key()), workspace, exchange.credential().mode());
    return CommandDispatcher.withCausalToken(ApiResponse.json(201, event), reply);
  }

  /** An event of a key's workspace; empty if it is gone. */
  public Optional<Event> describe(Credential caller, String key) {
    WorkspaceScope scope = WorkspaceScope.of(caller);
    // A moving event is briefly on two shards; the target has the higher version.
    return shards.eventShards().stream()
        .flatMap(shard ->
            Stream.ofNullable(shard.read(view -> EventSnapshot.of(scope.findEvent(view, key)))))
        .reduce(EventSnapshot::newerOf)
        .filter(_ -> shards.hasEvent(key))
        .map(snapshot -> toResponse(snapshot, caller.workspace(), caller.mode()));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    EventSnapshot snapshot = readSnapshot(event.shard(), event.number(), event.key());
    return ApiResponse.json(200, toResponse(snapshot, event.workspace(), event.mode()));
  }

  private ApiResponse update(Exchange exchange) throws InterruptedException {
    EventRequests.EventPatch body = exchange.body(EventRequests.EventPatch.class);
    boolean describes = body.name() != null || body.settings() != null;
    if (!describes && body.chartVersion() == null) {
      throw Problems.missingField(
          "/name", "The request changes nothing. Provide name, settings or chartVersion.");
    }
    if (describes && body.chartVersion() != null) {
      throw Problems.invalidValue(
          "/chartVersion",
          "The chart must be changed in a separate request. Send name and settings in another"
              + " one.");
    }
    return dispatcher.retryWhileMoving(() -> update(exchange, body));
  }

  private ApiResponse update(Exchange exchange, EventRequests.EventPatch body)
      throws InterruptedException {
    EventMetadata event = events.find(exchange);
    Shard shard = event.shard();
    UpdateEvent command =
        new UpdateEvent(
            event.number(), body.name(), EventRequests.Settings.toSettingsChange(body.settings()));
    Reply reply =
        body.chartVersion() != null
            ? updater.switchVersion(
                exchange.keys().requestKey(event.group(), null), event, body.chartVersion())
            : dispatcher.submit(
                event, new Request(command, exchange.keys().requestKey(event.group(), null)));
    storeRequiredDetails(event.workspace(), event.key(), body.settings());
    Event response =
        toResponse(
            readSnapshot(shard, event.number(), event.key()), event.workspace(), event.mode());
    return CommandDispatcher.withCausalToken(ApiResponse.json(200, response), reply);
  }

  /** Stores the details that the event's page requires of buyers. The engine does not need them. */
  private void storeRequiredDetails(
      String workspace, String key, EventRequests.@Nullable Settings settings)
      throws InterruptedException {
    if (settings != null && settings.mailOptional() != null) {
      AskedOfBuyers asks = new AskedOfBuyers(settings.mailOptional());
      requiredDetails.store(workspace, key, DocumentCommand.ANY_REVISION, asks);
    }
  }

  private Event toResponse(EventSnapshot snapshot, String workspace, Mode mode) {
    return snapshot.toResponse(
        mode,
        detector,
        requiredDetails.get(workspace, snapshot.key()).record(),
        ShowTimeParser.of(eventDetails.get(workspace, snapshot.key()).record()),
        cancellations.find(workspace, snapshot.key()) != null,
        homeAssigner.localName());
  }

  private static EventSnapshot readSnapshot(Shard shard, int number, String key) {
    EventSnapshot snapshot = shard.read(view -> EventSnapshot.of(view.event(number)));
    if (snapshot == null) {
      throw Problems.eventUnknown(key).toException();
    }
    return snapshot;
  }

  /** A copy of an event's state, so that the response can be built outside the shard's lock. */
  private record EventSnapshot(
      int number,
      String key,
      String name,
      String chart,
      int chartVersion,
      String group,
      long version,
      Venue venue,
      boolean fenced,
      long createdWallMillis,
      SaleState saleState,
      boolean saleStopped,
      EventSettings settings) {
    static @Nullable EventSnapshot of(@Nullable EventView event) {
      return event == null ? null : copyOf(event);
    }

    EventSnapshot newerOf(EventSnapshot other) {
      return other.version > version ? other : this;
    }

    static EventSnapshot copyOf(EventView event) {
      return new EventSnapshot(
          event.event(),
          event.key(),
          event.name(),
          event.chart(),
          event.chartVersion(),
          event.group(),
          event.version(),
          event.venue(),
          event.fenced(),
          event.createdWallMillis(),
          event.sale().state(),
          event.sale().stopped(),
          event.settings());
    }

    Event toResponse(
        Mode mode,
        DoubleSaleDetector detector,
        AskedOfBuyers questions,
        ShowTimeParser parser,
        boolean cancelled,
        @Nullable String cell) {
      Instant starts = parser.starts();
      Instant ends = parser.ends();
      return new Event(
          key,
          name,
          chart,
          chartVersion,
          group,
          mode.name().toLowerCase(Locale.ROOT),
          version,
          venue.spotCount(),
          venue.seatCount(),
          fenced,
          Instant.ofEpochMilli(createdWallMillis).toString(),
          saleState,
          saleStopped,
          detector.soldTwice(number),
          EventRules.of(settings, questions.mailOptional()),
          starts == null ? null : starts.toString(),
          starts == null ? null : parser.zone().getId(),
          cancelled ? true : null,
          cell,
          ends == null ? null : ends.toString());
    }
  }
}
