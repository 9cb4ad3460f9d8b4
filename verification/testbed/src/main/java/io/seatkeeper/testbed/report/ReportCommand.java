package io.seatkeeper.testbed.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.testbed.harness.NodeLauncher;
import java.io.PrintWriter;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures this build, and prints the tables of the manual's performance page. */
@Command(
    name = "report",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures this build, and prints the machine and the tables of the manual's performance page"
          + " as Markdown. Progress goes to standard error.",
      "Each table comes from one run. A figure is the median of the run's turns, followed by their"
          + " range. It is marked as unreliable if a turn differs from the median by more than"
          + " half.",
      "Requires Linux, two cores, PostgreSQL, Redis and HAProxy (Debian: apt install postgresql"
          + " redis-server haproxy) and an otherwise idle machine. Takes about an hour."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every table was measured, whether or not its benchmark's targets were met",
      "2:invalid usage, or a benchmark failed; the others still run"
    })
public final class ReportCommand implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  @Parameters(
      paramLabel = "TABLE",
      completionCandidates = Names.class,
      description = "Tables to measure: ${COMPLETION-CANDIDATES} (default: all, in this order).")
  private List<String> names = List.of();

  @Option(
      names = "--quick",
      description = "Uses tiny sizes to check the command itself. The figures mean nothing.")
  private boolean quick;

  /** The benchmarks' names, for the help text. */
  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return knownNames().iterator();
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    CommandSpec command = Objects.requireNonNull(spec);
    List<Benchmark> benchmarks = select(command);
    // Markdown is UTF-8, whatever the locale.
    PrintWriter output = new PrintWriter(System.out, true, UTF_8);
    if (quick) {
      output.println("**This is a quick check of the command. Its figures mean nothing.**\n");
    }
    return NodeLauncher.runCommand(
        "seatkeeper-disk-",
        launcher -> {
          output.println(
              MachineDescription.markdown(command.root().version()[0], launcher.folder()));
          List<String> failures =
              new ReportRunner(quick, output::println, System.err::println).run(benchmarks);
          if (!failures.isEmpty()) {
            throw new CommandException(
                ExitCode.USAGE, "Failed: " + String.join(", ", failures) + ".");
          }
          return ExitCode.OK;
        });
  }

  private List<Benchmark> select(CommandSpec command) {
    for (String name : names) {
      if (!knownNames().contains(name)) {
        throw new ParameterException(
            command.commandLine(),
            "Unknown table '" + name + "': choose from " + String.join(", ", knownNames()));
      }
    }
    return Benchmark.ALL.stream()
        .filter(benchmark -> names.isEmpty() || names.contains(benchmark.name()))
        .toList();
  }

  private static List<String> knownNames() {
    return Benchmark.ALL.stream().map(Benchmark::name).toList();
  }
}
