package io.seatkeeper.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class GzipTest {
  @Test
  void shouldAcceptAnyWeightAboveZero() {
    assertThat(List.of("gzip", "br;q=0, GZIP", "gzip;q=0.01, br", "gzip; q=1"))
        .allMatch(Gzip::isAccepted);
  }

  @Test
  void shouldNotAcceptAnAbsentOrExcludedEncoding() {
    assertThat(Arrays.asList(null, "br", "gzip;q=0", "gzip ; q=0.000 , br"))
        .noneMatch(Gzip::isAccepted);
  }
}
