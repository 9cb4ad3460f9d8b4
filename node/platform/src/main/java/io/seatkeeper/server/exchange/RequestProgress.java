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
   * The admission of a request that begins a purchase.
   *
   * @param waitedNanos how long it had waited unread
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

  /** Whether it counts against the budget for queue joins. */
  boolean isJoining() {
    return joining;
  }

  @Nullable RequestTrace traceOrNull() {
    return trace;
  }

  @Nullable String shardOrNull() {
    return shard;
  }

  /** Tracked only for requests that begin a purchase. Any thread may call. */
  public boolean isLeft() {
    return left;
  }

  void left() {
    left = true;
  }

  boolean isAskedToWait() {
    return askedToWait;
  }

  void askedToWait() {
    askedToWait = true;
  }

  boolean isAnsweredLate() {
    return answeredLate;
  }

  void answerLate() {
    answeredLate = true;
  }

  /** Returns null if the request begins no purchase or was not admitted. */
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
