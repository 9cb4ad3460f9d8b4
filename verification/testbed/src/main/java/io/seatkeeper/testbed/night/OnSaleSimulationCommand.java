package io.seatkeeper.testbed.night;

import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.server.cli.NumberBounds;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulates a big on-sale with a waiting room. */
@Command(
    name = "night",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Simulates a big on-sale in memory: people join a waiting room for an hour, get their"
          + " positions in a draw, are admitted, and buy until the event sells out.",
      "A fifth of them leave. The leader crashes every two minutes, and the voters' clocks are"
          + " skewed. The engine and the admission control are a node's real code.",
      "Simulated pages poll the queue like the real page, and a quarter of the people have a second"
          + " device. The report names the machine that would be overloaded first, with and without"
          + " a CDN; the simulation continues as if none were. The last line of output is JSON."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the event sold out, nobody jumped the queue, and holds met the latency target",
      "1:a target was missed",
      "2:invalid usage"
    })
public final class OnSaleSimulationCommand implements Callable<Integer> {
  @Option(
      names = "--people",
      defaultValue = "10000000",
      description = "Number of people who arrive (default: ${DEFAULT-VALUE}).")
  private int people;

  @Option(
      names = "--seats",
      defaultValue = "20000",
      description = "Number of seats (default: ${DEFAULT-VALUE}).")
  private int seats;

  @Option(
      names = "--dates",
      defaultValue = "1",
      description =
          "Dates of a tour, each with that many people and seats (default: ${DEFAULT-VALUE}).")
  private int dates;

  @Option(
      names = "--cells",
      defaultValue = "1",
      description =
          "Cells that share the dates, each with --answers and --nodes (default:"
              + " ${DEFAULT-VALUE}).")
  private int cells;

  @Option(
      names = "--answers",
      paramLabel = "PER-SECOND",
      defaultValue = "1000",
      description =
          "Requests from admitted visitors that the cluster can serve (default: ${DEFAULT-VALUE}).")
  private int answers;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "Number of nodes that accept joins (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--looks",
      paramLabel = "PER-SECOND",
      description =
          "Queue polls that one node can serve; see 'bench line' (default: ${DEFAULT-VALUE}).")
  private int looks = ClusterCapacityModel.USUAL.polls();

  @Option(
      names = "--joins",
      paramLabel = "PER-SECOND",
      description = "Queue joins that one node can serve (default: ${DEFAULT-VALUE}).")
  private int joins = ClusterCapacityModel.USUAL.joins();

  @Option(
      names = "--handshakes",
      paramLabel = "PER-SECOND",
      description =
          "TLS handshakes that one node can perform (default: ${DEFAULT-VALUE}, an assumption).")
  private int handshakes = ClusterCapacityModel.USUAL.handshakes();

  @Option(
      names = "--gigabits",
      paramLabel = "PER-SECOND",
      description = "Outbound bandwidth of one node (default: ${DEFAULT-VALUE}).")
  private int gigabits = ClusterCapacityModel.USUAL.gigabits();

  @Option(
      names = "--payments",
      paramLabel = "PER-SECOND",
      description = "Payments that the provider accepts (default: ${DEFAULT-VALUE}).")
  private int payments = ClusterCapacityModel.USUAL.payments();

  @Option(
      names = "--seed",
      defaultValue = "1",
      description = "Random seed. The same seed reproduces the same run.")
  private long seed;

  @Override
  public Integer call() {
    NumberBounds.check("--people", people, 1000, 100_000_000);
    NumberBounds.check("--seats", seats, 50, 200_000);
    NumberBounds.check("--answers", answers, 1, 1_000_000);
    NumberBounds.check("--nodes", nodes, 1, 100);
    NumberBounds.check("--looks", looks, 1, 100_000_000);
    NumberBounds.check("--joins", joins, 1, 100_000_000);
    NumberBounds.check("--handshakes", handshakes, 1, 100_000_000);
    NumberBounds.check("--gigabits", gigabits, 1, 10_000);
    NumberBounds.check("--payments", payments, 1, 1_000_000);
    NumberBounds.check("--dates", dates, 1, 1000);
    NumberBounds.check("--cells", cells, 1, Cell.MAX_CELLS);
    SimulatedTour tour = new SimulatedTour(dates, cells);
    if (dates > 1) {
      System.out.println(
          "The sales are those of one date, and the traffic that of a cell with "
              + tour.datesPerCell()
              + ".");
    }
    ClusterCapacityModel capacityModel =
        new ClusterCapacityModel(looks, joins, handshakes, gigabits, payments);
    OnSaleNightSimulation simulation =
        new OnSaleNightSimulation(
            new OnSaleNightSimulation.Options(
                people, seats, answers, nodes, seed, capacityModel, tour),
            System.out::println);
    OnSaleSimulationReport report = simulation.run();
    System.out.println(report.text());
    System.out.println(report.json());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }
}
