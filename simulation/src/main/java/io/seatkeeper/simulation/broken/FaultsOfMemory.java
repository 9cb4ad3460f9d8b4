package io.seatkeeper.simulation.broken;

import io.seatkeeper.simulation.broken.BrokenEngine.Edit;
import java.util.List;

/** Engines that forget: what they answered, what a snapshot, a move or a hash must carry. */
final class FaultsOfMemory {
  private FaultsOfMemory() {}

  static List<BrokenEngine> all() {
    return List.of(
        new BrokenEngine(
            "no-request-log",
            "No answer is remembered: a request that comes twice is carried out twice.",
            2,
            List.of(
                new Edit(
                    "engine/SeatEngine.java",
                    "requests.remember(",
                    "java.util.Objects.requireNonNull("))),
        new BrokenEngine(
            "forgets-bookings",
            "A full memory forgets its oldest answers, even those that it must keep.",
            6,
            List.of(
                new Edit(
                    "state/OutcomeCache.java",
                    "forget(rows.walk(true).next());",
                    "forget(rows.walk(rows.firmSize() == 0).next());"))),
        new BrokenEngine(
            "short-memory",
            "Answers are forgotten after half of the time they are promised for.",
            3,
            List.of(
                new Edit(
                    "engine/DeadlineExpiry.java",
                    "state.logMillis() - state.requestWindowMillis()",
                    "state.logMillis() - state.requestWindowMillis() / 2"))),
        new BrokenEngine(
            "any-body",
            "A key is answered whatever body comes with it.",
            2,
            List.of(
                new Edit(
                    "state/OutcomeCache.java",
                    "return rows.chunk(number).hasDigestOf(RequestRow.in(number), key);",
                    "return number == number || key == null;"))),
        new BrokenEngine(
            "move-forgets-tokens",
            "A group that moves leaves behind the tokens that hold something of it.",
            6,
            List.of(
                new Edit(
                    "state/GroupMoves.java",
                    "List<ParkedToken> all = new ArrayList<>(content.parked());",
                    "List<ParkedToken> all = new ArrayList<>();"))),
        new BrokenEngine(
            "move-forgets-answers",
            "A group that moves leaves behind what was answered about it.",
            6,
            List.of(
                new Edit(
                    "state/GroupMoves.java",
                    "state.requests().merge(content.requests(), state.logMillis(), keepOwn);",
                    "content.requests();"))),
        new BrokenEngine(
            "snapshot-forgets-uses",
            "A snapshot says nothing of how often a token was extended.",
            6,
            List.of(
                new Edit(
                    "codec/SnapshotWriter.java",
                    "boolean used = isUsed(tokens, from, to);",
                    "boolean used = false && isUsed(tokens, from, to);"))),
        new BrokenEngine(
            "hash-ignores-deadlines",
            "The state hash says the same of tokens that end at different times.",
            4,
            List.of(
                new Edit(
                    "state/StateHashTerms.java", "hash = StateHash.fold(hash, deadline);", ""))),
        new BrokenEngine(
            "hash-ignores-owners",
            "The state hash says the same whoever has a seat.",
            8,
            List.of(
                new Edit(
                    "state/StateHashTerms.java",
                    "StateHash.fold(StateHash.fold(salt + object * SPREAD, properties), ownerHash)",
                    "StateHash.fold(salt + object * SPREAD, properties)"))));
  }
}
