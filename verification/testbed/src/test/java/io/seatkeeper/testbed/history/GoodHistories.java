package io.seatkeeper.testbed.history;

import static io.seatkeeper.testbed.history.HistoryBuilder.quantity;
import static io.seatkeeper.testbed.history.HistoryBuilder.seat;
import static io.seatkeeper.testbed.history.HistoryBuilder.share;

import java.util.stream.Stream;

/** Odd histories that are true, made by hand. */
final class GoodHistories {
  private GoodHistories() {}

  static Stream<Case> all() {
    return Stream.of(unknown(), rejectionsAndReads(), others()).flatMap(cases -> cases);
  }

  /** Times that overlap, answers that never came. */
  private static Stream<Case> unknown() {
    return Stream.of(
        new Case("nothing", new HistoryBuilder()),
        new Case(
            "a hold that ended by itself",
            new HistoryBuilder()
                .heldFor(1, "t1", 0, 10, 100, "A-1")
                .held(2, "t2", 120, 130, "A-1")),
        new Case(
            "a booking long after, while nothing shows that time went on",
            new HistoryBuilder()
                .heldFor(1, "t1", 0, 10, 1_000, "A-1")
                .booked(1, "t1", "o1", 60_000, 60_010, "A-1")),
        new Case(
            "a booking long after, before anything shows that time goes on",
            new HistoryBuilder()
                .heldFor(1, "t1", 0, 200, 1_000, "A-1")
                .booked(1, "t1", "o1", 20_000, 20_200, "A-1")
                .held(2, "t2", 30_000, 30_010, "A-2")),
        new Case(
            "the order of answers turned round",
            new HistoryBuilder()
                .heldFor(2, "t2", 10, 100, 50, "A-1")
                .released(1, "t1", 20, 90, "A-1")
                .held(1, "t1", 0, 15, "A-1")),
        new Case(
            "an unanswered hold that happened much later",
            new HistoryBuilder()
                .unknown(1, "hold", "t1", 0, 10, "A-1")
                .held(2, "t2", 20, 30, "A-1")
                .released(2, "t2", 40, 50, "A-1")
                .rejected(3, "hold", "t3", "OBJECT_NOT_FREE", 60, 70, "A-1")),
        new Case(
            "an unanswered hold that never happened",
            new HistoryBuilder()
                .unknown(1, "hold", "t1", 0, 10, "A-1")
                .held(2, "t2", 20, 30, "A-1")),
        new Case(
            "a refusal after a send that went lost, carried out all the same",
            new HistoryBuilder()
                .rejected(1, "hold", "t1", "OBJECT_NOT_FREE", 0, 10, "A-1")
                .with("uncertain", true)
                .rejected(2, "hold", "t2", "OBJECT_NOT_FREE", 20, 30, "A-1")),
        new Case(
            "a booking of standing room that was sent twice, refused, and is read as none",
            new HistoryBuilder()
                .area("Floor", 10)
                .heldFor(1, "t1", 0, 10, 20, quantity("Floor", 2))
                .rejected(1, "book", "o1", "TOKEN_EXPIRED", 20, 5_000, quantity("Floor", 2))
                .with("holdToken", "t1")
                .with("uncertain", true)
                .looked(1, 5_010, 5_020, share("Floor", "o1", 0))
                .owners(6_000, 6_010)),
        new Case(
            "best places that nobody heard of",
            new HistoryBuilder()
                .unknown(1, "best", "t1", 0, 10)
                .rejected(2, "hold", "t2", "OBJECT_NOT_FREE", 20, 30, "A-1")
                .lookedLinearizable(3, 32, 34, seat("A-1", "held", ""))
                .held(2, "t2", 40, 50, "A-1")));
  }

  /** Rejections and reads that look wrong. */
  private static Stream<Case> rejectionsAndReads() {
    return Stream.of(
        new Case(
            "a refusal while somebody else let go",
            new HistoryBuilder()
                .held(1, "t1", 0, 10, "A-1")
                .rejected(2, "hold", "t2", "OBJECT_NOT_FREE", 20, 100, "A-1")
                .released(1, "t1", 30, 40, "A-1")),
        new Case(
            "a refusal of several, one of which was taken",
            new HistoryBuilder()
                .held(1, "t1", 0, 10, "A-2")
                .rejected(2, "hold", "t2", "OBJECT_NOT_FREE", 20, 30, "A-1", "A-2")
                .with("about", "A-2")
                .held(3, "t3", 40, 50, "A-1")),
        new Case(
            "an old map without a causal token",
            new HistoryBuilder()
                .held(1, "t1", 0, 10, "A-1")
                .looked(2, 20, 30, seat("A-1", "free", ""))),
        new Case(
            "an older look, for looks give no token",
            new HistoryBuilder()
                .held(1, "t1", 0, 10, "A-1")
                .looked(2, 20, 30, seat("A-1", "held", ""))
                .looked(2, 40, 50, seat("A-1", "free", ""))));
  }

  /** Areas, what was before, and what is asked again. */
  private static Stream<Case> others() {
    return Stream.of(
        new Case(
            "an area filled to the last",
            new HistoryBuilder()
                .area("GA", 5)
                .heldFor(1, "t1", 0, 100, 20, quantity("GA", 3))
                .held(2, "t2", 0, 100, quantity("GA", 2))
                .rejected(3, "hold", "t3", "AREA_FULL", 0, 100, "GA")
                .held(3, "t3", 110, 120, quantity("GA", 3))
                .booked(2, "t2", "o2", 130, 140, quantity("GA", 2))
                .owners(150, 160, share("GA", "o2", 2), share("GA", "", 3).put("status", "held"))),
        new Case(
            "a house that was half sold before",
            new HistoryBuilder()
                .before("A-1", "booked")
                .rejected(1, "hold", "t1", "OBJECT_NOT_FREE", 10, 20, "A-1")
                .owners(30, 40, seat("A-1", "booked", "somebody"))),
        new Case(
            "a stranger's hold that lapsed",
            new HistoryBuilder().before("A-1", "held").held(1, "t1", 10, 20, "A-1")),
        new Case(
            "an order that is asked for again",
            new HistoryBuilder()
                .heldFor(1, "t1", 0, 10, 20, "A-1")
                .booked(1, "t1", "o1", 15, 16, "A-1")
                .booked(1, "t1", "o1", 900, 910, "A-1")),
        new Case(
            "a whole command that nobody heard of",
            new HistoryBuilder()
                .held(1, "t1", 10, 20, "A-1", "A-2")
                .unknownBooking(1, "t1", "o1", 30, 40, "A-1", "A-2")
                .owners(50, 60, seat("A-1", "booked", "o1"), seat("A-2", "booked", "o1"))));
  }
}
