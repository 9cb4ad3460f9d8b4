package io.seatkeeper.testbed.load;

import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CausalTokenException;

/**
 * The newest causal token seen in any response for one event, for reads that must not return an
 * older state.
 *
 * <p>A sequential client sends the last token it received and can treat it as opaque. Here many
 * requests run concurrently and the last token to arrive may not be the newest, so tokens are
 * compared.
 */
final class NewestCausalToken {
  private String newest = "";

  /** Ignores an empty token. */
  synchronized void update(String token) {
    if (!token.isEmpty() && !token.equals(newest)) {
      newest = newer(newest, token);
    }
  }

  /** The token to send; empty when none was seen. */
  synchronized String token() {
    return newest;
  }

  /** Of two tokens that cannot be compared, returns the one received later. */
  private static String newer(String current, String candidate) {
    if (current.isEmpty()) {
      return candidate;
    }
    try {
      CausalToken token = CausalToken.parse(current);
      CausalToken other = CausalToken.parse(candidate);
      boolean comparable =
          token.incarnation() == other.incarnation() && token.group().equals(other.group());
      boolean older =
          token.epoch() > other.epoch()
              || (token.epoch() == other.epoch() && token.index() > other.index());
      return comparable && older ? current : candidate;
    } catch (CausalTokenException _) {
      return candidate;
    }
  }
}
