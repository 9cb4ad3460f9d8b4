package io.seatkeeper.server.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestCountsTest {
  private static final String METRICS =
      """
      # HELP process_start_time_seconds Start time of the process since unix epoch.
      # TYPE process_start_time_seconds gauge
      process_start_time_seconds 1.76E9
      seatkeeper_http_requests_seconds_bucket{method="POST",route="/v1/x",status="201",le="0.1"} 7
      seatkeeper_http_requests_seconds_count{method="POST",route="/v1/x",status="201"} 10
      seatkeeper_http_requests_seconds_count{method="POST",route="/v1/x",status="409"} 4.0
      seatkeeper_http_requests_seconds_count{method="POST",route="/v1/x",status="503"} 2
      seatkeeper_http_requests_seconds_count{method="GET",route="/health/ready",status="503"} 99
      seatkeeper_http_requests_seconds_sum{method="POST",route="/v1/x",status="503"} 55
      """;

  @Test
  void shouldCountANodesResponsesAndFailures() {
    assertThat(RequestCounts.parse(METRICS)).isEqualTo(new RequestCounts(1.76E9, 16, 2));
  }

  @Test
  void shouldCountFromTheBeginningOfAnotherProcess() {
    RequestCounts first = new RequestCounts(1, 100, 3);

    assertThat(new RequestCounts(1, 150, 4).since(first)).isEqualTo(new RequestCounts(1, 50, 1));
    assertThat(new RequestCounts(2, 20, 0).since(first)).isEqualTo(new RequestCounts(2, 20, 0));
  }

  @Test
  void shouldFindANodeWorseOnlyWhenItClearlyFailsMoreThanBeforeAndThanTheOthers() {
    RequestCounts well = new RequestCounts(1, 1_000, 0);
    RequestCounts busy = new RequestCounts(1, 1_000, 100);

    assertThat(new RequestCounts(2, 1_000, 30).isWorseThan(well, well)).isTrue();
    assertThat(new RequestCounts(2, 1_000, 30).isWorseThan(busy, well)).as("as before").isFalse();
    assertThat(new RequestCounts(2, 1_000, 30).isWorseThan(well, busy)).as("as others").isFalse();
    assertThat(new RequestCounts(2, 1_000, 9).isWorseThan(well, well))
        .as("one in a hundred")
        .isFalse();
    assertThat(new RequestCounts(2, 6, 4).isWorseThan(well, well)).as("four are no rate").isFalse();
    assertThat(new RequestCounts(2, 0, 0).isWorseThan(well, well)).as("nobody asks").isFalse();
  }
}
