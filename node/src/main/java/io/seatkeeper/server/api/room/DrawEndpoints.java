package io.seatkeeper.server.api.room;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.RoomDraw;
import io.seatkeeper.core.state.RoomEntry;
import io.seatkeeper.core.state.RoomView;
import io.seatkeeper.core.state.SlipBatch;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Caching;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.ByteText;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.Says;
import io.seatkeeper.server.room.BatchReceipt;
import io.seatkeeper.server.room.Beacon;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** All that anybody needs to do a draw again, and to see who was let in. */
public final class DrawEndpoints {
  private static final String PATH = "/v1/events/{event}/line";
  private static final long MOST_BATCHES = 10_000;
  private static final long MOST_ENTRIES = 1000;
  private static final String LIMIT = "limit";
  static final String NEXT = "Send it as after for more; left out at the end.";
  static final String MILESTONES = "64 hashes on the way to the seed, which is the last.";
  static final String CLOSED = "When the draw closed, since 1970.";

  private final TimeSource time;
  private final EventDirectory events;
  private final LineKeys keys;

  DrawEndpoints(EventDirectory events, LineKeys keys, TimeSource time) {
    this.time = time;
    this.keys = keys;
    this.events = events;
  }

  public List<Route> routes() {
    return List.of(
        Route.get(PATH + "/draw", Access.OPEN, Endpoint.blocking(this::draw)),
        Route.get(PATH + "/batches", Access.OPEN, Endpoint.blocking(this::batches))
            .taking(LIMIT, Route.AFTER),
        Route.get(PATH + "/entries", Access.OPEN, Endpoint.blocking(this::entries))
            .taking(LIMIT, Route.AFTER));
  }

  /** The first draw of a line, and what all its draws share. */
  @io.avaje.jsonb.Json
  @Answered
  record Draw(
      @Says("With which the line's hash begins, in base64url.") String puzzle,
      @Says("Steps from the line's hash to the seed.") long chainSteps,
      @Says("How many batches joined.") int batches,
      @Says("How many people joined.") long people,
      @Says("How many of the batches were in the draw; later ones stand behind.")
          @Nullable Integer drawnBatches,
      @Says("How many people were in the draw.") @Nullable Long drawnPeople,
      @Says("The line's hash when the draw closed; left out until then.") @Nullable String line,
      @Says(MILESTONES) @Nullable String milestones,
      @Says("Everybody in a place below it may come in.") long called,
      @Says("Checks receipts: ECDSA on P-256, as SubjectPublicKeyInfo in base64url.") String key,
      @Says("Whether people who join get into a draw that is still to close.") boolean open,
      @Says("The one that is named for that draw.") @Nullable Beacon beacon,
      @Says(CLOSED) @Nullable Long closedAtMillis,
      @Nullable Mixed mixed,
      @Says("Further draws, for those who joined after the sale was postponed.")
          List<LaterDraw> later) {}

  /** What a beacon has added to a draw. */
  @io.avaje.jsonb.Json
  record Mixed(
      @Says("The one that was named when the draw closed.") Beacon beacon,
      @Says("Its first round that is 10 s after the close, or later.") long round,
      @Says("That round's signature, in base64url. A seed without it: the beacon was given up.")
          @Nullable String value) {

    static @Nullable Mixed of(RoomDraw draw) {
      Beacon beacon = Beacon.named(draw.beacon());
      return beacon == null
          ? null
          : new Mixed(beacon, beacon.roundAfter(draw.closedWallMillis()), text(draw.beaconValue()));
    }
  }

  /** A further draw, which is closed. */
  @io.avaje.jsonb.Json
  record LaterDraw(
      @Says("People of earlier batches stand before.") int firstBatch,
      @Says("How many batches had joined when it closed.") int drawnBatches,
      @Says("How many people were in it.") long drawnPeople,
      @Says("The hash of all batches until then.") String line,
      @Says(MILESTONES) @Nullable String milestones,
      @Says(CLOSED) long closedAtMillis,
      @Nullable Mixed mixed) {

    static LaterDraw of(RoomDraw draw) {
      return new LaterDraw(
          draw.firstBatch(),
          draw.batches(),
          draw.people(),
          ByteText.of(draw.line()),
          text(draw.milestones()),
          draw.closedWallMillis(),
          Mixed.of(draw));
    }
  }

  private Answer draw(Exchange exchange) {
    KnownEvent event = events.find(exchange);
    String key = ByteText.of(keys.signing(event).publicKey().getEncoded());
    return answer(Draw.class, Rooms.read(event, room -> drawOf(room, key)));
  }

  private static Draw drawOf(RoomView room, String key) {
    RoomDraw draw = room.draws().getFirst();
    return new Draw(
        ByteText.of(room.plan().puzzle()),
        room.plan().chainSteps(),
        room.batches(),
        room.people(),
        draw.closed() ? Integer.valueOf(draw.batches()) : null,
        draw.closed() ? Long.valueOf(draw.people()) : null,
        text(draw.line()),
        text(draw.milestones()),
        room.called(),
        key,
        !room.draw().closed(),
        Beacon.named(room.plan().beacon()),
        draw.closedWallMillis() == 0 ? null : Long.valueOf(draw.closedWallMillis()),
        Mixed.of(draw),
        room.draws().stream().skip(1).filter(RoomDraw::closed).map(LaterDraw::of).toList());
  }

  private static @Nullable String text(Bytes bytes) {
    return bytes.length() == 0 ? null : ByteText.of(bytes);
  }

  /** People who joined together: the root of their slips' tree. */
  @io.avaje.jsonb.Json
  record Batch(String root, int people) {
    static Batch of(SlipBatch batch) {
      return new Batch(ByteText.of(batch.root()), batch.people());
    }
  }

  /** Batches in the order in which they joined. */
  @io.avaje.jsonb.Json
  @Answered(as = "LineBatches")
  record Batches(
      List<Batch> items,
      @Says(NEXT) @Nullable Long next,
      @Says("When this page was signed, since 1970.") long atMillis,
      @Says("The receipt for this page, by the key of the draw.") String signature) {}

  private Answer batches(Exchange exchange) {
    Window window = Window.asked(exchange, MOST_BATCHES);
    KnownEvent event = events.find(exchange);
    Part<SlipBatch> seen = Rooms.read(event, room -> window.of(room.batches(), room::batch));
    Bytes puzzle = Rooms.read(event, room -> room.plan().puzzle());
    long now = time.millis();
    String signature =
        new BatchReceipt(
                event.key(), puzzle, window.after(), now, BatchReceipt.Kind.LISTED, seen.items())
            .signedWith(keys.signing(event));
    return answer(
        Batches.class,
        new Batches(seen.items().stream().map(Batch::of).toList(), seen.next(), now, signature));
  }

  /** Somebody who was let in; a guest has nothing but the number. */
  @io.avaje.jsonb.Json
  record Entry(
      @Nullable String slip,
      @Nullable Integer batch,
      @Nullable Integer leaf,
      @Nullable String path,
      boolean guest) {
    static Entry of(RoomEntry entry) {
      return entry.isGuest()
          ? new Entry(null, null, null, null, true)
          : new Entry(
              ByteText.of(entry.slip()),
              entry.proof().batch(),
              entry.proof().leaf(),
              ByteText.of(entry.proof().path()),
              false);
    }
  }

  /** Who was let in, in that order; {@code next} as for batches. */
  @io.avaje.jsonb.Json
  @Answered(as = "LineEntries")
  record Entries(List<Entry> items, @Says(NEXT) @Nullable Long next) {}

  private Answer entries(Exchange exchange) {
    Window window = Window.asked(exchange, MOST_ENTRIES);
    Part<RoomEntry> seen =
        Rooms.read(events.find(exchange), room -> window.of(room.entries(), room::entry));
    return answer(
        Entries.class, new Entries(seen.items().stream().map(Entry::of).toList(), seen.next()));
  }

  /** What somebody asked for of a list that only grows. */
  private record Window(long after, long limit) {
    static Window asked(Exchange exchange, long most) {
      return new Window(
          exchange.query(Route.AFTER, 0, Integer.MAX_VALUE, 0),
          exchange.query(LIMIT, 1, most, most));
    }

    <T> Part<T> of(int size, IntFunction<T> item) {
      long until = Math.min(size, after + limit);
      List<T> items = new ArrayList<>();
      for (long number = after; number < until; number++) {
        items.add(item.apply((int) number));
      }
      return new Part<>(items, until < size ? Long.valueOf(until) : null);
    }
  }

  /** Some of a list, and where it goes on; null where it ends. */
  private record Part<T>(List<T> items, @Nullable Long next) {}

  private static <T> Answer answer(Class<T> type, T document) {
    return Answer.json(200, Json.type(type), document).forEverybody(Caching.CROWDS);
  }
}
