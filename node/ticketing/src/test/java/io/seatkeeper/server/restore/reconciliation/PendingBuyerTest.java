package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.restore.offline.RestoreFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class PendingBuyerTest {
  private static final String ADA = "{\"mail\":\"ada@example.org\"}";

  /** If the sale were discarded, nobody would know whom to notify and repay. */
  @Test
  void shouldNotEraseABuyerBeforeTheLaterSaleIsDecided(@TempDir Path directory) throws Exception {
    try (RestoreFixture scene = RestoreFixture.start(directory)) {
      scene.markRestorePoint();
      scene.buy("ada", "Stalls-A-1");
      scene.restore(false);

      assertThat(scene.server.post("/v1/people/removal", ADA).code()).isEqualTo("BUYER_UNSETTLED");

      scene.decide("apply");
      succeeded(scene.server.post("/v1/people/removal", ADA));
    }
  }
}
