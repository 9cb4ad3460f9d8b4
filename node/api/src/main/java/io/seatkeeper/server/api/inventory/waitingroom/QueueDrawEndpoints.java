package io.seatkeeper.server.api.inventory.waitingroom;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.ticketing.waitingroom.DrandBeacon;
import io.seatkeeper.server.ticketing.waitingroom.JoinBatchReceipt;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Endpoints that publish everything needed to reproduce a draw and verify who was admitted. */
public final class QueueDrawEndpoints {
  private static final String PATH = "/v1/events/{event}/line";
  private static final long MAX_BATCHES = 10_000;
  private static final long MAX_ENTRIES = 1000;
  private static final String LIMIT = "limit";
  static final String NEXT = "Pass it as after to get the next page; absent on the last page.";
  static final String MILESTONES = "64 intermediate hashes of the chain. The last is the seed.";
  static final String CLOSED = "When the draw closed, in Unix time.";

  private final TimeSource time;
  private final EventDirectory events;
  private final QueueSigningKeys keys;

  QueueDrawEndpoints(EventDirectory events, QueueSigningKeys keys, TimeSource time) {
    this.events = events;
    this.keys = keys;
    this.time = time;
  }

  public List<Route> routes() {
    return List.of(
        Route.get(PATH + "/draw", EVENT, OPEN).returning(200, Draw.class).handle(this::draw),
        Route.get(PATH + "/batches", EVENT, OPEN)
            .integerQuery(LIMIT, Route.AFTER)
            .returning(200, Batches.class)
            .handle(this::batches),
        Route.get(PATH + "/entries", EVENT, OPEN)
            .integerQuery(LIMIT, Route.AFTER)
            .returning(200, Entries.class)
            .handle(this::entries));
  }

  /** A queue's first draw, and the parameters of all its draws. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  record Draw(
      @ApiDoc("The initial value of the queue's hash, in base64url.") String puzzle,
      @ApiDoc("The number of steps from the queue's hash to the seed.") long chainSteps,
      @ApiDoc("How many batches joined.") int batches,
      @ApiDoc("How many people joined.") long people,
      @ApiDoc("How many batches were in the draw. Later ones queue behind them.")
          @Nullable Integer drawnBatches,
      @ApiDoc("How many people were in the draw.") @Nullable Long drawnPeople,
      @ApiDoc("The queue's hash when the draw closed; absent until then.") @Nullable String line,
      @ApiDoc(MILESTONES) @Nullable String milestones,
      @ApiDoc("Everyone with a queue position below this number may enter.") long called,
      @ApiDoc(
              "The key that verifies receipts: ECDSA on P-256, as SubjectPublicKeyInfo in"
                  + " base64url.")
          String key,
      @ApiDoc("Whether people who join now enter a draw that has not closed yet.") boolean open,
      @ApiDoc("The beacon configured for that draw.") @Nullable DrandBeacon beacon,
      @ApiDoc(CLOSED) @Nullable Long closedAtMillis,
      @Nullable Mixed mixed,
      @ApiDoc("Additional draws for those who joined after the sale was postponed.")
          List<LaterDraw> later) {}

  /** A beacon's contribution to a draw. */
  @io.avaje.jsonb.Json
  record Mixed(
      @ApiDoc("The beacon that was configured when the draw closed.") DrandBeacon beacon,
      @ApiDoc("Its first round at least 10 s after the draw closed.") long round,
      @ApiDoc(
              "That round's signature, in base64url. If there is a seed without it, the beacon was"
                  + " skipped.")
          @Nullable String value) {

    static @Nullable Mixed of(QueueDraw draw) {
      DrandBeacon beacon = DrandBeacon.named(draw.beacon());
      return beacon == null
          ? null
          : new Mixed(beacon, beacon.roundAfter(draw.closedWallMillis()), text(draw.beaconValue()));
    }
  }

  /** A further draw, which is closed. */
  @io.avaje.jsonb.Json
  record LaterDraw(
      @ApiDoc("People in earlier batches are ahead in the queue.") int firstBatch,
      @ApiDoc("How many batches had joined when the draw closed.") int drawnBatches,
      @ApiDoc("How many people were in the draw.") long drawnPeople,
      @ApiDoc("The hash of all batches until then.") String line,
      @ApiDoc(MILESTONES) @Nullable String milestones,
      @ApiDoc(CLOSED) long closedAtMillis,
      @Nullable Mixed mixed) {

    static LaterDraw of(QueueDraw draw) {
      return new LaterDraw(
          draw.firstBatch(),
          draw.batches(),
          draw.people(),
          Base64Url.of(draw.line()),
          text(draw.milestones()),
          draw.closedWallMillis(),
          Mixed.of(draw));
    }
  }

  private ApiResponse draw(Exchange exchange) {
    EventMetadata metadata = events.find(exchange);
    String key = Base64Url.of(keys.signing(metadata).publicKey().getEncoded());
    return answer(WaitingRoomLookup.read(metadata, room -> drawOf(room, key)));
  }

  private static Draw drawOf(WaitingRoomView room, String key) {
    QueueDraw draw = room.draws().getFirst();
    return new Draw(
        Base64Url.of(room.plan().puzzle()),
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
        DrandBeacon.named(room.plan().beacon()),
        draw.closedWallMillis() == 0 ? null : Long.valueOf(draw.closedWallMillis()),
        Mixed.of(draw),
        room.draws().stream().skip(1).filter(QueueDraw::closed).map(LaterDraw::of).toList());
  }

  private static @Nullable String text(Bytes bytes) {
    return bytes.length() == 0 ? null : Base64Url.of(bytes);
  }

  /** Visitors who joined together, with the Merkle root of their queue entries. */
  @io.avaje.jsonb.Json
  record Batch(String root, int people) {
    static Batch of(JoinBatch batch) {
      return new Batch(Base64Url.of(batch.root()), batch.people());
    }
  }

  /** Batches in the order in which they joined. */
  @io.avaje.jsonb.Json
  @ResponseSchema(as = "LineBatches")
  record Batches(
      List<Batch> items,
      @ApiDoc(NEXT) @Nullable Long next,
      @ApiDoc("When this page was signed, in Unix time.") long atMillis,
      @ApiDoc("This page's signature, made with the draw's key.") String signature) {}

  private ApiResponse batches(Exchange exchange) {
    Window window = Window.asked(exchange, MAX_BATCHES);
    EventMetadata metadata = events.find(exchange);
    Part<JoinBatch> seen =
        WaitingRoomLookup.read(metadata, room -> window.of(room.batches(), room::batch));
    Bytes puzzle = WaitingRoomLookup.read(metadata, room -> room.plan().puzzle());
    long now = time.millis();
    String signature =
        new JoinBatchReceipt(
                metadata.key(),
                puzzle,
                window.after(),
                now,
                JoinBatchReceipt.Kind.LISTED,
                seen.items())
            .signedWith(keys.signing(metadata));
    return answer(
        new Batches(seen.items().stream().map(Batch::of).toList(), seen.next(), now, signature));
  }

  /** An admitted visitor. A guest has no queue entry or proof. */
  @io.avaje.jsonb.Json
  record Entry(
      @Nullable String slip,
      @Nullable Integer batch,
      @Nullable Integer leaf,
      @Nullable String path,
      boolean guest) {
    static Entry of(AdmittedVisitor visitor) {
      return visitor.isGuest()
          ? new Entry(null, null, null, null, true)
          : new Entry(
              Base64Url.of(visitor.slip()),
              visitor.proof().batch(),
              visitor.proof().leaf(),
              Base64Url.of(visitor.proof().path()),
              false);
    }
  }

  /** A page of visitors in order of admission. */
  @io.avaje.jsonb.Json
  @ResponseSchema(as = "LineEntries")
  record Entries(List<Entry> items, @ApiDoc(NEXT) @Nullable Long next) {}

  private ApiResponse entries(Exchange exchange) {
    Window window = Window.asked(exchange, MAX_ENTRIES);
    Part<AdmittedVisitor> seen =
        WaitingRoomLookup.read(
            events.find(exchange), room -> window.of(room.entries(), room::entry));
    return answer(new Entries(seen.items().stream().map(Entry::of).toList(), seen.next()));
  }

  /** A requested range of an append-only list. */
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

  /** A page, with the next offset or null at the end. */
  private record Part<T>(List<T> items, @Nullable Long next) {}

  private static ApiResponse answer(Record document) {
    return ApiResponse.json(200, document).forEverybody(CacheHeaders.CROWDS);
  }
}
