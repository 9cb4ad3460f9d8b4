package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayConfigTest {
  @ParameterizedTest
  @CsvSource({
    "614, 131072, 19648",
    "614, 20000, 15000",
    "8192, 131072, 98304",
    "16, 1024, 512",
  })
  void shouldLimitWatchersByHeapAndFileDescriptors(long heapMegabytes, long files, int watchers) {
    assertThat(GatewayConfig.defaultMaxWatchers(heapMegabytes * 1024 * 1024, files))
        .isEqualTo(watchers);
  }
}
