package io.seatkeeper.simulation.cluster;

import static java.util.Objects.requireNonNull;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.modelcheck.EngineUnderTest;
import io.seatkeeper.simulation.modelcheck.SystemUnderTest;
import io.seatkeeper.simulation.rule.ArchiveOracle;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One shard's engine on one machine, with the snapshot on its disk. */
final class SimulatedReplica {
  final String name;
  private final ReplicaAgreementCheck agreementCheck;
  private @Nullable EngineUnderTest engineUnderTest;
  private int applied;
  private @Nullable Supplier<SystemUnderTest> snapshot;
  private int snapshotApplied;

  SimulatedReplica(String name, ReplicaAgreementCheck agreementCheck) {
    this.name = name;
    this.agreementCheck = agreementCheck;
    this.engineUnderTest = emptyEngine();
  }

  private EngineUnderTest emptyEngine() {
    return new EngineUnderTest(new SeatEngine(), agreementCheck.files);
  }

  boolean isAlive() {
    return engineUnderTest != null;
  }

  /** Entries of the log applied so far. */
  int appliedEntries() {
    return applied;
  }

  ShardView view() {
    return requireNonNull(engineUnderTest).view();
  }

  ArchiveOracle archives() {
    return requireNonNull(engineUnderTest).archives();
  }

  SeatEngine engine() {
    return requireNonNull(engineUnderTest).engine();
  }

  void applyUpTo(List<SimulatedEntry> log, int end) {
    EngineUnderTest engine = requireNonNull(engineUnderTest);
    while (applied < end && !agreementCheck.hasFailed()) {
      SimulatedEntry entry = log.get(applied++);
      for (int i = 0; i < entry.requests().size() && !agreementCheck.hasFailed(); i++) {
        apply(engine, entry, entry.requests().get(i));
      }
    }
  }

  private void apply(EngineUnderTest engine, SimulatedEntry entry, Request request) {
    try {
      agreementCheck.beforeApply(entry);
      ApplyResult result = engine.apply(entry.index, entry.logMillis, entry.wallMillis, request);
      agreementCheck.onApplied(this, request, result);
    } catch (RuntimeException e) {
      agreementCheck.fail(name, e);
    }
  }

  /** Captures the state now; it is serialised only when restored. */
  void takeSnapshot() {
    snapshot = requireNonNull(engineUnderTest).snapshot();
    snapshotApplied = applied;
  }

  boolean hasSnapshot() {
    return snapshot != null;
  }

  void crash() {
    engineUnderTest = null;
  }

  void restartWithEmptyDisk() {
    snapshot = null;
    engineUnderTest = emptyEngine();
    applied = 0;
  }

  void restart() {
    if (snapshot == null) {
      restartWithEmptyDisk();
    } else {
      restore(snapshot, snapshotApplied);
    }
  }

  void restartFromSnapshotOf(SimulatedReplica other) {
    snapshot = requireNonNull(other.snapshot);
    snapshotApplied = other.snapshotApplied;
    restart();
  }

  private void restore(Supplier<SystemUnderTest> copy, int entries) {
    try {
      engineUnderTest = (EngineUnderTest) copy.get();
      applied = entries;
      agreementCheck.onRestored(this);
    } catch (RuntimeException e) {
      engineUnderTest = emptyEngine();
      applied = 0;
      agreementCheck.fail(name + " from its snapshot", e);
    }
  }
}
