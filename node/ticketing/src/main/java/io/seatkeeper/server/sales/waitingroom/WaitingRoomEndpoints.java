package io.seatkeeper.server.sales.waitingroom;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;
import static java.util.Objects.requireNonNullElse;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.metrics.WaitingRoomStatistics;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.PublicKeyRestrictions;
import io.seatkeeper.server.sales.waitingroom.draw.DrandBeacon;
import io.seatkeeper.server.sales.waitingroom.draw.SeedDifficulty;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The organiser's routes for waiting rooms. */
public final class WaitingRoomEndpoints {
  private static final String PATH = "/v1/events/{event}/waiting-room";

  private static final long OPENS_BEFORE_MILLIS = 3_600_000;
  private static final long DRAW_BEFORE_MILLIS = 120_000;
  private static final long INSIDE_MILLIS = 600_000;

  /** A phone finds the eight solutions in less than a second. */
  private static final int PUZZLE_BITS = 13;

  private final TimeSource time;
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final TokenLeaseConverter tokenLeaseConverter;
  private final QueueSupplementalSettingsStore store;
  private final WebhookUrlPolicy webhookUrlPolicy;
  private final SecureRandom random = new SecureRandom();

  WaitingRoomEndpoints(
      EventDirectory events,
      CommandDispatcher dispatcher,
      TokenLeaseConverter tokenLeaseConverter,
      QueueSupplementalSettingsStore store,
      WebhookUrlPolicy webhookUrlPolicy,
      TimeSource time) {
    this.events = events;
    this.dispatcher = dispatcher;
    this.tokenLeaseConverter = tokenLeaseConverter;
    this.store = store;
    this.webhookUrlPolicy = webhookUrlPolicy;
    this.time = time;
  }

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Room.class)
            .handle(this::read),
        Route.put(PATH, EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(QueueRequests.WaitingRoom.class)
            .returning(200, Room.class)
            .handle(this::set),
        Route.put(PATH + "/door", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(QueueRequests.Door.class)
            .returning(200, Room.class)
            .handle(this::setAdmissionPolicy),
        Route.put(PATH + "/message", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(QueueRequests.LineMessage.class)
            .returning(200, Room.class)
            .handle(this::setMessage),
        Route.post(PATH + "/extensions", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(QueueRequests.MoreTime.class)
            .returning(200, Room.class)
            .handle(this::addTime),
        Route.post(PATH + "/calls", EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(QueueRequests.MorePeople.class)
            .returning(200, Room.class)
            .handle(this::admitMore),
        Route.postUnkeyed(PATH + "/guests", EVENT, SECRET)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.CACHED)
            .accepting(QueueRequests.Guest.class)
            .returning(201, QueueEndpoints.LetIn.class)
            .handle(this::admitGuest));
  }

  /**
   * A waiting room as its organiser sees it.
   *
   * @param figures null when nobody ever joined it
   */
  @io.avaje.jsonb.Json
  @ResponseSchema(schemaName = "WaitingRoomState")
  record Room(
      boolean on,
      long opensBeforeMillis,
      long drawBeforeMillis,
      long insideMillis,
      int puzzleBits,
      boolean paused,
      @ApiDoc("If absent, as many as the sale can serve.") @Nullable Integer perMinute,
      boolean drawn,
      @Nullable WaitingRoomStatistics figures,
      @ApiDoc("Whether people who join now enter a draw that has not closed yet.") boolean drawOpen,
      @ApiDoc("How long one core of this node takes to compute a seed.") long seedMillis,
      @Nullable DrandBeacon beacon,
      @ApiDoc("The message shown to everyone waiting; empty for none.") String message,
      QueueRegistrationEndpoints.Ways registration) {
    static Room of(
        WaitingRoomView room,
        WaitingRoomStatistics figures,
        QueueSupplementalSettings notes,
        long stepsAMilli) {
      WaitingRoomSettings plan = room.settings();
      int perMinute = room.policy().perMinute();
      return new Room(
          plan.on(),
          plan.opensBeforeMillis(),
          plan.drawBeforeMillis(),
          plan.insideMillis(),
          plan.puzzleBits(),
          room.policy().paused(),
          perMinute == 0 ? null : Integer.valueOf(perMinute),
          room.isDrawn(),
          figures,
          !room.latestDraw().closed(),
          plan.chainSteps() / stepsAMilli,
          DrandBeacon.parse(plan.beacon()),
          notes.message(),
          QueueRegistrationEndpoints.Ways.of(notes, null));
    }

    static Room none(QueueSupplementalSettings notes) {
      return new Room(
          false,
          OPENS_BEFORE_MILLIS,
          DRAW_BEFORE_MILLIS,
          INSIDE_MILLIS,
          PUZZLE_BITS,
          false,
          null,
          false,
          null,
          true,
          DRAW_BEFORE_MILLIS / 2,
          null,
          notes.message(),
          QueueRegistrationEndpoints.Ways.of(notes, null));
    }
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata metadata = events.find(exchange);
    return stateResponse(metadata);
  }

  private ApiResponse stateResponse(EventMetadata metadata) {
    QueueSupplementalSettings notes = store.get(metadata);
    long stepsAMilli = SeedDifficulty.stepsFor(1);
    Room room =
        metadata.read((view, event) -> {
          WaitingRoomView roomView = event.room();
          return roomView == null
              ? Room.none(notes)
              : Room.of(
                  roomView, WaitingRoomStatistics.of(view, event, roomView), notes, stepsAMilli);
        });
    return ApiResponse.json(200, room);
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    QueueRequests.WaitingRoom body = exchange.body(QueueRequests.WaitingRoom.class);
    String beacon = body.beacon() == null ? "" : parseBeacon(body.beacon()).encode();
    return submitAndRespond(
        exchange,
        metadata ->
            Request.unkeyed(
                new SetRoom(
                    metadata.number(), buildSettings(body, beacon, CurrentState.of(metadata)))));
  }

  private DrandBeacon parseBeacon(QueueRequests.BeaconWish wish) {
    DrandBeacon defaultBeacon = DrandBeacon.QUICKNET;
    DrandBeacon beacon =
        new DrandBeacon(
            wish.url() == null
                ? defaultBeacon.url()
                : QueueRegistrationEndpoints.validateUrl(
                        wish.url(), defaultBeacon.url(), webhookUrlPolicy, "/beacon/url")
                    .replaceFirst("/+$", ""),
            requireNonNullElse(wish.publicKey(), defaultBeacon.publicKey())
                .toLowerCase(Locale.ROOT),
            requireNonNullElse(wish.genesisSeconds(), defaultBeacon.genesisSeconds()),
            requireNonNullElse(wish.periodSeconds(), defaultBeacon.periodSeconds()));
    if (!beacon.hasValidKey()) {
      throw Problems.invalidValue(
          "/beacon/publicKey",
          "This is not a valid public key for such a drand network. Use public_key from its"
              + " /info.");
    }
    return beacon;
  }

  /**
   * The waiting room's state before a command.
   *
   * @param isEmpty whether nobody has joined it
   * @param maxHoldMillis the event's maximum hold time
   */
  private record CurrentState(WaitingRoomSettings settings, boolean isEmpty, long maxHoldMillis) {
    static final CurrentState NONE = new CurrentState(WaitingRoomSettings.NONE, true, 1);

    static CurrentState of(EventMetadata metadata) {
      return metadata.readOr(
          NONE,
          (_, event) -> {
            WaitingRoomView room = event.room();
            return room == null
                ? NONE
                : new CurrentState(
                    room.settings(), room.joinedCount() == 0, event.settings().maxHoldMillis());
          });
    }
  }

  /** Keeps the puzzle and, while the queue is not empty, the length of the seed chain. */
  private WaitingRoomSettings buildSettings(
      QueueRequests.WaitingRoom body, String beacon, CurrentState before) {
    long draw = requireNonNullElse(body.drawBeforeMillis(), DRAW_BEFORE_MILLIS);
    boolean isNew = before.settings().puzzle().length() == 0;
    boolean hasMoved = before.isEmpty() && draw != before.settings().drawBeforeMillis();
    byte[] puzzle = new byte[QueueDrawHasher.SECRET_BYTES];
    random.nextBytes(puzzle);
    return new WaitingRoomSettings(
        body.on(),
        Math.max(draw, requireNonNullElse(body.opensBeforeMillis(), OPENS_BEFORE_MILLIS)),
        draw,
        requireNonNullElse(body.insideMillis(), INSIDE_MILLIS),
        isNew ? Bytes.copyOf(puzzle) : before.settings().puzzle(),
        requireNonNullElse(body.puzzleBits(), PUZZLE_BITS),
        isNew || hasMoved ? SeedDifficulty.stepsFor(draw / 2) : before.settings().chainSteps(),
        beacon);
  }

  private ApiResponse setAdmissionPolicy(Exchange exchange) throws InterruptedException {
    QueueRequests.Door body = exchange.body(QueueRequests.Door.class);
    int perMinute = body.perMinute() == null ? 0 : body.perMinute();
    return submitAndRespond(
        exchange,
        metadata ->
            Request.unkeyed(
                new SetDoor(metadata.number(), new AdmissionPolicy(body.paused(), perMinute))));
  }

  private ApiResponse setMessage(Exchange exchange) throws InterruptedException {
    String text =
        NormalizedText.stripInvisible(exchange.body(QueueRequests.LineMessage.class).text());
    EventMetadata metadata = events.find(exchange);
    Reply reply =
        store
            .update(
                metadata,
                current ->
                    new QueueSupplementalSettings(
                        text,
                        current.byMail(),
                        current.smsUrl(),
                        current.byCode(),
                        current.codes()))
            .reply();
    return CommandDispatcher.withCausalToken(stateResponse(metadata), reply);
  }

  private ApiResponse addTime(Exchange exchange) throws InterruptedException {
    long millis = exchange.body(QueueRequests.MoreTime.class).millis();
    return submitAndRespond(
        exchange,
        metadata ->
            new Request(
                new RoomCommand.AddTime(metadata.number(), millis),
                exchange.keys().requestKey(metadata.group(), null)));
  }

  private ApiResponse admitMore(Exchange exchange) throws InterruptedException {
    int people = exchange.body(QueueRequests.MorePeople.class).people();
    return submitAndRespond(
        exchange,
        metadata ->
            new Request(
                new RoomCommand.CallMore(metadata.number(), people),
                exchange.keys().requestKey(metadata.group(), null)));
  }

  private ApiResponse submitAndRespond(Exchange exchange, Function<EventMetadata, Request> request)
      throws InterruptedException {
    return dispatcher.retryWhileMoving(() -> {
      EventMetadata metadata = events.find(exchange);
      Reply reply = dispatcher.submit(metadata, request.apply(metadata));
      return CommandDispatcher.withCausalToken(stateResponse(metadata), reply);
    });
  }

  private ApiResponse admitGuest(Exchange exchange) throws InterruptedException {
    QueueRequests.Guest body = exchange.body(QueueRequests.Guest.class);
    String buyer = PublicKeyRestrictions.verifyBuyer(exchange.credential(), body.buyer(), null);
    return dispatcher.retryWhileMoving(() -> {
      EventMetadata metadata = events.find(exchange);
      CurrentState state = CurrentState.of(metadata);
      long insideMillis =
          Math.max(1, Math.min(state.settings().insideMillis(), state.maxHoldMillis()));
      HoldToken token =
          tokenLeaseConverter.issue(exchange.credential().tokens(), random, insideMillis, buyer);
      LetIn command =
          new LetIn(metadata.number(), tokenLeaseConverter.toLease(metadata.shard(), token));
      Reply reply = dispatcher.submit(metadata, Request.unkeyed(command));
      QueueEndpoints.LetIn response =
          QueueEndpoints.LetIn.of(
              exchange.credential(), metadata.key(), token, insideMillis, time.millis());
      return CommandDispatcher.withCausalToken(ApiResponse.json(201, response), reply);
    });
  }
}
