package io.seatkeeper.server.ratelimits;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.TestSeed;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rates, at given times. */
class RateBucketsTest {
  private static final long SECOND = 1_000_000_000;

  private final RateBuckets<String> buckets = new RateBuckets<>(new Rate(10, 5), 3);

  @Test
  void shouldLetABurstPassAndThenAnEvenPace() {
    for (int request = 0; request < 5; request++) {
      assertThat(buckets.tryAcquire("a", 0)).isZero();
    }
    assertThat(buckets.tryAcquire("a", 0)).isEqualTo(SECOND / 10);
    assertThat(buckets.tryAcquire("a", SECOND / 10 - 1)).isEqualTo(1);
    assertThat(buckets.tryAcquire("a", SECOND / 10)).isZero();
    assertThat(buckets.tryAcquire("a", SECOND / 10)).isEqualTo(SECOND / 10);
  }

  @Test
  void shouldNotCountRejectedRequests() {
    for (int request = 0; request < 50; request++) {
      buckets.tryAcquire("a", 0);
    }

    assertThat(buckets.tryAcquire("a", SECOND / 10)).isZero();
  }

  @Test
  void shouldCapTheBurstAfterAnyIdleTime() {
    buckets.tryAcquire("a", 0);

    int passed = 0;
    while (buckets.tryAcquire("a", 1000 * SECOND) == 0) {
      passed++;
    }

    assertThat(passed).isEqualTo(5);
  }

  @Test
  void shouldCountEachCallerByItself() {
    for (int request = 0; request < 6; request++) {
      buckets.tryAcquire("a", 0);
    }

    assertThat(buckets.tryAcquire("a", 0)).isPositive();
    assertThat(buckets.tryAcquire("b", 0)).isZero();
  }

  @Test
  void shouldEvictTheLeastRecentCallerWhenFull() {
    for (int request = 0; request < 6; request++) {
      buckets.tryAcquire("busy", 0);
    }

    for (int caller = 0; caller < 1000; caller++) {
      buckets.tryAcquire("caller " + caller, 0);
      assertThat(buckets.tryAcquire("busy", 0)).isPositive();
    }

    assertThat(buckets.size()).isEqualTo(3);
  }

  @Test
  void shouldWorkWhereTheClockWrapsAround() {
    long late = Long.MAX_VALUE - SECOND / 20;
    for (int request = 0; request < 5; request++) {
      assertThat(buckets.tryAcquire("a", late)).isZero();
    }

    assertThat(buckets.tryAcquire("a", late)).isEqualTo(SECOND / 10);
    assertThat(buckets.tryAcquire("a", late + SECOND / 10)).isZero();
    assertThat(buckets.tryAcquire("a", late + 10 * SECOND)).isZero();
  }

  static LongStream seeds() {
    return TestSeed.series(5);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldNeverLetMorePassThanBurstAndRateAllow(long seed) {
    Random random = new Random(seed);
    long now = 0;
    int passed = 0;

    while (now < 60 * SECOND) {
      now += random.nextLong(SECOND / 15);
      passed += buckets.tryAcquire("a", now) == 0 ? 1 : 0;
    }

    assertThat(passed).as("seed %d", seed).isBetween(500, 5 + 600 + 1);
  }
}
