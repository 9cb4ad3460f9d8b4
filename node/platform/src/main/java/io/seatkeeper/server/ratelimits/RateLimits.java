package io.seatkeeper.server.ratelimits;

import io.seatkeeper.server.requests.TrustedProxies;
import java.util.function.IntPredicate;

/**
 * The API's rate limits, and how callers are identified for them. Secret keys are exempt.
 *
 * @param liveBuyer for one buyer, where a live workspace is asked: whoever shows one hold token or,
 *     without any, has one connection
 * @param liveAddress for one address there, behind which thousands may be
 * @param liveTokens how many hold tokens one address may get there
 * @param testAddress for one address, where a test workspace is asked: simulated fans come from one
 * @param publicKey for all who show one public key, together
 * @param admission for all purchases that begin at this node, whoever asks and with which key
 * @param proxies whose word is taken for the address behind them
 * @param signedBuyers whether buyers of a live workspace are those whom its shop has signed;
 *     otherwise each hold token may be a buyer of its own
 */
public record RateLimits(
    Rate liveBuyer,
    Rate liveAddress,
    Rate liveTokens,
    Rate testAddress,
    Rate publicKey,
    Rate admission,
    TrustedProxies proxies,
    boolean signedBuyers) {
  /**
   * The defaults: thirty a second for a buyer on live, a hundred at once, and for an address far
   * more than a mobile network's gateway brings.
   */
  public static final RateLimits DEFAULT =
      new RateLimits(
          new Rate(30, 100),
          new Rate(5_000, 50_000),
          new Rate(2_000, 20_000),
          new Rate(0, 100),
          new Rate(0, 1000),
          new Rate(0, 1000),
          TrustedProxies.NONE,
          false);

  /** Returns a copy that trusts connections to the ports for gateways and other cells. */
  public RateLimits withGatewaysAt(IntPredicate ports) {
    return new RateLimits(
        liveBuyer,
        liveAddress,
        liveTokens,
        testAddress,
        publicKey,
        admission,
        proxies.andGatewaysAt(ports),
        signedBuyers);
  }
}
