package io.seatkeeper.server.personaldata.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NotifiedStateTest {
  @Test
  void shouldKeepARefundThatWasReportedWhileANewDateWasBeingAnnounced() {
    NotifiedState refunded = new NotifiedState(1, 2500);
    Buyer buyer =
        new Buyer(
            "gala",
            "K7",
            "Ada",
            "ada@example.org",
            "en",
            true,
            List.of(),
            false,
            refunded,
            null,
            null,
            null);
    Map<String, String> starts = Map.of("gala", "2099-03-05T19:30:00Z");
    BuyerMail announcement = new BuyerMail(BuyerMail.EVENT_CHANGED, 1, MailState.SENT, "", "");

    Buyer after = buyer.withMailResult(announcement, new NotifiedState(2, 0, starts));

    assertThat(after.told()).isEqualTo(new NotifiedState(1, 2500, starts));
  }
}
