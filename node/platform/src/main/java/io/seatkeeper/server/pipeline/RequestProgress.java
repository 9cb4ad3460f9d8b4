package io.seatkeeper.server.pipeline;

import io.seatkeeper.server.telemetry.RequestTrace;
import org.jspecify.annotations.Nullable;

/** The notes that the pipeline keeps on a request for admission, metrics and traces. */
public final class RequestProgress {

  private final EventLoopMailbox loop;
  private final long beganNanos = EventLoopMailbox.nanos();
  private @Nullable RequestTrace trace;
  private @Nullable String shard;
  private boolean ledLocally;
  private @Nullable Admission admission;
  private boolean admissionDenied;
  private boolean rejectionDelayed;
  private boolean joining;
  private volatile boolean disconnected;

  RequestProgress(EventLoopMailbox loop) {
    this.loop = loop;
  }

  /**
   * The admission of a request that begins a purchase.
   *
   * @param waitedNanos how long it had waited unread
   */
  record Admission(long nanos, long waitedNanos) {}

  /** Notes the shard that carries the request out, and whether this node leads it. */
  public void setShard(String toShard, boolean ledHere) {
    shard = toShard;
    ledLocally = ledHere;
  }

  boolean isLedLocally() {
    return ledLocally;
  }

  long beganNanos() {
    return beganNanos;
  }

  /** Whether it counts against the budget for queue joins. */
  boolean isQueueJoin() {
    return joining;
  }

  @Nullable RequestTrace traceOrNull() {
    return trace;
  }

  @Nullable String shardOrNull() {
    return shard;
  }

  /** Tracked only for requests that begin a purchase. Any thread may call. */
  public boolean isDisconnected() {
    return disconnected;
  }

  void markDisconnected() {
    disconnected = true;
  }

  boolean isAdmissionDenied() {
    return admissionDenied;
  }

  void markAdmissionDenied() {
    admissionDenied = true;
  }

  boolean isRejectionDelayed() {
    return rejectionDelayed;
  }

  void delayRejection() {
    rejectionDelayed = true;
  }

  /** Returns null if the request begins no purchase or was not admitted. */
  @Nullable Admission admissionOrNull() {
    return admission;
  }

  void markAdmitted(long nowNanos) {
    admission = new Admission(nowNanos, loop.lagNanos(nowNanos));
  }

  void setTrace(@Nullable RequestTrace as) {
    trace = as;
  }

  void markQueueJoin() {
    joining = true;
  }

  /** How long the request waited unread before its admission. */
  public long queuedNanos() {
    return admission == null ? 0 : admission.waitedNanos;
  }
}
