package io.seatkeeper.server.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.server.problem.ProblemException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class OperatorsOrderTest {
  @Test
  void shouldReportAnUnknownOutcomeForAnOrderWithoutAResponse() {
    Runnable order =
        () -> {
          throw new PeerUnreachableException("n2 does not answer.", new TimeoutException());
        };

    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> ClusterEndpoints.runAdminCall(order))
        .satisfies(rejection -> assertThat(rejection.problem().status()).isEqualTo(504));
  }

  @Test
  void shouldReportThatAnOrderWasRejected() {
    Runnable order =
        () -> {
          throw new PeerRejectedException("n2 is behind.");
        };

    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> ClusterEndpoints.runAdminCall(order))
        .satisfies(rejection -> assertThat(rejection.problem().status()).isEqualTo(409));
  }
}
