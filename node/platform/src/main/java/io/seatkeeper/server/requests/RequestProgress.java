package io.seatkeeper.server.requests;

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
  public record Admission(long nanos, long waitedNanos) {}

  /** Notes the shard that carries the request out, and whether this node leads it. */
  public void setShard(String toShard, boolean ledHere) {
    shard = toShard;
    ledLocally = ledHere;
  }

  boolean isLedLocally() {
    return ledLocally;
  }

  public long beganNanos() {
    return beganNanos;
  }

  /** Whether it counts against the budget for queue joins. */
  public boolean isQueueJoin() {
    return joining;
  }

  public @Nullable RequestTrace traceOrNull() {
    return trace;
  }

  public @Nullable String shardOrNull() {
    return shard;
  }

  /** Tracked only for requests that begin a purchase. Any thread may call. */
  public boolean isDisconnected() {
    return disconnected;
  }

  public void markDisconnected() {
    disconnected = true;
  }

  public boolean isAdmissionDenied() {
    return admissionDenied;
  }

  public void markAdmissionDenied() {
    admissionDenied = true;
  }

  public boolean isRejectionDelayed() {
    return rejectionDelayed;
  }

  public void delayRejection() {
    rejectionDelayed = true;
  }

  /** Returns null if the request begins no purchase or was not admitted. */
  public @Nullable Admission admissionOrNull() {
    return admission;
  }

  public void markAdmitted(long nowNanos) {
    admission = new Admission(nowNanos, loop.lagNanos(nowNanos));
  }

  public void setTrace(@Nullable RequestTrace as) {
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
