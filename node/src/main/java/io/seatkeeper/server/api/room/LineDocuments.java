package io.seatkeeper.server.api.room;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.RoomPlan;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.room.SeedChain;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.RoomDraw;
import io.seatkeeper.core.state.RoomView;
import io.seatkeeper.server.api.terms.CodeBook;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.ByteText;
import io.seatkeeper.server.json.Says;
import io.seatkeeper.server.room.LinePace;
import io.seatkeeper.server.room.Puzzle;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** What everybody may know of the line for an event: the same for all who ask. */
public final class LineDocuments {
  private static final int MOST_RANGES = 20;

  private LineDocuments() {}

  /** The line. */
  @Json
  @Answered
  record Line(
      @Says(
              "soon: nobody can join yet. open: people who join now are in a draw. drawn: the sale"
                  + " opens soon.")
          @Bounds(
              words = {
                "off",
                "soon",
                "open",
                "drawing",
                "drawn",
                "moving",
                "paused",
                "sold-out",
                "over"
              })
          String state,
      @Says("How many have joined.") long people,
      @Says("Everybody in a place below it may come in.") long called,
      @Says("Until people can join.") @Nullable Long opensInMillis,
      @Says("Until the draw closes.") @Nullable Long drawInMillis,
      @Says("Until the sale opens.") @Nullable Long doorsInMillis,
      @Says(
              "What joining takes: as many numbers as answers says, each of which makes SHA-256 of"
                  + " value, slip, its index (a byte) and itself (8 bytes) begin with so many zero"
                  + " bits.")
          @Nullable PuzzleToSolve puzzle,
      @Says("From the close of the draw on. Of later batches nobody was in it.")
          @Nullable Draw draw,
      @Says("Places called in a minute, from and to.") LinePace.@Nullable Range pace,
      @Says("Places that anybody may take.") long free,
      String currency,
      @Says("The same by category; empty when there are more than 20.") List<Left> left,
      @Says("Places that others hold or pay for: they may come back.") long held,
      @Says("The event's.") String name,
      @Says("Further draws, for those who joined after the sale was postponed.")
          @Nullable List<Draw> laterDraws,
      @Says("What the organiser says to all who wait.") @Nullable String message,
      @Says("What the organiser said when the show was called off; it may be empty.")
          @Nullable String calledOff,
      @Says("Whether a presale runs or is to come: its code leads past the line.") boolean presale,
      @Says(
              value = "How people register; left out where anybody may join.",
              each = "mail, phone or code.")
          @Nullable List<String> registration) {}

  /**
   * What is kept of an event beside its sale.
   *
   * @param hidden the ticket types that not everybody may see
   * @param calledOff null while the show takes place
   */
  record Beside(List<String> hidden, LineNotes notes, @Nullable String calledOff) {}

  /** A proof of work. */
  @Json
  record PuzzleToSolve(String value, int bits, int answers) {}

  /** A draw. */
  @Json
  record Draw(
      @Says("How many were in it.") long people,
      @Says("People of later batches stand behind.") int batches,
      @Says("SHA-256 of all who were in it, hexadecimal.") String line,
      @Says("Hexadecimal; left out until it is worked out.") @Nullable String seed,
      @Says("People of earlier batches stand before.") int firstBatch,
      @Says("How many stand before all who were in it.") long before) {}

  /** Places of a category. */
  @Json
  record Left(
      String category, @Says("The lowest, in minor units.") @Nullable Long price, long free) {}

  /**
   * The line of an event as it stands.
   *
   * @param pace says how fast it moves, now that so many are called; null while that is not known
   */
  static Line of(
      EventView event, Beside beside, long nowMillis, LongFunction<LinePace.@Nullable Range> pace) {
    RoomView room = event.room();
    if (room == null || !room.plan().on()) {
      return new Line(
          "off",
          0,
          0,
          null,
          null,
          null,
          null,
          null,
          null,
          event.freeToAll(),
          "",
          List.of(),
          event.counts().held(),
          event.name(),
          null,
          null,
          beside.calledOff(),
          false,
          null);
    }
    long doorsAt = event.sale().opensAtWallMillis();
    long free = event.freeToAll();
    RoomPlan plan = room.plan();
    List<Draw> draws =
        room.draws().stream().filter(RoomDraw::closed).map(draw -> draw(draw, room)).toList();
    LineNotes notes = beside.notes();
    return new Line(
        beside.calledOff() == null ? state(event, room, nowMillis, free) : "over",
        room.people(),
        room.called(),
        until(doorsAt, plan.opensBeforeMillis(), nowMillis),
        room.draw().closed() ? null : until(doorsAt, plan.drawBeforeMillis(), nowMillis),
        until(doorsAt, 0, nowMillis),
        plan.puzzleBits() == 0 ? null : puzzle(plan),
        draws.isEmpty() ? null : draws.getFirst(),
        pace.apply(room.called()),
        free,
        event.prices().currency(),
        left(event, CodeBook.without(event.prices(), beside.hidden())),
        event.counts().held(),
        event.name(),
        draws.size() < 2 ? null : draws.subList(1, draws.size()),
        notes.message().isEmpty() ? null : notes.message(),
        beside.calledOff(),
        event.sale().schedule().presales().stream()
            .anyMatch(window -> window.untilWallMillis() > nowMillis),
        notes.ways().isEmpty() ? null : notes.ways());
  }

  /**
   * Where the line stands: {@code soon}, {@code open} to who joins, {@code drawing}, {@code drawn}
   * until the doors open, {@code moving}, {@code paused}, {@code sold-out} or {@code over}.
   */
  private static String state(EventView event, RoomView room, long nowMillis, long free) {
    SaleState sale = event.sale().state();
    if (sale == SaleState.CLOSED) {
      return "over";
    }
    if (sale == SaleState.DRAFT) {
      return "soon";
    }
    if (sale == SaleState.PAUSED || event.sale().stopped()) {
      return "paused";
    }
    if (until(event.sale().opensAtWallMillis(), room.plan().opensBeforeMillis(), nowMillis)
        != null) {
      return "soon";
    }
    if (!room.draw().closed()) {
      return "open";
    }
    if (!room.isDrawn()) {
      return "drawing";
    }
    if (sale == SaleState.SCHEDULED) {
      return "drawn";
    }
    return free == 0 ? "sold-out" : room.rule().paused() ? "paused" : "moving";
  }

  private static @Nullable Long until(long doorsAt, long beforeMillis, long nowMillis) {
    return doorsAt == Long.MAX_VALUE || doorsAt - beforeMillis <= nowMillis
        ? null
        : Long.valueOf(doorsAt - beforeMillis - nowMillis);
  }

  private static PuzzleToSolve puzzle(RoomPlan plan) {
    return new PuzzleToSolve(ByteText.of(plan.puzzle()), plan.puzzleBits(), Puzzle.ANSWERS);
  }

  private static Draw draw(RoomDraw draw, RoomView room) {
    byte[] milestones = draw.milestones().toArray();
    return new Draw(
        draw.people(),
        draw.batches(),
        draw.line().toString(),
        milestones.length == 0 ? null : HexFormat.of().formatHex(SeedChain.seed(milestones)),
        draw.firstBatch(),
        draw.firstBatch() < room.batches() ? room.peopleBefore(draw.firstBatch()) : room.people());
  }

  /** What is left for everybody in each category; costs a look at each place. */
  private static List<Left> left(EventView event, Prices prices) {
    List<Category> categories = event.venue().categories();
    if (categories.size() > MOST_RANGES) {
      return List.of();
    }
    long[] free = new long[categories.size()];
    for (int object = 0; object < event.venue().objectCount(); object++) {
      free[event.venue().object(object).category()] += event.freeToAll(object);
    }
    List<Left> left = new ArrayList<>();
    for (int category = 0; category < free.length; category++) {
      Category about = categories.get(category);
      left.add(new Left(about.label(), lowest(prices, about.key()), free[category]));
    }
    return left;
  }

  private static @Nullable Long lowest(Prices prices, String category) {
    return prices.prices().stream()
        .filter(price -> price.category().equals(category))
        .map(Price::amount)
        .min(Long::compare)
        .orElse(null);
  }
}
