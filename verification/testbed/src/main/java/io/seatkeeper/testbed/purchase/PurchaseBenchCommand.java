package io.seatkeeper.testbed.purchase;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.harness.NodeLauncher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks complete purchases beside PostgreSQL. */
@Command(
    name = "purchase",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Benchmarks complete purchases of two seats: one request that holds them and opens the order,"
          + " one with the buyer and the test card, then tickets, webhook, and an email with a"
          + " PDF.",
      "seatkeeper1 is one node. It is compared with postgres, which runs the steps up to the"
          + " payment as transactions, and with service1, a thin HTTP service on PostgreSQL that"
          + " takes the same two requests.",
      "haproxy3 and gateway3 are three nodes behind HAProxy and behind a gateway. They are compared"
          + " with postgres3 and service3, which have two standbys; service3 is behind HAProxy.",
      "Requires PostgreSQL and HAProxy (Debian: apt install postgresql haproxy) and an otherwise"
          + " idle machine. Takes about 40 minutes on two cores."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:invalid usage, or a system failed"})
public final class PurchaseBenchCommand implements Callable<Integer> {

  @Option(
      names = "--system",
      split = ",",
      paramLabel = "SYSTEM",
      defaultValue = "postgres,service1,seatkeeper1,postgres3,service3,haproxy3,gateway3",
      description = "Systems to benchmark (default: ${DEFAULT-VALUE}).")
  private List<PurchaseSystem> systems = List.of();

  @Option(
      names = "--workload",
      split = ",",
      paramLabel = "WORKLOAD",
      defaultValue = "random",
      description =
          "One or both of random (seats that nobody else wants) and best (everybody wants the best"
              + " available seats). They take turns (default: ${DEFAULT-VALUE}).")
  private List<PurchaseWorkload> workloads = List.of();

  @Option(
      names = "--paid-only",
      description =
          "Measures only up to the payment, which is quicker. Emails and webhooks are still sent,"
              + " and arrive before the next system's turn.")
  private boolean paidOnly;

  @Option(
      names = "--purchases",
      defaultValue = "5000",
      description = "Purchases in each measurement (default: ${DEFAULT-VALUE}).")
  private int purchases;

  @Option(
      names = "--turns",
      defaultValue = "5",
      description =
          "Measurements of each system; medians are reported (default: ${DEFAULT-VALUE}).")
  private int turns;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "180",
      description =
          "The longest warm-up of each system (default: ${DEFAULT-VALUE}). It ends earlier once"
              + " the JVMs have stopped compiling.")
  private int warmSeconds;

  @Option(
      names = "--earlier",
      paramLabel = "JAR",
      description = "Also benchmarks one node of another build, to show the effect of a change.")
  private @Nullable Path earlier;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--purchases", purchases, 1, 50_000);
    NumberBounds.check("--turns", turns, 1, 100);
    NumberBounds.check("--warm", warmSeconds, 0, 3_600);
    Set<PurchaseSystem> selection = EnumSet.copyOf(systems);
    if (earlier != null) {
      selection.add(PurchaseSystem.EARLIER);
    } else if (selection.contains(PurchaseSystem.EARLIER)) {
      throw new CommandException(ExitCode.USAGE, "Name the other build with --earlier.");
    }
    PurchaseBench.Options options =
        new PurchaseBench.Options(
            purchases,
            turns,
            Duration.ofSeconds(warmSeconds),
            workloads.stream().distinct().toList(),
            paidOnly,
            !paidOnly);
    return NodeLauncher.runCommand(
        "seatkeeper-disk-",
        launcher -> {
          long before = FsyncProbe.durableWritesPerSecond(launcher.folder());
          List<PurchaseTarget> targets =
              new PurchaseSetup(earlier, System.out::println).start(selection, launcher.cleanup());
          List<PurchaseReport> reports =
              new PurchaseBench(options, System.out::println).measure(targets);
          reports.forEach(report -> System.out.println(report.text()));
          if (targets.stream().anyMatch(item -> item.deployment() instanceof PostgresDeployment)) {
            System.out.printf("%n%s%n", PurchaseReport.PEERS);
          }
          System.out.println(FsyncProbe.describeMachine(before, launcher.folder()));
          return ExitCode.OK;
        });
  }
}
