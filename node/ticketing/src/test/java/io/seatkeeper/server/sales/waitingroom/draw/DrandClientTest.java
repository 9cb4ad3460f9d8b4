package io.seatkeeper.server.sales.waitingroom.draw;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.seatkeeper.server.webhooks.client.WebhookUrlPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DrandClientTest {
  @Test
  void shouldTakeTheRoundFromTheFirstRelayThatHasAValidOne() throws Exception {
    try (TestBeacon lying = new TestBeacon();
        TestBeacon honest = new TestBeacon();
        WebhookClient http =
            new WebhookClient(
                WebhookUrlPolicy.allowingHosts(List.of("127.0.0.1")), TimeSource.SYSTEM)) {
      lying.lie();
      String empty = lying.beacon().url() + "/nothing";
      List<String> relays = List.of(empty, lying.beacon().url(), honest.beacon().url());

      byte[] value =
          new DrandClient(http, TimeSource.SYSTEM)
              .awaitRound(lying.beacon(), relays, 7, () -> true);

      assertThat(value).isEqualTo(TestBeacon.valueOf(7));
    }
  }

  @Test
  void shouldUseOtherRelaysOnlyForTheDefaultAddress() {
    DrandBeacon quicknet = DrandBeacon.QUICKNET;
    String chain = quicknet.url().substring(quicknet.url().lastIndexOf('/'));
    DrandBeacon mirror = new DrandBeacon("https://mirror.example", quicknet.publicKey(), 1, 3);

    assertThat(quicknet.relays())
        .startsWith(quicknet.url(), "https://drand.cloudflare.com" + chain);
    assertThat(mirror.relays()).containsExactly("https://mirror.example");
  }
}
