package io.seatkeeper.server.cells;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.testsupport.Started;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CellCallTest {
  @Started private TestServer server;

  @Test
  void shouldRunACallHereOnlyIfItIsForThisCell() throws InterruptedException {
    Cells cells = new Cells(server.router(), null, server.time());
    AtomicInteger runs = new AtomicInteger();
    CellCall<Empty, Empty> call =
        cells.define(
            "count",
            Empty.class,
            Empty.class,
            request -> {
              runs.incrementAndGet();
              return request;
            });

    call.on(cells.here(), new Empty());

    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> call.on(cells.here() + 1, new Empty()))
        .withMessageContaining("was removed");
    assertThat(runs).hasValue(1);
  }
}
