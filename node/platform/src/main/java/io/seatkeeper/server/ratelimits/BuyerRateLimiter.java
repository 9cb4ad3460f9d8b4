package io.seatkeeper.server.ratelimits;

import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.server.requests.ClientConnection;
import org.jspecify.annotations.Nullable;

/**
 * Rate limits for the buyers of live workspaces: a low one per buyer, and one per address that is
 * thousands of times higher, because mobile networks, offices and schools put that many people
 * behind one address.
 *
 * <p>A buyer is identified by hold token or, before there is one, by connection. Both are free to
 * obtain, so requests and issued tokens also count against the address. When an address nears its
 * limit, buyers who have sent few requests still pass. Reads no clock; safe for concurrent use.
 */
final class BuyerRateLimiter {
  private static final int MAX_BUYERS = 65_536;

  private final @Nullable RateBuckets<ClientConnection> connections;
  private final @Nullable RateBuckets<Buyer> buyers;
  private final @Nullable RateBuckets<Long> addresses;
  private final @Nullable RateBuckets<Long> tokens;

  private record Buyer(String workspace, String name) {}

  /**
   * An exceeded limit.
   *
   * @param subject its subject, for the error message
   * @param nanos the time until a request passes again
   * @param callerAlone whether the caller exceeded it alone, rather than with others at its address
   */
  record Excess(String subject, long nanos, boolean callerAlone) {}

  BuyerRateLimiter(Rate buyer, Rate address, Rate tokens) {
    this.connections = newBuckets(buyer);
    this.buyers = newBuckets(buyer);
    this.addresses = newBuckets(address);
    this.tokens = newBuckets(tokens);
  }

  private static <K> @Nullable RateBuckets<K> newBuckets(Rate rate) {
    return rate.isLimited() ? new RateBuckets<>(rate, MAX_BUYERS) : null;
  }

  /**
   * Counts a request before anything of it is known but its connection.
   *
   * @param makesToken whether it asks for a hold token
   * @return null when it may pass
   */
  @Nullable Excess tryAcquire(ClientConnection from, boolean makesToken, long nowNanos) {
    boolean modest = isModest(from, nowNanos);
    if (connections != null) {
      long nanos = from.isExclusive() ? connections.tryAcquire(from, nowNanos) : 0;
      if (nanos > 0) {
        return new Excess("your connection", nanos, true);
      }
    }
    long address = from.network();
    long nanos = addresses == null ? 0 : addresses.tryAcquire(address, nowNanos, modest);
    if (nanos == 0 && makesToken && tokens != null) {
      nanos = tokens.tryAcquire(address, nowNanos, modest);
    }
    return nanos == 0 ? null : new Excess("your address", nanos, false);
  }

  /** Counts a hold token that a request turned out to need; null if it may be issued. */
  @Nullable Excess tryAcquireToken(ClientConnection from, long nowNanos) {
    long nanos =
        tokens == null ? 0 : tokens.tryAcquire(from.network(), nowNanos, isModest(from, nowNanos));
    return nanos == 0 ? null : new Excess("your address", nanos, false);
  }

  private boolean isModest(ClientConnection from, long nowNanos) {
    return connections == null
        || (from.isExclusive() && connections.hasHalfBurstLeft(from, nowNanos));
  }

  /**
   * Counts a request for the buyer whose hold token it shows.
   *
   * @return null when it may pass
   */
  @Nullable Excess tryAcquire(TokenLease lease, long nowNanos) {
    Buyer buyer = new Buyer(lease.workspace(), lease.buyer());
    long nanos = buyers == null ? 0 : buyers.tryAcquire(buyer, nowNanos);
    return nanos == 0 ? null : new Excess("this buyer", nanos, true);
  }
}
