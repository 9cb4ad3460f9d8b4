package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.codec.ArchiveDecoder;
import io.seatkeeper.core.codec.Snapshot;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.rule.ArchiveOracle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/** The real engine as a {@link SystemUnderTest}. It reads its archives from encoded files. */
public record EngineUnderTest(SeatEngine engine, ArchiveFiles files) implements SystemUnderTest {
  public EngineUnderTest() {
    this(new SeatEngine(), new ArchiveFiles());
  }

  @Override
  public ApplyResult apply(long index, long logMillis, long wallMillis, Request request) {
    Rejected rejection = engine.precheckTaken(logMillis, request);
    ApplyResult result = engine.apply(index, logMillis, wallMillis, request);
    if (rejection != null && !result.outcome().equals(rejection)) {
      throw new InvariantBrokenException(
          "%s was foretold and %s came of %s".formatted(rejection, result.outcome(), request));
    }
    ArchiveContent archive = engine.takeArchived();
    if (archive != null) {
      files.write(archive);
    }
    return result;
  }

  @Override
  public ShardView view() {
    return engine.view(new ArchiveDecoder(files));
  }

  @Override
  public ArchiveOracle archives() {
    return new EngineArchiveOracle(engine, files);
  }

  @Override
  public long computeStateHash() {
    return engine.computeStateHash();
  }

  @Override
  public Supplier<SystemUnderTest> snapshot() {
    Snapshot snapshot = SnapshotCodec.capture(engine);
    return () -> {
      try {
        List<byte[]> frames = new ArrayList<>();
        snapshot.writeFrames(frames::add);
        Iterator<byte[]> source = frames.iterator();
        return new EngineUnderTest(
            SnapshotCodec.restore(() -> source.hasNext() ? source.next() : null), files);
      } catch (IOException e) {
        throw new UncheckedIOException("memory failed", e);
      }
    };
  }
}
