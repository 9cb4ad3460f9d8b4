package io.seatkeeper.testbed.report;

import io.seatkeeper.testbed.bench.FailoverBench;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.report.Table.Row;
import java.io.IOException;
import java.util.List;

/** The pause in sales when the leader changes. */
final class FailoverTable {
  private FailoverTable() {}

  static List<Table> measure(RunContext run)
      throws IOException, OnSaleException, InterruptedException {
    int turns = run.size(7, 2);
    LocalCluster cluster = run.startCluster(3);
    FailoverBench.Gaps gaps =
        FailoverBench.measureGaps(
            cluster, turns, /* freezes= */ turns, run.size(25, 1), run.progress());
    return List.of(
        new Table(
            "Failover",
            "The longest gap between acknowledged holds; three nodes, "
                + turns
                + " turns. "
                + RunContext.COMPILER_NOTE,
            List.of("Milliseconds"),
            List.of(
                Row.of("Leader killed", new Spread(gaps.kills())),
                Row.of("Leader frozen", new Spread(gaps.freezes())),
                Row.of("Planned transfer", new Spread(gaps.transfers())))));
  }
}
