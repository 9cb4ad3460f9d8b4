package io.seatkeeper.testbed.report;

import io.seatkeeper.testbed.bench.OverloadBench;
import io.seatkeeper.testbed.bench.OverloadReport.Phase;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.report.Table.Row;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** A node on one core, with three and ten times as many buyers as it can serve. */
final class OverloadTable {

  private OverloadTable() {}

  static List<Table> measure(RunContext run)
      throws IOException, OnSaleException, InterruptedException {
    OverloadBench.Options options =
        new OverloadBench.Options(
            run.size(180, 0), run.size(10, 2), run.size(3, 1), run.size(4_000, 200));
    return List.of(
        table(options, new OverloadBench(options, run.launcher(), run.progress()).measure()));
  }

  static Table table(OverloadBench.Options options, OverloadBench.Turns turns) {
    String caption =
        String.format(
            Locale.ROOT,
            "One node on one core; %,d connections, %d turns of %d s.",
            options.connections(),
            options.turns(),
            options.seconds());
    boolean generatorWasLimit =
        Stream.concat(turns.three().stream(), turns.ten().stream())
            .anyMatch(phase -> phase.during().senderWasLimit());
    int observedSeconds = turns.three().getFirst().after().seconds().size();
    return new Table(
        "Overload",
        generatorWasLimit
            ? caption + " The load generator could not always send the full load."
            : caption,
        List.of("3× load", "10× load"),
        List.of(
            row("Peak seats/s", turns, Phase::peak),
            row("Sales, % of peak", turns, phase -> 100 * phase.shareOfPeak()),
            row(
                "Unanswered within 2 s",
                turns,
                phase -> (double) phase.during().buyers().unanswered()),
            row("Payment p99, ms", turns, phase -> phase.during().bookings().p99Millis()),
            row(
                "Recovery, s (" + observedSeconds + " means none seen)",
                turns,
                Phase::normalAfterSeconds)));
  }

  private static Row row(String label, OverloadBench.Turns turns, ToDoubleFunction<Phase> figure) {
    return Row.of(label, Spread.of(turns.three(), figure), Spread.of(turns.ten(), figure));
  }
}
