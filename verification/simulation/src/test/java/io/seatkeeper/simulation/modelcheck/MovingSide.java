package io.seatkeeper.simulation.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.Snapshot;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.simulation.workload.TimeShift;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One of two shards between which a group moves: an engine with a clock of its own. */
final class MovingSide {
  /** Longer than any token lives and any answer is remembered. */
  private static final long LONG_TIME = 3_000_000_000L;

  final String name;
  final SeatEngine engine;

  /** How far this side's log time is ahead of the world's. */
  long ahead;

  MovingSide(String name, SeatEngine engine, long ahead) {
    this.name = name;
    this.engine = engine;
    this.ahead = ahead;
  }

  /** Lets so much time pass here that nothing is remembered but what came with the group. */
  void letTimePass() {
    ahead += LONG_TIME;
  }

  ApplyResult apply(long index, long worldMillis, long wallMillis, Request request) {
    Request here = new Request(TimeShift.shift(request.command(), ahead), request.key());
    return engine.apply(index, worldMillis + ahead, wallMillis, here);
  }

  /** An outcome of this side, with deadlines in the world's time. */
  @Nullable Outcome inTimeOfTheWorld(@Nullable Outcome outcome) {
    return outcome == null ? null : TimeShift.shift(outcome, -ahead);
  }

  /** The same side, restored from a snapshot. */
  MovingSide restored() {
    return restored(SnapshotCodec.capture(engine));
  }

  MovingSide restored(Snapshot snapshot) {
    try {
      List<byte[]> frames = new ArrayList<>();
      snapshot.writeFrames(frames::add);
      Iterator<byte[]> source = frames.iterator();
      SeatEngine copy = SnapshotCodec.restore(() -> source.hasNext() ? source.next() : null);
      assertThat(copy.view().stateHash()).isEqualTo(snapshot.stateHash());
      return new MovingSide(name, copy, ahead);
    } catch (IOException e) {
      throw new UncheckedIOException("memory failed", e);
    }
  }
}
