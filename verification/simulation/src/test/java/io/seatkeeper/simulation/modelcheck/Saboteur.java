package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.rule.ArchiveOracle;
import java.util.function.Supplier;

/** The engine, with one method spoiled by a subclass. */
class Saboteur implements SystemUnderTest {
  private final SystemUnderTest honest = new EngineUnderTest();

  @Override
  public ApplyResult apply(long index, long logMillis, long wallMillis, Request request) {
    return honest.apply(index, logMillis, wallMillis, request);
  }

  @Override
  public ShardView view() {
    return honest.view();
  }

  @Override
  public ArchiveOracle archives() {
    return honest.archives();
  }

  @Override
  public long computeStateHash() {
    return honest.computeStateHash();
  }

  @Override
  public Supplier<SystemUnderTest> snapshot() {
    return honest.snapshot();
  }
}
