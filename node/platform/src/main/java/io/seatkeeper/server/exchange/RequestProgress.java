package io.seatkeeper.server.exchange;

import io.seatkeeper.server.telemetry.RequestTrace;
import org.jspecify.annotations.Nullable;

/** The notes that the pipeline keeps on a request for admission, metrics and traces. */
public final class RequestProgress {

  private final EventLoopMailbox loop;
  private final long beganNanos = EventLoopMailbox.nanos();
  private @Nullable RequestTrace trace;
  private @Nullable String shard;
  private boolean decidedHere;
  private @Nullable Entry entry;
  private boolean askedToWait;
  private boolean answeredLate;
  private boolean joining;
  private volatile boolean left;

  RequestProgress(EventLoopMailbox loop) {
    this.loop = loop;
  }

  /**
   * How it was let in to begin a purchase.
   *
   * @param waitedNanos for how long nobody had looked at it before
   */
  record Entry(long nanos, long waitedNanos) {}

  /** Notes the shard that carries the request out, and whether this node leads it. */
  public void sentTo(String toShard, boolean ledHere) {
    shard = toShard;
    decidedHere = ledHere;
  }

  boolean isDecidedHere() {
    return decidedHere;
  }

  long beganNanos() {
    return beganNanos;
  }

  /** Whether it waits for a place in a line, or did so. */
  boolean isJoining() {
    return joining;
  }

  @Nullable RequestTrace traceOrNull() {
    return trace;
  }

  @Nullable String shardOrNull() {
    return shard;
  }

  /** Whether the caller of a request that begins a purchase has gone. Any thread may ask. */
  public boolean isLeft() {
    return left;
  }

  void left() {
    left = true;
  }

  /** Whether its caller was told to come back: as it should be, and no trouble. */
  boolean isAskedToWait() {
    return askedToWait;
  }

  void askedToWait() {
    askedToWait = true;
  }

  /** Whether its refusal is put off. */
  boolean isAnsweredLate() {
    return answeredLate;
  }

  void answerLate() {
    answeredLate = true;
  }

  /** How it was let in; null for what begins nothing, or was not let in. */
  @Nullable Entry entryOrNull() {
    return entry;
  }

  void entered(long nowNanos) {
    entry = new Entry(nowNanos, loop.behindNanos(nowNanos));
  }

  void traced(@Nullable RequestTrace as) {
    trace = as;
  }

  void markJoining() {
    joining = true;
  }
}
