package io.seatkeeper.server.warmup;

import org.jspecify.annotations.Nullable;

/** A bounded number of purchases from one scratch cluster, in the background. No method blocks. */
interface Round {
  void setPaused(boolean paused);

  /** Ends it early. It is over once its cluster has been removed. */
  void stop();

  boolean isOver();

  int purchases();

  @Nullable String failure();

  /** A round that would take memory or disk space which the real node needs. */
  record Rejected(String failure) implements Round {
    @Override
    public void setPaused(boolean paused) {}

    @Override
    public void stop() {}

    @Override
    public boolean isOver() {
      return true;
    }

    @Override
    public int purchases() {
      return 0;
    }
  }
}
