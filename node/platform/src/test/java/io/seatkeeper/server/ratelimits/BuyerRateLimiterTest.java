package io.seatkeeper.server.ratelimits;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.server.requests.ClientConnection;
import io.seatkeeper.server.requests.TrustedProxies;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

/** Who may ask how often, at given times. */
class BuyerRateLimiterTest {
  private static final long SECOND = 1_000_000_000;
  private static final InetAddress GATEWAY = InetAddress.ofLiteral("198.51.100.7");
  private static final InetAddress ELSEWHERE = InetAddress.ofLiteral("198.51.100.8");
  private static final int PURCHASE = 12;

  private final BuyerRateLimiter usual = limits(RateLimits.DEFAULT);

  private static BuyerRateLimiter limits(RateLimits limits) {
    return new BuyerRateLimiter(limits.liveBuyer(), limits.liveAddress(), limits.liveTokens());
  }

  private static ClientConnection from(InetAddress address, int port) {
    return new ClientConnection(address, port);
  }

  private static boolean buys(BuyerRateLimiter limits, ClientConnection buyer, long nowNanos) {
    boolean passed = limits.tryAcquire(buyer, true, nowNanos) == null;
    for (int request = 1; request < PURCHASE; request++) {
      passed &= limits.tryAcquire(buyer, false, nowNanos) == null;
    }
    return passed;
  }

  @Test
  void shouldLetThousandsBuyAtOnceBehindOneAddress() {
    for (int port = 1; port <= 4000; port++) {
      assertThat(buys(usual, from(GATEWAY, port), 0)).as("buyer %d", port).isTrue();
    }
  }

  @Test
  void shouldLimitOneConnectionAndNobodyElseAtItsAddress() {
    ClientConnection greedy = from(GATEWAY, 1);
    int passed = 0;
    while (usual.tryAcquire(greedy, false, 0) == null) {
      passed++;
    }

    assertThat(passed).isEqualTo(100);
    assertThat(buys(usual, from(GATEWAY, 2), 0)).isTrue();
    assertThat(usual.tryAcquire(greedy, false, SECOND)).isNull();
  }

  @Test
  void shouldLimitABuyerOverAllConnectionsAndTokensOfTheirs() {
    int passed = 0;
    while (usual.tryAcquire(new TokenLease(passed + 1, "hall", 0, "anna"), 0) == null) {
      passed++;
    }

    assertThat(passed).isEqualTo(100);
    assertThat(usual.tryAcquire(new TokenLease(1, "hall", 0, "bert"), 0)).isNull();
    assertThat(usual.tryAcquire(new TokenLease(1, "other hall", 0, "anna"), 0)).isNull();
  }

  @Test
  void shouldReserveCapacityAtAnAddressForLightCallers() {
    BuyerRateLimiter narrow =
        new BuyerRateLimiter(new Rate(30, 100), new Rate(100, 1000), Rate.UNLIMITED);
    for (int round = 0; round < 100; round++) {
      for (int port = 1; port <= 10; port++) {
        narrow.tryAcquire(from(GATEWAY, port), false, 0);
      }
    }

    assertThat(narrow.tryAcquire(from(GATEWAY, 1), false, 0)).isNotNull();
    assertThat(buys(narrow, from(GATEWAY, 11), 0)).isTrue();
  }

  @Test
  void shouldCountTheHoldTokensThatAnAddressGets() {
    BuyerRateLimiter few = new BuyerRateLimiter(Rate.UNLIMITED, Rate.UNLIMITED, new Rate(10, 40));
    int grantCount = 0;
    while (few.tryAcquire(from(GATEWAY, grantCount + 1), true, 0) == null) {
      grantCount++;
    }

    assertThat(grantCount).isEqualTo(40);
    assertThat(few.tryAcquireToken(from(GATEWAY, 1), 0)).isNotNull();
    assertThat(few.tryAcquire(from(GATEWAY, 1), false, 0)).isNull();
    assertThat(few.tryAcquire(from(ELSEWHERE, 1), true, 0)).isNull();
  }

  @Test
  void shouldLimitCallersOnASharedConnectionByAddressOnly() {
    for (int request = 0; request < 10_000; request++) {
      assertThat(usual.tryAcquire(from(GATEWAY, 0), false, 0)).isNull();
    }
  }

  @Test
  void shouldCountOnlyTheAddressWhenItIsTheOnlyLimit() {
    RateLimits old =
        new RateLimits(
            Rate.UNLIMITED,
            new Rate(30, 100),
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            Rate.UNLIMITED,
            TrustedProxies.NONE,
            false);
    BuyerRateLimiter byAddress = limits(old);
    int passed = 0;
    while (byAddress.tryAcquire(from(GATEWAY, passed % 7), true, 0) == null) {
      passed++;
    }

    assertThat(passed).isEqualTo(100);
  }
}
