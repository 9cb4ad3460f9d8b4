package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class OnSaleOptionsTest {
  private static final List<String> EVENTS = List.of("matinee", "soiree");

  @Test
  void shouldGiveEachFanOfEachEventAConnection() {
    assertThat(run(1_000, OnSaleOptions.ONE_EACH).withMaxConnections(1_000).splitByEvent(EVENTS))
        .extracting(OnSaleOptions::connections)
        .containsOnly(OnSaleOptions.ONE_EACH);
  }

  @Test
  void shouldLetFansShareWhereThereCannotBeOneForEach() {
    assertThat(run(1_001, OnSaleOptions.ONE_EACH).withMaxConnections(1_000).splitByEvent(EVENTS))
        .extracting(OnSaleOptions::connections)
        .containsOnly(500);
  }

  @Test
  void shouldShareTheRequestedNumberOfConnections() {
    assertThat(run(1_001, 128).withMaxConnections(1_000).connections()).isEqualTo(128);
  }

  private static OnSaleOptions run(int fans, int connections) {
    URI url = URI.create("http://127.0.0.1:1");
    return new OnSaleOptions(url, "matinee", "sk_test_x", fans, 1, 0, connections, 1, null);
  }
}
