package io.seatkeeper.testbed.history;

import static io.seatkeeper.testbed.history.HistoryBuilder.quantity;
import static io.seatkeeper.testbed.history.HistoryBuilder.seat;
import static io.seatkeeper.testbed.history.HistoryBuilder.share;

import java.util.stream.Stream;

/** Histories that cannot be true, made by hand, each with what people must be told. */
final class BadHistories {
  private BadHistories() {}

  /** No order of events explains them. */
  static Stream<Case> notLinearizable() {
    return Stream.of(owners(), deadlines(), reads(), tokens(), areas()).flatMap(cases -> cases);
  }

  /** Somebody has what somebody else has. */
  private static Stream<Case> owners() {
    return Stream.of(
        new Case(
            "a seat held for two",
            new HistoryBuilder().held(1, "t1", 10, 20, "A-1").held(2, "t2", 30, 40, "A-1"),
            "A-1:",
            "line 2 (fan 1 held A-1 for token t1 with 600000 ms to go, acknowledged, 0.010000 to"
                + " 0.020000 s)",
            "line 3 (fan 2 held A-1 for token t2 with 600000 ms to go, acknowledged, 0.030000 to"
                + " 0.040000 s)"),
        new Case(
            "a seat held for two at once",
            new HistoryBuilder().held(1, "t1", 10, 40, "A-1").held(2, "t2", 20, 30, "A-1"),
            "line 2",
            "line 3"),
        new Case(
            "a seat booked for two",
            new HistoryBuilder()
                .heldFor(1, "t1", 10, 20, 0, "A-1")
                .booked(1, "t1", "o1", 30, 40, "A-1")
                .held(2, "t2", 50, 60, "A-1")
                .booked(2, "t2", "o2", 70, 80, "A-1"),
            "line 3 (fan 1 booked A-1 for order o1",
            "line 4 (fan 2 held A-1 for token t2"),
        new Case(
            "a booking of what was not held",
            new HistoryBuilder().held(1, "t1", 10, 20, "A-1").booked(2, "t2", "o2", 30, 40, "A-1"),
            "line 3 (fan 2 booked A-1 for order o2",
            "line 2 (fan 1 held A-1 for token t1"));
  }

  /** Holds end too early, too late, or not at all. */
  private static Stream<Case> deadlines() {
    return Stream.of(
        new Case(
            "a booking after its hold was given to somebody else",
            new HistoryBuilder()
                .heldFor(1, "t1", 0, 10, 100, "A-1")
                .held(2, "t2", 120, 130, "A-1")
                .booked(1, "t1", "o1", 140, 150, "A-1"),
            "line 4 (fan 1 booked A-1 for order o1",
            "line 3 (fan 2 held A-1 for token t2"),
        new Case(
            "a hold that ended before its time",
            new HistoryBuilder().heldFor(1, "t1", 0, 10, 200, "A-1").held(2, "t2", 120, 130, "A-1"),
            "line 3 (fan 2 held A-1",
            "line 2 (fan 1 held A-1"),
        new Case(
            "a booking after its hold lapsed",
            lapsed(),
            "booked A-1 for order o1",
            "line 2 (fan 1 held A-1 for token t1 with 1000 ms to go"),
        new Case(
            "a lost acknowledged booking",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .booked(1, "t1", "o1", 30, 40, "A-1")
                .owners(50, 60),
            "line 4 (fan 0 read it as free",
            "line 3 (fan 1 booked A-1 for order o1"));
  }

  /** Reads and rejections tell of what is not so. */
  private static Stream<Case> reads() {
    return Stream.of(
        new Case(
            "a booking under somebody else's order",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .booked(1, "t1", "o1", 30, 40, "A-1")
                .owners(50, 60, seat("A-1", "booked", "o2")),
            "line 4 (fan 0 read it as booked by order o2",
            "line 3"),
        new Case(
            "a seat that nobody asked for",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .owners(50, 60, seat("A-2", "booked", "o7")),
            "A-2:",
            "line 3 (fan 0 read it as booked by order o7"),
        new Case(
            "a released seat still booked",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .booked(1, "t1", "o1", 30, 40, "A-1")
                .releasedOrder(1, "o1", 50, 60, "A-1")
                .lookedLinearizable(2, 70, 80, seat("A-1", "booked", "o1")),
            "line 5 (fan 2 read it as booked by order o1",
            "line 4 (fan 1 gave back A-1, acknowledged"),
        new Case(
            "a refusal of a seat that nobody had",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .released(1, "t1", 30, 40, "A-1")
                .rejected(2, "hold", "t2", "OBJECT_NOT_FREE", 50, 60, "A-1"),
            "line 4 (fan 2 was refused, as OBJECT_NOT_FREE",
            "line 3 (fan 1 gave back A-1"));
  }

  /** Tokens live on, or are forgotten. */
  private static Stream<Case> tokens() {
    return Stream.of(
        new Case(
            "a hold forgotten while it lasts",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .rejected(1, "book", "o1", "TOKEN_EXPIRED", 30, 40, "A-1")
                .with("holdToken", "t1"),
            "Token t1:",
            "line 3",
            "had 600000 ms left after line 2"),
        new Case(
            "a token that holds again after its end",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .ended(1, "t1", 30, 40)
                .held(1, "t1", 50, 60, "A-2"),
            "Token t1:",
            "line 4 (fan 1 held A-2",
            "line 3 (fan 1 ended token t1"));
  }

  /** Areas, and commands over several objects. */
  private static Stream<Case> areas() {
    return Stream.of(
        new Case(
            "an oversold area",
            new HistoryBuilder()
                .area("GA", 5)
                .held(1, "t1", 10, 20, quantity("GA", 3))
                .held(2, "t2", 30, 40, quantity("GA", 3)),
            "GA (for 5): line 3 (fan 2 held 3 places of GA for token t2",
            "line 2 (fan 1 held 3 places of GA for token t1"),
        new Case(
            "an area full before it is",
            new HistoryBuilder()
                .area("GA", 5)
                .held(1, "t1", 10, 20, quantity("GA", 3))
                .rejected(2, "hold", "t2", "AREA_FULL", 30, 40, quantity("GA", 2)),
            "line 3 (fan 2 was refused, as AREA_FULL"),
        new Case(
            "people lost in an area",
            new HistoryBuilder()
                .area("GA", 5)
                .held(1, "t1", 10, 20, quantity("GA", 3))
                .booked(1, "t1", "o1", 30, 40, quantity("GA", 3))
                .owners(50, 60, share("GA", "o1", 2)),
            "line 4 (fan 0 read it as 2 booked by order o1",
            "line 3"),
        new Case(
            "half of a command",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1", "A-2")
                .unknownBooking(1, "t1", "o1", 30, 40, "A-1", "A-2")
                .owners(50, 60, seat("A-1", "booked", "o1")),
            "A-2:",
            "line 4 (fan 0 read it as free",
            "line 3 (fan 1 perhaps booked A-2 for order o1, nobody said"));
  }

  /** Fans hold and release something else all the time, which shows that time went on. */
  private static HistoryBuilder lapsed() {
    HistoryBuilder history = new HistoryBuilder().heldFor(1, "t1", 0, 10, 1_000, "A-1");
    for (long at = 100; at < 9_000; at += 100) {
      history.held(2, "t2", at, at + 5, "B-1").released(2, "t2", at + 50, at + 55, "B-1");
    }
    return history.booked(1, "t1", "o1", 8_000, 8_010, "A-1");
  }

  /** Changes are well, reads by causal token are not. */
  static Stream<Case> brokenSessions() {
    return Stream.of(
        new Case(
            "an own hold not seen",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .looked(1, 30, 40, seat("A-1", "free", "")),
            "line 3 (fan 1 read it as free",
            "line 2 (fan 1 held A-1 for token t1"),
        new Case(
            "an own booking not seen",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .booked(1, "t1", "o1", 30, 40, "A-1")
                .looked(1, 50, 60, seat("A-1", "held", "")),
            "line 4 (fan 1 read it as held",
            "line 3 (fan 1 booked A-1 for order o1"),
        new Case(
            "a read that goes back",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .booked(1, "t1", "o1", 30, 40, "A-1")
                .mapped(2, 50, 60, seat("A-1", "booked", ""))
                .mapped(2, 70, 80, seat("A-1", "held", "")),
            "line 5 (fan 2 read it as held",
            "line 4 (fan 2 read it as booked"),
        new Case(
            "somebody else's change, whose token was handed on, not seen",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1")
                .looked(2, 30, 40, seat("A-1", "free", ""))
                .with("after", "c1"),
            "line 3",
            "line 2"),
        new Case(
            "a read from the future",
            new HistoryBuilder()
                .looked(2, 10, 20, seat("A-1", "held", ""))
                .held(1, "t1", 30, 40, "A-1"),
            "line 2 (fan 2 read it as held"));
  }
}
