package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.comparison.BenchmarkedSystemKind;
import io.seatkeeper.testbed.comparison.ComparisonBench;
import io.seatkeeper.testbed.comparison.ComparisonReport;
import io.seatkeeper.testbed.harness.NodeLauncher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks Seatkeeper against typical home-grown alternatives. */
@Command(
    name = "peers",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Benchmarks Seatkeeper against a PostgreSQL table (with a pool of 16 connections) and Redis"
          + " scripts (appendfsync always). All run on this machine, and take turns. Each client"
          + " holds and releases two random seats out of 50,000.",
      "postgres3 has two standbys and responds once one of them has the change on disk. It is"
          + " compared with three nodes, the other systems with one.",
      "Requires PostgreSQL and Redis (Debian: apt install postgresql redis-server) and an otherwise"
          + " idle machine. Takes 15 minutes or more."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:invalid usage, or a system failed"})
public final class ComparisonBenchCommand implements Callable<Integer> {
  private static final int MAX_CLIENTS = 5_000;

  @Option(
      names = "--system",
      split = ",",
      paramLabel = "SYSTEM",
      defaultValue = "postgres,postgres3,redis,seatkeeper1,seatkeeper3",
      description = "Systems to benchmark (default: ${DEFAULT-VALUE}).")
  private List<BenchmarkedSystemKind> systems = new ArrayList<>();

  @Option(
      names = "--clients",
      split = ",",
      paramLabel = "NUMBER",
      defaultValue = "16,64,256",
      description = "Number of concurrent clients (default: ${DEFAULT-VALUE}).")
  private List<Integer> clients = new ArrayList<>();

  @Option(
      names = "--seconds",
      defaultValue = "4",
      description = "Duration of a measurement window (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Option(
      names = "--windows",
      defaultValue = "5",
      description =
          "Number of windows per system; medians are reported (default: ${DEFAULT-VALUE}).")
  private int windows;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "25",
      description =
          "Warm-up time per system (default: ${DEFAULT-VALUE}); up to ten times as long while its"
              + " JVMs are still compiling.")
  private long warmSeconds;

  @Option(
      names = "--earlier",
      paramLabel = "JAR",
      description =
          "Also benchmarks one node of another build, to show the effect of a change. With --system"
              + " earlier3, three nodes.")
  private @Nullable Path earlier;

  @Override
  public Integer call() throws InterruptedException {
    clients.forEach(number -> NumberBounds.check("--clients", number, 1, MAX_CLIENTS));
    NumberBounds.check("--seconds", seconds, 1, 3_600);
    NumberBounds.check("--windows", windows, 1, 1_000);
    NumberBounds.check("--warm", warmSeconds, 0, 3_600);
    boolean named =
        systems.contains(BenchmarkedSystemKind.EARLIER)
            || systems.contains(BenchmarkedSystemKind.EARLIER3);
    if (earlier != null && !named) {
      systems.add(BenchmarkedSystemKind.EARLIER);
    } else if (earlier == null && named) {
      throw new CommandException(ExitCode.USAGE, "Name the other build with --earlier.");
    }
    ComparisonBench.Options options =
        new ComparisonBench.Options(
            systems.stream().distinct().toList(),
            clients.stream().distinct().toList(),
            seconds,
            windows,
            warmSeconds,
            earlier == null ? ProgramClasspath.STARTERS : ProgramClasspath.at(earlier));
    return NodeLauncher.runCommand(
        "seatkeeper-disk-",
        launcher -> {
          long before = FsyncProbe.durableWritesPerSecond(launcher.folder());
          ComparisonReport report =
              new ComparisonBench(options, System.out::println).measure(launcher.cleanup());
          System.out.println(report.text());
          System.out.println(FsyncProbe.describeMachine(before, launcher.folder()));
          return ExitCode.OK;
        });
  }
}
