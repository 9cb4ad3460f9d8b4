package io.seatkeeper.simulation.mutation;

import io.seatkeeper.simulation.mutation.EngineMutant.Edit;
import java.util.List;

/**
 * Mutants that lose state: earlier responses, or data that a snapshot, a move or a hash must
 * include.
 */
final class StateLossMutants {
  private StateLossMutants() {}

  static List<EngineMutant> all() {
    return List.of(
        new EngineMutant(
            "no-request-log",
            "No answer is remembered: a request that comes twice is carried out twice.",
            2,
            List.of(
                new Edit(
                    "engine/SeatEngine.java",
                    "requests.put(",
                    "java.util.Objects.requireNonNull("))),
        new EngineMutant(
            "forgets-bookings",
            "A full memory forgets its oldest answers, even those that it must keep.",
            6,
            List.of(
                new Edit(
                    "state/OutcomeCache.java",
                    "evict(rows.cursor(true).next());",
                    "evict(rows.cursor(rows.pinnedCount() == 0).next());"))),
        new EngineMutant(
            "short-memory",
            "Answers are forgotten after half of the time they are promised for.",
            3,
            List.of(
                new Edit(
                    "engine/DeadlineExpiry.java",
                    "state.logMillis() - state.requestWindowMillis()",
                    "state.logMillis() - state.requestWindowMillis() / 2"))),
        new EngineMutant(
            "any-body",
            "A key is answered whatever body comes with it.",
            2,
            List.of(
                new Edit(
                    "state/OutcomeCache.java",
                    "return"
                        + " rows.chunk(number).hasDigestOf(IdempotencyEntrySequence.indexInChunk(number),"
                        + " key);",
                    "return number == number || key == null;"))),
        new EngineMutant(
            "move-forgets-tokens",
            "A group that moves leaves behind the tokens that hold something of it.",
            6,
            List.of(
                new Edit(
                    "state/PlacementGroupStateTransfer.java",
                    "List<ParkedToken> all = new ArrayList<>(content.parked());",
                    "List<ParkedToken> all = new ArrayList<>();"))),
        new EngineMutant(
            "move-forgets-answers",
            "A group that moves leaves behind what was answered about it.",
            6,
            List.of(
                new Edit(
                    "state/PlacementGroupStateTransfer.java",
                    "state.outcomeCache().merge(content.requests(), state.logMillis(), keepOwn);",
                    "content.requests();"))),
        new EngineMutant(
            "snapshot-forgets-uses",
            "A snapshot says nothing of how often a token was extended.",
            6,
            List.of(
                new Edit(
                    "codec/SnapshotWriter.java",
                    "boolean used = hasLifecycles(tokens, from, to);",
                    "boolean used = false && hasLifecycles(tokens, from, to);"))),
        new EngineMutant(
            "hash-ignores-deadlines",
            "The state hash says the same of tokens that end at different times.",
            4,
            List.of(
                new Edit(
                    "state/StateHashTerms.java", "hash = StateHash.fold(hash, deadline);", ""))),
        new EngineMutant(
            "hash-ignores-owners",
            "The state hash says the same whoever has a seat.",
            8,
            List.of(
                new Edit(
                    "state/EventHashTerms.java",
                    "StateHash.fold(StateHash.fold(salt + object * SPREAD, properties), ownerHash)",
                    "StateHash.fold(salt + object * SPREAD, properties)"))));
  }
}
