package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.LoadHttpRequest;
import java.io.IOException;
import java.util.Locale;

/**
 * The final result of a request, after all its retries.
 *
 * @param status the last answer's HTTP status; 0 when no answer came
 * @param code the problem's stable text, such as {@code OBJECT_NOT_FREE}; empty when it is none
 * @param body the last answer's body
 * @param causalToken the state it shows, for later reads; empty for none
 * @param sends how often it was sent
 * @param startNanos when the fan wanted it sent
 * @param endNanos when the fan knew
 * @param wireNanos the last send's share, without waiting for a connection
 * @param uncertain whether an earlier send may be carried out yet although the last one says no
 */
record FinalReply(
    Verdict verdict,
    int status,
    String code,
    String body,
    String causalToken,
    int sends,
    long startNanos,
    long endNanos,
    long wireNanos,
    boolean uncertain) {

  /** The outcome as the buyer knows it. */
  enum Verdict {
    /** It was applied. */
    OK,
    /** It was not applied, and will not be. */
    FAILED,
    /** Nobody said whether it was applied. */
    UNKNOWN;

    /** The word that histories use. */
    String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  boolean ok() {
    return verdict == Verdict.OK;
  }

  /** Returns the body, or throws if the request has failed. */
  String requireBody(LoadHttpRequest request) throws IOException {
    if (!ok()) {
      throw new IOException(request + " was answered " + status + " " + body);
    }
    return body;
  }

  /** Returns the latency from the intended send time, including retries. */
  long latencyNanos() {
    return endNanos - startNanos;
  }
}
