package io.seatkeeper.server.sales.codes;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ClientConnection;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.state.events.EventMetadata;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Rate limits invalid code attempts per IP address. All kinds of code share one limit, so an
 * address that is blocked for one is blocked for all. Safe on event loops.
 */
public final class CodeGuessLimiter {
  /** Invalid codes per IP address and minute. A whole school may share an address. */
  static final int MAX_FAILURES = 30;

  private final TimeSource time;
  private final TrustedProxies proxies;
  private final FailedAttemptLimiter limiter = new FailedAttemptLimiter(MAX_FAILURES);

  public CodeGuessLimiter(TrustedProxies proxies, TimeSource time) {
    this.proxies = proxies;
    this.time = time;
  }

  /**
   * Call before a code is looked up.
   *
   * @param place the JSON pointer of the code
   * @throws io.seatkeeper.server.problem.ProblemException while the address is blocked
   */
  void checkAllowed(Exchange exchange, EventMetadata metadata, String place) {
    int waitSeconds =
        isShop(exchange, metadata) ? 0 : limiter.waitSeconds(clientKey(exchange), time.nanos());
    if (waitSeconds > 0) {
      throw Problems.tooManyRequests("Too many invalid codes from your IP address.", waitSeconds)
          .withPointer(place)
          .toException();
    }
  }

  /**
   * Counts the same invalid code only once a minute: a page with a code in its URL resends it
   * whenever the map changes.
   */
  void recordFailure(Exchange exchange, EventMetadata metadata, String input) {
    if (!isShop(exchange, metadata)) {
      String guess = metadata.key() + ' ' + EventPromoCodes.normalise(input);
      byte[] hash = WorkspaceKeys.sha256().digest(guess.getBytes(StandardCharsets.UTF_8));
      limiter.recordFailureOnce(clientKey(exchange), ByteBuffer.wrap(hash).getLong(), time.nanos());
    }
  }

  /** A shop's server is exempt, because it acts for many buyers. */
  private static boolean isShop(Exchange exchange, EventMetadata metadata) {
    Credential credential = exchange.credentialOrNull();
    return credential != null
        && credential.secret()
        && credential.workspace().equals(metadata.workspace());
  }

  private String clientKey(Exchange exchange) {
    ClientConnection connection = proxies.clientConnection(exchange.request());
    return connection == null ? "nobody" : Long.toHexString(connection.network());
  }
}
