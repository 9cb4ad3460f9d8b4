package io.seatkeeper.server.payment.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.payment.pacing.LimitSharing;
import io.seatkeeper.server.payment.stripe.StripePacing.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that share an account, in simulated time. */
class StripePacingTest {
  private static final Duration STEP = Duration.ofMillis(10);
  private static final int STEPS_PER_EXCHANGE = 50;
  private static final int SETTLING_SECONDS = 10;
  private static final int SECONDS = 20;
  private static final double RUSH = 1e6;

  private final AtomicLong nanos = new AtomicLong();
  private final List<Node> nodes = new ArrayList<>();

  /** Starts payments at the pace that its limiters allow, as the payment queue does. */
  private final class Node {
    private final StripePacing pacing;
    private final StripeRateLimiter limiter;
    private final LimitSharing sharing;
    private double buyersPerSecond;
    private long begunNanos = nanos.get();
    private long arrived;
    private long sent;

    Node(int limit) {
      pacing = new StripePacing(limit, nanos::get);
      limiter = pacing.limiter(Endpoint.CREATE);
      sharing = new LimitSharing(mode -> mode == Mode.LIVE ? pacing : null);
    }

    void step() {
      long now = nanos.get();
      begunNanos = buyersPerSecond == 0 ? now : Math.max(begunNanos, now - 1_000_000_000);
      while (buyersPerSecond > 0 && begunNanos + intervalNanos() <= now) {
        begunNanos += intervalNanos();
        arrived = limiter.arrive();
      }
      while (sent < arrived && limiter.nanosUntil(sent + 1) == 0) {
        sent++;
      }
    }

    private long intervalNanos() {
      return Math.max(pacing.paymentInterval().toNanos(), (long) (1e9 / buyersPerSecond));
    }
  }

  private void start(int count, int limit, int busy) {
    IntStream.range(0, count).forEach(_ -> nodes.add(new Node(limit)));
    nodes.subList(0, busy).forEach(node -> node.buyersPerSecond = RUSH);
  }

  private void run(int seconds) {
    for (int step = 0; step < Duration.ofSeconds(seconds).dividedBy(STEP); step++) {
      if (step % STEPS_PER_EXCHANGE == 0) {
        // One after the other, so each works with some demands that are out of date.
        for (Node node : nodes) {
          node.sharing.measure();
          node.sharing.divide(
              nodes.stream()
                  .filter(otherNode -> otherNode != node)
                  .map(otherNode -> otherNode.sharing.demand())
                  .toList(),
              1);
        }
      }
      nanos.addAndGet(STEP.toNanos());
      nodes.forEach(Node::step);
    }
  }

  /** The calls a second of some nodes, once the shares have settled. */
  private double rateOf(List<Node> measured) {
    run(SETTLING_SECONDS);
    long before = measured.stream().mapToLong(node -> node.sent).sum();
    long beganNanos = nanos.get();
    run(SECONDS);
    long calls = measured.stream().mapToLong(node -> node.sent).sum() - before;
    return calls * 1e9 / (nanos.get() - beganNanos);
  }

  @ParameterizedTest
  @CsvSource({"1,500,1", "3,500,3", "3,500,2", "3,500,1", "3,25,3", "3,25,1", "9,500,1"})
  void shouldUseNearlyTheWholeLimitWhereverBuyersArrive(int count, int limit, int busy) {
    start(count, limit, busy);

    assertThat(rateOf(nodes)).isBetween(0.9 * limit, 1.0 * limit);
  }

  @Test
  void shouldTakeOverTheShareOfALostNode() {
    start(3, 500, 3);
    run(SETTLING_SECONDS);

    nodes.removeLast();

    assertThat(rateOf(nodes)).isBetween(450.0, 500.0);
  }

  @Test
  void shouldFollowBuyersToAnotherNode() {
    start(3, 500, 1);
    run(SETTLING_SECONDS);

    nodes.getFirst().buyersPerSecond = 0;
    nodes.getLast().buyersPerSecond = RUSH;

    assertThat(rateOf(nodes)).isBetween(450.0, 500.0);
  }

  @Test
  void shouldServeAQuietNodeInFullBesideARush() {
    start(3, 500, 1);
    nodes.getLast().buyersPerSecond = 20;

    assertThat(rateOf(List.of(nodes.getLast()))).isBetween(19.0, 21.0);
  }

  @Test
  void shouldSlowDownWhenStripeRejectsCalls() {
    start(1, 500, 0);
    Node node = nodes.getFirst();
    Duration before = node.pacing.paymentInterval();

    IntStream.range(0, 100).forEach(_ -> node.limiter.recordResponse(true));
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    node.limiter.recordResponse(true);

    assertThat(node.pacing.paymentInterval()).isGreaterThan(before);
  }

  @Test
  void shouldPaceRefundsAtStripesDefaultWhateverTheLimit() {
    assertThat(new StripePacing(500, nanos::get).limiter(Endpoint.REFUND).intervalNanos(1))
        .isEqualTo(new StripePacing(25, nanos::get).limiter(Endpoint.REFUND).intervalNanos(1));
  }

  @Test
  void shouldOfferChecksOnlyThisNodesShareOfTheReads() {
    start(3, 25, 3);

    run(SETTLING_SECONDS);

    assertThat(nodes.getFirst().pacing.ownReadsPerSecond()).isBetween(7, 8);
  }

  @Test
  void shouldHoldBackNewPaymentsWhileReadsPileUp() {
    StripePacing pacing = new StripePacing(25, nanos::get);
    Duration before = pacing.paymentInterval();

    IntStream.range(0, 1_000).forEach(_ -> pacing.limiter(Endpoint.READ).arrive());

    assertThat(pacing.paymentInterval()).isGreaterThan(before);
  }
}
