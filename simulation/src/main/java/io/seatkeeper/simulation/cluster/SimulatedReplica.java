package io.seatkeeper.simulation.cluster;

import static java.util.Objects.requireNonNull;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.trial.EngineSubject;
import io.seatkeeper.simulation.trial.Subject;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One shard's engine on one machine, with the snapshot that its disk has. */
final class SimulatedReplica {
  final String name;
  private final Witness witness;
  private @Nullable EngineSubject subject = new EngineSubject();
  private int applied;
  private @Nullable Supplier<Subject> snapshot;
  private int snapshotApplied;

  SimulatedReplica(String name, Witness witness) {
    this.name = name;
    this.witness = witness;
  }

  boolean isAlive() {
    return subject != null;
  }

  /** Entries of the log applied so far. */
  int applied() {
    return applied;
  }

  ShardView view() {
    return requireNonNull(subject).view();
  }

  SeatEngine engine() {
    return requireNonNull(subject).engine();
  }

  /** Applies the log up to an entry. */
  void applyUpTo(List<SimulatedEntry> log, int end) {
    EngineSubject engine = requireNonNull(subject);
    while (applied < end && !witness.hasFailed()) {
      SimulatedEntry entry = log.get(applied++);
      for (int at = 0; at < entry.requests().size() && !witness.hasFailed(); at++) {
        apply(engine, entry, entry.requests().get(at));
      }
    }
  }

  private void apply(EngineSubject engine, SimulatedEntry entry, Request request) {
    try {
      witness.before(entry);
      ApplyResult answer = engine.apply(entry.index, entry.logMillis, entry.wallMillis, request);
      witness.saw(this, request, answer);
    } catch (RuntimeException e) {
      witness.fail(name, e);
    }
  }

  /** Copies the state as it is now; it is written down only when it is needed. */
  void takeSnapshot() {
    snapshot = requireNonNull(subject).snapshot();
    snapshotApplied = applied;
  }

  boolean hasSnapshot() {
    return snapshot != null;
  }

  void die() {
    subject = null;
  }

  /** Begins again with an empty disk. */
  void restartFromNothing() {
    snapshot = null;
    subject = new EngineSubject();
    applied = 0;
  }

  /** Begins again with what the disk has. */
  void restart() {
    if (snapshot == null) {
      restartFromNothing();
    } else {
      restore(snapshot, snapshotApplied);
    }
  }

  /** Begins again with an empty disk and the snapshot of another replica. */
  void restartFrom(SimulatedReplica other) {
    snapshot = requireNonNull(other.snapshot);
    snapshotApplied = other.snapshotApplied;
    restart();
  }

  private void restore(Supplier<Subject> copy, int entries) {
    try {
      subject = (EngineSubject) copy.get();
      applied = entries;
      witness.restored(this);
    } catch (RuntimeException e) {
      subject = new EngineSubject();
      applied = 0;
      witness.fail(name + " from its snapshot", e);
    }
  }
}
