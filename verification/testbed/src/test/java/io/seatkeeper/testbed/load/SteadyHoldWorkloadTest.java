package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.testsupport.Until;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class SteadyHoldWorkloadTest {
  private static final long TIMEOUT_MILLIS = 20_000;

  @Test
  void shouldMeasureHowLongNobodyGotAHold() throws Exception {
    try (FakeNode node = new FakeNode(40, 0, FakeNode.Fault.BROKEN_CONNECTIONS);
        FakeReplica door = new FakeReplica(node);
        SteadyHoldWorkload workload =
            SteadyHoldWorkload.start(options(List.of(door.url(), node.url()), 4))) {
      workload.awaitEveryClient(TIMEOUT_MILLIS);
      workload.mark();
      long startNanos = System.nanoTime();
      // Nobody is answered while somebody else has the node.
      long heldNanos;
      synchronized (node) {
        // Responses that are already on their way would shorten the gap.
        Until.holds(
            "the clients wait",
            () -> {
              workload.mark();
              return workload.longestGapMillis() > 300;
            });
        heldNanos = node.stand(300);
      }
      long freeNanos = System.nanoTime();

      workload.awaitEveryClient(TIMEOUT_MILLIS);

      double elapsedMillis = (System.nanoTime() - startNanos) / 1e6;
      assertThat(workload.longestGapMillis()).isBetween(heldNanos / 1e6, elapsedMillis + 1_000);

      workload.mark();
      workload.awaitEveryClient(TIMEOUT_MILLIS);
      double gapMillis = workload.longestGapMillis();
      assertThat(gapMillis).isLessThanOrEqualTo((System.nanoTime() - freeNanos) / 1e6);
    }
  }

  @Test
  void shouldContinueThroughTheReachableNodes() throws Exception {
    try (FakeNode node = new FakeNode(40, 0, FakeNode.Fault.OVERLOADED);
        FakeReplica door = new FakeReplica(node);
        SteadyHoldWorkload workload =
            SteadyHoldWorkload.start(options(List.of(door.url(), node.url()), 4))) {
      workload.awaitEveryClient(TIMEOUT_MILLIS);

      door.stop();

      workload.awaitEveryClient(TIMEOUT_MILLIS);
      assertThat(door.requests()).isPositive();
    }
  }

  @Test
  void shouldReportARejectedClient() throws Exception {
    try (FakeNode node = new FakeNode(40, 0, FakeNode.Fault.NONE);
        SteadyHoldWorkload workload = SteadyHoldWorkload.start(options(List.of(node.url()), 1))) {
      Until.holds("the seats are sold between a release and the next hold", node::sellOut);

      assertThatExceptionOfType(OnSaleException.class)
          .isThrownBy(() -> workload.awaitEveryClient(TIMEOUT_MILLIS))
          .withMessageContaining("OBJECT_NOT_FREE");
    }
  }

  @Test
  void shouldReportThatTheVenueIsTooSmall() throws Exception {
    try (FakeNode node = new FakeNode(7, 0, FakeNode.Fault.NONE)) {
      assertThatExceptionOfType(OnSaleException.class)
          .isThrownBy(() -> SteadyHoldWorkload.start(options(List.of(node.url()), 4)))
          .withMessageContaining("need 8 free seats, the event has 7");
    }
  }

  private static SteadyHoldWorkload.Options options(List<URI> urls, int clients) {
    return new SteadyHoldWorkload.Options(urls, FakeNode.EVENT, FakeNode.KEY, clients, 1);
  }
}
