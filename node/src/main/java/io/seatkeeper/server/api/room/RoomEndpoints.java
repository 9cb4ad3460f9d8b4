package io.seatkeeper.server.api.room;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.DoorRule;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.RoomPlan;
import io.seatkeeper.core.room.DrawHashes;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.RoomView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Leases;
import io.seatkeeper.server.api.ask.PublicKeys;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.json.Says;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.room.Beacon;
import io.seatkeeper.server.room.RoomFigures;
import io.seatkeeper.server.room.SeedWork;
import io.seatkeeper.server.text.TypedText;
import io.seatkeeper.server.webhook.Destinations;
import io.vertx.core.http.HttpMethod;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Waiting rooms in the organiser's hands. */
public final class RoomEndpoints {
  private static final String PATH = "/v1/events/{event}/waiting-room";
  private static final JsonBody<LineRequests.WaitingRoom> ROOM =
      JsonBody.of(LineRequests.WaitingRoom.class);
  private static final JsonBody<LineRequests.Door> DOOR = JsonBody.of(LineRequests.Door.class);
  private static final JsonBody<LineRequests.Guest> GUEST = JsonBody.of(LineRequests.Guest.class);

  private static final JsonBody<LineRequests.LineMessage> MESSAGE =
      JsonBody.of(LineRequests.LineMessage.class);
  private static final JsonBody<LineRequests.MoreTime> TIME =
      JsonBody.of(LineRequests.MoreTime.class);
  private static final JsonBody<LineRequests.MorePeople> PEOPLE =
      JsonBody.of(LineRequests.MorePeople.class);
  private static final long OPENS_BEFORE_MILLIS = 3_600_000;
  private static final long DRAW_BEFORE_MILLIS = 120_000;
  private static final long INSIDE_MILLIS = 600_000;

  /** With eight answers a phone needs a part of a second. */
  private static final int PUZZLE_BITS = 13;

  private final TimeSource time;
  private final EventDirectory events;
  private final Sender sender;
  private final Leases leases;
  private final LineBook book;
  private final Destinations destinations;
  private final SecureRandom random = new SecureRandom();

  RoomEndpoints(
      EventDirectory events,
      Sender sender,
      Leases leases,
      LineBook book,
      Destinations destinations,
      TimeSource time) {
    this.time = time;
    this.book = book;
    this.destinations = destinations;
    this.events = events;
    this.sender = sender;
    this.leases = leases;
  }

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, Access.SECRET, Endpoint.blocking(this::read)).allowing(READER, BOX_OFFICE),
        Route.put(PATH, Access.SECRET, Endpoint.blocking(this::set)),
        Route.put(PATH + "/door", Access.SECRET, Endpoint.blocking(this::setDoor)),
        Route.put(PATH + "/message", Access.SECRET, Endpoint.blocking(this::say)),
        Route.change(
            HttpMethod.POST, PATH + "/extensions", Access.SECRET, Endpoint.blocking(this::addTime)),
        Route.change(
            HttpMethod.POST, PATH + "/calls", Access.SECRET, Endpoint.blocking(this::callMore)),
        Route.ask(PATH + "/guests", Access.SECRET, Endpoint.blocking(this::letIn))
            .replaying(Route.Replay.CACHED)
            .allowing(BOX_OFFICE));
  }

  /**
   * A waiting room as its organiser sees it.
   *
   * @param figures null when nobody ever joined it
   */
  @io.avaje.jsonb.Json
  @Answered(as = "WaitingRoomState")
  record Room(
      boolean on,
      long opensBeforeMillis,
      long drawBeforeMillis,
      long insideMillis,
      int puzzleBits,
      boolean paused,
      @Says("Left out: as many as the sale serves.") @Nullable Integer perMinute,
      boolean drawn,
      @Nullable RoomFigures figures,
      @Says("Whether people who join get into a draw that is still to close.") boolean drawOpen,
      @Says("How long one core of this node works for a seed.") long seedMillis,
      @Nullable Beacon beacon,
      @Says("What all who wait are told; empty for nothing.") String message,
      RegistrationEndpoints.Ways registration) {
    static Room of(RoomView room, RoomFigures figures, LineNotes notes, long stepsAMilli) {
      RoomPlan plan = room.plan();
      int perMinute = room.rule().perMinute();
      return new Room(
          plan.on(),
          plan.opensBeforeMillis(),
          plan.drawBeforeMillis(),
          plan.insideMillis(),
          plan.puzzleBits(),
          room.rule().paused(),
          perMinute == 0 ? null : Integer.valueOf(perMinute),
          room.isDrawn(),
          figures,
          !room.draw().closed(),
          plan.chainSteps() / stepsAMilli,
          Beacon.named(plan.beacon()),
          notes.message(),
          RegistrationEndpoints.Ways.of(notes, null));
    }

    static Room none(LineNotes notes) {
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
          RegistrationEndpoints.Ways.of(notes, null));
    }
  }

  private Answer read(Exchange exchange) {
    KnownEvent event = events.find(exchange);
    return shown(event);
  }

  private Answer shown(KnownEvent event) {
    LineNotes notes = book.of(event);
    long stepsAMilli = SeedWork.stepsFor(1);
    Room room =
        event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  RoomView found = seen == null ? null : seen.room();
                  return seen == null
                      ? null
                      : found == null
                          ? Room.none(notes)
                          : Room.of(found, RoomFigures.of(view, seen, found), notes, stepsAMilli);
                });
    if (room == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    return Answer.json(200, Json.type(Room.class), room);
  }

  private Answer set(Exchange exchange) throws InterruptedException {
    LineRequests.WaitingRoom body = exchange.body(ROOM);
    String beacon = body.beacon() == null ? "" : beacon(body.beacon()).name();
    return change(
        exchange,
        event ->
            Request.unkeyed(new SetRoom(event.number(), plan(body, beacon, Standing.of(event)))));
  }

  private Beacon beacon(LineRequests.BeaconWish wish) {
    Beacon usual = Beacon.QUICKNET;
    Beacon beacon =
        new Beacon(
            wish.url() == null
                ? usual.url()
                : RegistrationEndpoints.reachable(
                        wish.url(), usual.url(), destinations, "/beacon/url")
                    .replaceFirst("/+$", ""),
            Objects.requireNonNullElse(wish.publicKey(), usual.publicKey())
                .toLowerCase(Locale.ROOT),
            or(wish.genesisSeconds(), usual.genesisSeconds()),
            Objects.requireNonNullElse(wish.periodSeconds(), usual.periodSeconds()));
    if (!beacon.hasKey()) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "This is no key of such a network. Take public_key from its /info.")
          .at("/beacon/publicKey")
          .thrown();
    }
    return beacon;
  }

  /**
   * What of a waiting room the next command needs.
   *
   * @param isEmpty whether nobody has joined it
   * @param maxHoldMillis how long anybody may hold places of the event
   */
  private record Standing(RoomPlan plan, boolean isEmpty, long maxHoldMillis) {
    static final Standing NONE = new Standing(RoomPlan.NONE, true, 1);

    static Standing of(KnownEvent event) {
      return event
          .shard()
          .read(
              view -> {
                EventView seen = view.event(event.number());
                RoomView room = seen == null ? null : seen.room();
                return seen == null || room == null
                    ? NONE
                    : new Standing(
                        room.plan(), room.people() == 0, seen.settings().maxHoldMillis());
              });
    }
  }

  /** The puzzle stays, and while people are in line so does the way to the seed. */
  private RoomPlan plan(LineRequests.WaitingRoom body, String beacon, Standing before) {
    long draw = or(body.drawBeforeMillis(), DRAW_BEFORE_MILLIS);
    boolean isNew = before.plan().puzzle().length() == 0;
    boolean hasMoved = before.isEmpty() && draw != before.plan().drawBeforeMillis();
    byte[] puzzle = new byte[DrawHashes.SECRET_BYTES];
    random.nextBytes(puzzle);
    return new RoomPlan(
        body.on(),
        Math.max(draw, or(body.opensBeforeMillis(), OPENS_BEFORE_MILLIS)),
        draw,
        or(body.insideMillis(), INSIDE_MILLIS),
        isNew ? Bytes.copyOf(puzzle) : before.plan().puzzle(),
        body.puzzleBits() == null ? PUZZLE_BITS : body.puzzleBits(),
        isNew || hasMoved ? SeedWork.stepsFor(draw / 2) : before.plan().chainSteps(),
        beacon);
  }

  private static long or(@Nullable Long value, long otherwise) {
    return value == null ? otherwise : value;
  }

  private Answer setDoor(Exchange exchange) throws InterruptedException {
    LineRequests.Door body = exchange.body(DOOR);
    int perMinute = body.perMinute() == null ? 0 : body.perMinute();
    return change(
        exchange,
        event ->
            Request.unkeyed(new SetDoor(event.number(), new DoorRule(body.paused(), perMinute))));
  }

  private Answer say(Exchange exchange) throws InterruptedException {
    String text = TypedText.clean(exchange.body(MESSAGE).text());
    KnownEvent event = events.find(exchange);
    Reply reply =
        book.change(
                event,
                was -> new LineNotes(text, was.byMail(), was.smsUrl(), was.byCode(), was.codes()))
            .reply();
    return Sender.stamped(shown(event), reply);
  }

  private Answer addTime(Exchange exchange) throws InterruptedException {
    long millis = exchange.body(TIME).millis();
    return change(
        exchange,
        event ->
            new Request(
                new RoomCommand.AddTime(event.number(), millis),
                exchange.requestKey(event.group(), null)));
  }

  private Answer callMore(Exchange exchange) throws InterruptedException {
    int people = exchange.body(PEOPLE).people();
    return change(
        exchange,
        event ->
            new Request(
                new RoomCommand.CallMore(event.number(), people),
                exchange.requestKey(event.group(), null)));
  }

  private Answer change(Exchange exchange, Function<KnownEvent, Request> request)
      throws InterruptedException {
    return sender.whileMoving(
        () -> {
          KnownEvent event = events.find(exchange);
          Reply reply = sender.sendAndWait(event.shard(), event, request.apply(event));
          return Sender.stamped(shown(event), reply);
        });
  }

  private Answer letIn(Exchange exchange) throws InterruptedException {
    LineRequests.Guest body = exchange.body(GUEST);
    String buyer = PublicKeys.buyer(exchange.credential(), body.buyer(), null);
    return sender.whileMoving(
        () -> {
          KnownEvent event = events.find(exchange);
          Standing standing = Standing.of(event);
          long inside =
              Math.max(1, Math.min(standing.plan().insideMillis(), standing.maxHoldMillis()));
          HoldToken token =
              exchange.credential().tokens().make(random, leases.nowMillis(), inside, buyer);
          LetIn command = new LetIn(event.number(), leases.in(event.shard(), token));
          Reply reply = sender.sendAndWait(event.shard(), event, Request.unkeyed(command));
          LineEndpoints.LetIn answer =
              LineEndpoints.LetIn.of(
                  exchange.credential(), event.key(), token, inside, time.millis());
          return Sender.stamped(
              Answer.json(201, Json.type(LineEndpoints.LetIn.class), answer), reply);
        });
  }
}
