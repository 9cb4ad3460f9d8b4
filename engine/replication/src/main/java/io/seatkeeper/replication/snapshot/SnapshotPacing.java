package io.seatkeeper.replication.snapshot;

import java.util.function.BooleanSupplier;

/** Makes the snapshots that nobody waits for yield to a sale (ADR 0060). Thread-safe. */
public interface SnapshotPacing {
  /** Snapshots are written when they are due, at full speed. */
  SnapshotPacing NONE =
      new SnapshotPacing() {
        @Override
        public boolean isRush() {
          return false;
        }

        @Override
        public Pauses begin(BooleanSupplier urgent) {
          return () -> {};
        }
      };

  /** The pauses of one snapshot's thread. */
  interface Pauses extends AutoCloseable {
    /** Called between frames. It may block, so the caller must hold no lock. */
    void checkpoint();

    @Override
    default void close() {}
  }

  boolean isRush();

  /**
   * Begins a snapshot on this thread.
   *
   * @param urgent ends a pause while it is true
   */
  Pauses begin(BooleanSupplier urgent);
}
