package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Measures how a node behaves under overload. */
@Command(
    name = "overload",
    mixinStandardHelpOptions = true,
    description = {
      "Measures how many seats a node sells under overload. Finds its peak rate of seats per"
          + " second, then sends three and ten times the buyers needed for that rate. A period of"
          + " normal load precedes and follows each overload phase.",
      "Buyers arrive on schedule regardless of the node's responses (open loop). Each starts a"
          + " purchase of two seats, thinks briefly, and sends name, address and the test card."
          + " Rejected buyers retry when the node tells them to. No emails are sent.",
      "The node runs on one core with no limit configured, and the load generator on another."
          + " Requires Linux and two cores."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:at three times the peak rate, sales reach at least 0.85 of it, and every request succeeds"
          + " or is told when to retry within 2 s",
      "1:a target was missed",
      "2:invalid usage, or the node failed"
    })
public final class OverloadBenchCommand implements Callable<Integer> {
  private static final OverloadBench.Options OPTIONS =
      new OverloadBench.Options(
          /* warmSeconds= */ 240, /* seconds= */ 20, /* turns= */ 1, /* connections= */ 4_000);

  @Override
  public Integer call() throws InterruptedException {
    return NodeLauncher.runCommand("seatkeeper-overload-", OverloadBenchCommand::measure);
  }

  private static int measure(NodeLauncher launcher)
      throws OnSaleException, IOException, InterruptedException {
    OverloadReport report =
        new OverloadBench(OPTIONS, launcher, System.out::println).measure().first();
    System.out.println(report.text());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }
}
