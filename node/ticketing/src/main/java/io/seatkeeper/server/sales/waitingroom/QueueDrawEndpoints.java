package io.seatkeeper.server.sales.waitingroom;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.sales.waitingroom.draw.DrandBeacon;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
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
        Route.get(PATH + "/draw", EVENT, OPEN).returning(200, Draw.class).handle(this::readDraw),
        Route.get(PATH + "/batches", EVENT, OPEN)
            .integerQuery(LIMIT, Route.AFTER)
            .returning(200, Batches.class)
            .handle(this::listBatches),
        Route.get(PATH + "/entries", EVENT, OPEN)
            .integerQuery(LIMIT, Route.AFTER)
            .returning(200, Entries.class)
            .handle(this::listAdmissions));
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
      DrandBeacon beacon = DrandBeacon.parse(draw.beacon());
      return beacon == null
          ? null
          : new Mixed(
              beacon, beacon.roundAfter(draw.closedWallMillis()), base64OrNull(draw.beaconValue()));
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
          Base64Url.of(draw.queueHash()),
          base64OrNull(draw.milestones()),
          draw.closedWallMillis(),
          Mixed.of(draw));
    }
  }

  private ApiResponse readDraw(Exchange exchange) {
    EventMetadata metadata = events.find(exchange);
    String key = Base64Url.of(keys.signingKey(metadata).publicKey().getEncoded());
    return cacheableResponse(WaitingRoomLookup.read(metadata, room -> describeDraw(room, key)));
  }

  private static Draw describeDraw(WaitingRoomView room, String key) {
    QueueDraw draw = room.draws().getFirst();
    return new Draw(
        Base64Url.of(room.settings().puzzle()),
        room.settings().chainSteps(),
        room.batchCount(),
        room.joinedCount(),
        draw.closed() ? Integer.valueOf(draw.batches()) : null,
        draw.closed() ? Long.valueOf(draw.people()) : null,
        base64OrNull(draw.queueHash()),
        base64OrNull(draw.milestones()),
        room.calledCount(),
        key,
        !room.latestDraw().closed(),
        DrandBeacon.parse(room.settings().beacon()),
        draw.closedWallMillis() == 0 ? null : Long.valueOf(draw.closedWallMillis()),
        Mixed.of(draw),
        room.draws().stream().skip(1).filter(QueueDraw::closed).map(LaterDraw::of).toList());
  }

  private static @Nullable String base64OrNull(Bytes bytes) {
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
  @ResponseSchema(schemaName = "LineBatches")
  record Batches(
      List<Batch> items,
      @ApiDoc(NEXT) @Nullable Long next,
      @ApiDoc("When this page was signed, in Unix time.") long atMillis,
      @ApiDoc("This page's signature, made with the draw's key.") String signature) {}

  private ApiResponse listBatches(Exchange exchange) {
    Window window = Window.fromQuery(exchange, MAX_BATCHES);
    EventMetadata metadata = events.find(exchange);
    Page<JoinBatch> page =
        WaitingRoomLookup.read(metadata, room -> window.slice(room.batchCount(), room::batch));
    Bytes puzzle = WaitingRoomLookup.read(metadata, room -> room.settings().puzzle());
    long now = time.millis();
    String signature =
        new JoinBatchReceipt(
                metadata.key(),
                puzzle,
                window.after(),
                now,
                JoinBatchReceipt.Kind.LISTED,
                page.items())
            .sign(keys.signingKey(metadata));
    return cacheableResponse(
        new Batches(page.items().stream().map(Batch::of).toList(), page.next(), now, signature));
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
              Base64Url.of(visitor.queueEntry()),
              visitor.proof().batch(),
              visitor.proof().leaf(),
              Base64Url.of(visitor.proof().path()),
              false);
    }
  }

  /** A page of visitors in order of admission. */
  @io.avaje.jsonb.Json
  @ResponseSchema(schemaName = "LineEntries")
  record Entries(List<Entry> items, @ApiDoc(NEXT) @Nullable Long next) {}

  private ApiResponse listAdmissions(Exchange exchange) {
    Window window = Window.fromQuery(exchange, MAX_ENTRIES);
    Page<AdmittedVisitor> page =
        WaitingRoomLookup.read(
            events.find(exchange), room -> window.slice(room.admissionCount(), room::admission));
    return cacheableResponse(
        new Entries(page.items().stream().map(Entry::of).toList(), page.next()));
  }

  /** A requested range of an append-only list. */
  private record Window(long after, long limit) {
    static Window fromQuery(Exchange exchange, long max) {
      return new Window(
          exchange.query(Route.AFTER, 0, Integer.MAX_VALUE, 0), exchange.query(LIMIT, 1, max, max));
    }

    <T> Page<T> slice(int size, IntFunction<T> item) {
      long until = Math.min(size, after + limit);
      List<T> items = new ArrayList<>();
      for (long number = after; number < until; number++) {
        items.add(item.apply((int) number));
      }
      return new Page<>(items, until < size ? Long.valueOf(until) : null);
    }
  }

  /** A page, with the next offset or null at the end. */
  private record Page<T>(List<T> items, @Nullable Long next) {}

  private static ApiResponse cacheableResponse(Record document) {
    return ApiResponse.json(200, document).publiclyCacheable(CacheHeaders.CROWDS);
  }
}
