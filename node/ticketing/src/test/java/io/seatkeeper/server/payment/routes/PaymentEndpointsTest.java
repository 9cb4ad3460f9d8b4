package io.seatkeeper.server.payment.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import org.junit.jupiter.api.Test;

class PaymentEndpointsTest {
  @Test
  void shouldNotReportNotExecutedWhenAPaymentStopsHalfWay() {
    Problem problem = PaymentEndpoints.toPaymentProblem(Problems.overloaded(1).toException());

    assertThat(problem.status()).isEqualTo(504);
    assertThat(problem.code()).isEqualTo("OUTCOME_UNKNOWN");
    assertThat(problem.detail()).doesNotContain("Nothing was executed");
  }
}
