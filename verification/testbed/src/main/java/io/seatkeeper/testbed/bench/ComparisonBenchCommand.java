package io.seatkeeper.testbed.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.CommandException;
import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.server.cli.NumberBounds;
import io.seatkeeper.server.cli.ProgramBuild;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.comparison.BenchWorkload;
import io.seatkeeper.testbed.comparison.BenchmarkedSystemKind;
import io.seatkeeper.testbed.comparison.ComparisonBench;
import io.seatkeeper.testbed.comparison.ComparisonReport;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures Seatkeeper beside what people would build instead. */
@Command(
    name = "peers",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures Seatkeeper beside a table in PostgreSQL (behind a pool of 16 connections), scripts"
          + " in Redis (appendfsync always) and a bare HTTP handler that does nothing. All run on"
          + " this machine, on folders of their own, and do the same work in turn.",
      "postgres3 has two standbys, and answers when one of them has the change on disk. It is"
          + " compared with three nodes, the others with one.",
      "Needs PostgreSQL and Redis (Debian: apt install postgresql redis-server), and a machine with"
          + " nothing else to do. It takes a quarter of an hour or more."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:the command was not called right, or a system did not work"})
public final class ComparisonBenchCommand implements Callable<Integer> {
  private static final int MAX_CLIENTS = 5_000;

  @Option(
      names = "--work",
      split = ",",
      paramLabel = "WORK",
      defaultValue = "random2,bestAvailable2",
      description = "What they do: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private List<BenchWorkload> works = new ArrayList<>();

  @Option(
      names = "--system",
      split = ",",
      paramLabel = "SYSTEM",
      defaultValue = "postgres,postgres3,redis,seatkeeper1,seatkeeper3,bare",
      description = "Who is measured (default: ${DEFAULT-VALUE}).")
  private List<BenchmarkedSystemKind> systems = new ArrayList<>();

  @Option(
      names = "--clients",
      split = ",",
      paramLabel = "NUMBER",
      defaultValue = "16,64,256",
      description = "How many ask at once (default: ${DEFAULT-VALUE}).")
  private List<Integer> clients = new ArrayList<>();

  @Option(
      names = "--seconds",
      defaultValue = "4",
      description = "How long a window lasts (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Option(
      names = "--windows",
      defaultValue = "5",
      description = "How many windows each has; the medians count (default: ${DEFAULT-VALUE}).")
  private int windows;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "25",
      description =
          "How long each works before that (default: ${DEFAULT-VALUE}); up to ten times as long"
              + " while its JVMs compile.")
  private long warmSeconds;

  @Option(
      names = "--on-schedule",
      description =
          "Measures each also at half of what it did at most, with requests that come on schedule,"
              + " whatever it does: the times that people would feel.")
  private boolean onSchedule;

  @Option(
      names = "--ask-leader",
      description =
          "Clients ask only the leader of three nodes, as they ask only PostgreSQL's primary."
              + " Without it they ask all three.")
  private boolean askLeader;

  @Option(
      names = "--earlier",
      paramLabel = "JAR",
      description =
          "Measures one node of another build, too: what a change has brought. With --system"
              + " earlier3 it is three nodes.")
  private @Nullable Path earlier;

  @Option(names = "--json", paramLabel = "FILE", description = "Writes the figures there, too.")
  private @Nullable Path json;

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
            works.stream().distinct().toList(),
            systems.stream().distinct().toList(),
            clients.stream().distinct().toList(),
            seconds,
            windows,
            warmSeconds,
            onSchedule,
            askLeader,
            earlier == null ? ProgramBuild.STARTERS : ProgramBuild.at(earlier));
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      TemporaryFolder folder = cleanup.add(TemporaryFolder.create("seatkeeper-disk-"));
      long before = FsyncProbe.durableWritesPerSecond(folder.path());
      ComparisonReport report = new ComparisonBench(options, System.out::println).measure(cleanup);
      long after = FsyncProbe.durableWritesPerSecond(folder.path());
      System.out.println(report.text());
      System.out.printf(
          Locale.ROOT,
          "%n%d cores, shared with the clients; the disk makes %,d to %,d small writes a second"
              + " durable%n",
          Runtime.getRuntime().availableProcessors(),
          Math.min(before, after),
          Math.max(before, after));
      if (json != null) {
        Files.writeString(json, report.json() + "\n", UTF_8);
      }
      return ExitCode.WELL;
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }
}
