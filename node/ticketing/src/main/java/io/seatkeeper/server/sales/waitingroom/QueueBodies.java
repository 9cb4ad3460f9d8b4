package io.seatkeeper.server.sales.waitingroom;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ApiEnum;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.sales.prices.TierAvailability;
import io.seatkeeper.server.sales.waitingroom.admission.QueueSpeedEstimator;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The public status of an event's queue, which is the same for every caller. */
public final class QueueBodies {
  private static final int MAX_RANGES = 20;

  private QueueBodies() {}

  /** A queue's public status. */
  @Json
  @ResponseSchema
  record Line(
      @ApiDoc(
              "soon: the queue is not open yet. open: people who join now enter a draw. drawn: the"
                  + " sale opens soon.")
          QueueState state,
      @ApiDoc("How many people have joined.") long people,
      @ApiDoc("Everyone with a queue position below this number may enter.") long called,
      @ApiDoc("Time until the queue opens.") @Nullable Long opensInMillis,
      @ApiDoc("Time until the draw closes.") @Nullable Long drawInMillis,
      @ApiDoc("Time until the sale opens.") @Nullable Long doorsInMillis,
      @ApiDoc(
              "The proof of work needed to join. Find as many numbers as answers specifies, such"
                  + " that for each, the SHA-256 of value, slip, its index (one byte) and the"
                  + " number (8 bytes) begins with the given number of zero bits.")
          @Nullable PuzzleToSolve puzzle,
      @ApiDoc("Present once the draw has closed. Later batches were not in it.")
          @Nullable Draw draw,
      @ApiDoc("The range of people admitted per minute.") QueueSpeedEstimator.@Nullable Range pace,
      @ApiDoc("Places available to everyone.") long free,
      String currency,
      @ApiDoc("Available places by category; empty if there are more than 20 categories.")
          List<Left> left,
      @ApiDoc("Places that are held or being paid for, and may become available again.") long held,
      @ApiDoc("The event's name.") String name,
      @ApiDoc("Additional draws for those who joined after the sale was postponed.")
          @Nullable List<Draw> laterDraws,
      @ApiDoc("The organiser's message to everyone waiting.") @Nullable String message,
      @ApiDoc("The organiser's cancellation message, if the event is cancelled; may be empty.")
          @Nullable String calledOff,
      @ApiDoc("Whether a presale is running or upcoming. Its code bypasses the queue.")
          boolean presale,
      @ApiDoc(
              value = "The registration methods; absent if anyone may join.",
              itemDescription = "mail, phone or code.")
          @Nullable List<String> registration) {}

  /**
   * The event's data from the catalogue.
   *
   * @param hiddenTypes the ticket types that need a promo code
   * @param cancellationNote the cancellation message; null if the event is not cancelled
   */
  record CatalogueData(
      List<String> hiddenTypes,
      QueueSupplementalSettings settings,
      @Nullable String cancellationNote) {}

  /** A proof of work. */
  @Json
  record PuzzleToSolve(String value, int bits, int answers) {}

  @Json
  record Draw(
      @ApiDoc("How many people were in the draw.") long people,
      @ApiDoc("People in later batches queue behind.") int batches,
      @ApiDoc("The SHA-256 of all entries in the draw, in hexadecimal.") String line,
      @ApiDoc("The seed, in hexadecimal; absent until it has been computed.") @Nullable String seed,
      @ApiDoc("People in earlier batches are ahead in the queue.") int firstBatch,
      @ApiDoc("How many people are ahead of everyone in this draw.") long before) {}

  /** Places of a category. */
  @Json
  record Left(
      String category,
      @ApiDoc("The lowest price, in minor units.") @Nullable Long price,
      long free,
      @ApiDoc("What one ticket at the lowest price costs with all fees, in minor units.")
          @Nullable Long priceWithFees) {}

  /**
   * Returns a queue's current status.
   *
   * @param pace estimates the admission rate from the number called so far; yields null if unknown
   */
  static Line describeQueue(
      EventView event,
      CatalogueData data,
      long nowMillis,
      LongFunction<QueueSpeedEstimator.@Nullable Range> pace) {
    WaitingRoomView room = event.room();
    if (room == null || !room.settings().on()) {
      return new Line(
          QueueState.OFF,
          0,
          0,
          null,
          null,
          null,
          null,
          null,
          null,
          event.freeToPublic(),
          "",
          List.of(),
          event.counts().held(),
          event.name(),
          null,
          null,
          data.cancellationNote(),
          false,
          null);
    }
    long opensAt = event.sale().opensAtWallMillis();
    long freeCount = event.freeToPublic();
    WaitingRoomSettings settings = room.settings();
    List<Draw> draws =
        room.draws().stream()
            .filter(QueueDraw::closed)
            .map(draw -> describeDraw(draw, room))
            .toList();
    QueueSupplementalSettings notes = data.settings();
    return new Line(
        data.cancellationNote() == null
            ? queueState(event, room, nowMillis, freeCount)
            : QueueState.OVER,
        room.joinedCount(),
        room.calledCount(),
        millisUntil(opensAt, settings.opensBeforeMillis(), nowMillis),
        room.latestDraw().closed()
            ? null
            : millisUntil(opensAt, settings.drawBeforeMillis(), nowMillis),
        millisUntil(opensAt, 0, nowMillis),
        settings.puzzleBits() == 0 ? null : describePuzzle(settings),
        draws.isEmpty() ? null : draws.getFirst(),
        pace.apply(room.calledCount()),
        freeCount,
        event.prices().currency(),
        availableByCategory(
            event, TierAvailability.of(event, nowMillis).advertisedPrices(data.hiddenTypes())),
        event.counts().held(),
        event.name(),
        draws.size() < 2 ? null : draws.subList(1, draws.size()),
        notes.message().isEmpty() ? null : notes.message(),
        data.cancellationNote(),
        event.sale().schedule().presales().stream()
            .anyMatch(window -> window.untilWallMillis() > nowMillis),
        notes.registrationMethods().isEmpty() ? null : notes.registrationMethods());
  }

  private static QueueState queueState(
      EventView event, WaitingRoomView room, long nowMillis, long freeCount) {
    SaleState sale = event.sale().state();
    if (sale == SaleState.CLOSED) {
      return QueueState.OVER;
    }
    if (sale == SaleState.DRAFT) {
      return QueueState.SOON;
    }
    if (sale == SaleState.PAUSED || event.sale().stopped()) {
      return QueueState.PAUSED;
    }
    if (millisUntil(
            event.sale().opensAtWallMillis(), room.settings().opensBeforeMillis(), nowMillis)
        != null) {
      return QueueState.SOON;
    }
    if (!room.latestDraw().closed()) {
      return QueueState.OPEN;
    }
    if (!room.isDrawn()) {
      return QueueState.DRAWING;
    }
    if (sale == SaleState.SCHEDULED) {
      return QueueState.DRAWN;
    }
    return freeCount == 0
        ? QueueState.SOLD_OUT
        : room.policy().paused() ? QueueState.PAUSED : QueueState.MOVING;
  }

  private static @Nullable Long millisUntil(long opensAt, long beforeMillis, long nowMillis) {
    return opensAt == Long.MAX_VALUE || opensAt - beforeMillis <= nowMillis
        ? null
        : Long.valueOf(opensAt - beforeMillis - nowMillis);
  }

  private static PuzzleToSolve describePuzzle(WaitingRoomSettings settings) {
    return new PuzzleToSolve(
        Base64Url.of(settings.puzzle()), settings.puzzleBits(), ProofOfWork.ANSWERS);
  }

  private static Draw describeDraw(QueueDraw draw, WaitingRoomView room) {
    byte[] milestones = draw.milestones().toArray();
    return new Draw(
        draw.people(),
        draw.batches(),
        draw.queueHash().toString(),
        milestones.length == 0 ? null : HexFormat.of().formatHex(DrawSeedChain.seed(milestones)),
        draw.firstBatch(),
        draw.firstBatch() < room.batchCount()
            ? room.joinedBefore(draw.firstBatch())
            : room.joinedCount());
  }

  /** Counts the generally available places by category. Scans every object. */
  private static List<Left> availableByCategory(EventView event, Prices prices) {
    List<Category> categories = event.venue().categories();
    if (categories.size() > MAX_RANGES) {
      return List.of();
    }
    long[] freeCounts = new long[categories.size()];
    for (int object = 0; object < event.venue().objectCount(); object++) {
      freeCounts[event.venue().object(object).category()] += event.freeToPublic(object);
    }
    List<Left> left = new ArrayList<>();
    for (int category = 0; category < freeCounts.length; category++) {
      Category definition = categories.get(category);
      Long price = lowestPrice(prices, definition.key());
      left.add(
          new Left(
              definition.label(),
              price,
              freeCounts[category],
              price == null ? null : prices.withFees(price)));
    }
    return left;
  }

  private static @Nullable Long lowestPrice(Prices prices, String category) {
    return prices.prices().stream()
        .filter(price -> price.category().equals(category))
        .map(Price::amount)
        .min(Long::compare)
        .orElse(null);
  }

  @ApiEnum
  enum QueueState {
    OFF,
    SOON,
    OPEN,
    DRAWING,
    DRAWN,
    MOVING,
    PAUSED,
    SOLD_OUT,
    OVER
  }
}
