package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.rule.ArchiveOracle;
import java.util.function.Supplier;

/** The engine under test, or a wrapper around it. */
public interface SystemUnderTest {
  /** See {@link SeatEngine#apply}. */
  ApplyResult apply(long index, long logMillis, long wallMillis, Request request);

  /** See {@link SeatEngine#view}. */
  ShardView view();

  /** The hashes and files of its archives. */
  default ArchiveOracle archives() {
    return ArchiveOracle.PLACEHOLDERS;
  }

  /** See {@link SeatEngine#computeStateHash}. */
  long computeStateHash();

  /**
   * Takes a snapshot now.
   *
   * @return restores it, at any later time
   */
  Supplier<SystemUnderTest> snapshot();
}
