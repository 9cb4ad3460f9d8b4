package io.seatkeeper.server.payment.disputes;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.Dispute.Kind;
import io.seatkeeper.server.payment.Dispute.State;
import io.seatkeeper.server.payment.disputes.DisputeBodies.KeptDispute;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports of a dispute can arrive in any order. */
class KeptDisputeTest {
  @ParameterizedTest
  @CsvSource({
    "CHARGEBACK, OPEN, INQUIRY, OPEN, true",
    "CHARGEBACK, OPEN, INQUIRY, WON, true",
    "PREVENTED, LOST, INQUIRY, WON, true",
    "PREVENTED, LOST, PREVENTED, WON, true",
    ", LOST, INQUIRY, WON, true",
    "INQUIRY, WON, INQUIRY, OPEN, true",
    "CHARGEBACK, LOST, CHARGEBACK, OPEN, true",
    "CHARGEBACK, LOST, CHARGEBACK, WON, false",
    "INQUIRY, WON, CHARGEBACK, OPEN, false",
    ", OPEN, INQUIRY, WON, false"
  })
  void shouldIgnoreOnlyAReportOfAnEarlierStage(
      @Nullable Kind keptKind, State keptState, Kind kind, State state, boolean ignored) {
    KeptDispute kept =
        new KeptDispute(
            "gala", "A", "pi_1", keptState, "", 1, "EUR", "", null, null, null, keptKind);

    assertThat(kept.supersedes(new Dispute("du_1", "pi_1", state, "", 1, "EUR", 0, null, kind)))
        .isEqualTo(ignored);
  }
}
