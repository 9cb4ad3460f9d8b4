package io.seatkeeper.testbed.night;

import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.server.cli.NumberBounds;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulates the night of a big on-sale behind a waiting room. */
@Command(
    name = "night",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Simulates the night of a big on-sale in memory: people join a waiting room for an hour, are"
          + " drawn, called and let in, and buy until the house is sold out.",
      "A fifth of them leave. The leader dies every two minutes, and voters' clocks are wrong. The"
          + " engine and what moves the door are those of a node.",
      "Pages look at the line as the real one does; a quarter of the people have a second device."
          + " It says which machine would break first, with and without a CDN; the night itself"
          + " goes on as if none did. The last line is JSON."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the house sold out, nobody overtook anybody, and holds were answered in time",
      "1:not so",
      "2:the command was not called right"
    })
public final class NightCommand implements Callable<Integer> {
  @Option(
      names = "--people",
      defaultValue = "10000000",
      description = "How many come (default: ${DEFAULT-VALUE}).")
  private int people;

  @Option(
      names = "--seats",
      defaultValue = "20000",
      description = "How many seats there are (default: ${DEFAULT-VALUE}).")
  private int seats;

  @Option(
      names = "--answers",
      paramLabel = "PER-SECOND",
      defaultValue = "1000",
      description = "What the nodes can answer to those inside (default: ${DEFAULT-VALUE}).")
  private int answers;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "How many nodes people join at (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--looks",
      paramLabel = "PER-SECOND",
      description = "Looks that one node answers; see bench line (default: ${DEFAULT-VALUE}).")
  private int looks = ClusterCapacityModel.USUAL.looks();

  @Option(
      names = "--joins",
      paramLabel = "PER-SECOND",
      description = "People who join at one node (default: ${DEFAULT-VALUE}).")
  private int joins = ClusterCapacityModel.USUAL.joins();

  @Option(
      names = "--handshakes",
      paramLabel = "PER-SECOND",
      description = "TLS handshakes of one node (default: ${DEFAULT-VALUE}, assumed).")
  private int handshakes = ClusterCapacityModel.USUAL.handshakes();

  @Option(
      names = "--gigabits",
      paramLabel = "PER-SECOND",
      description = "What one node's network sends (default: ${DEFAULT-VALUE}).")
  private int gigabits = ClusterCapacityModel.USUAL.gigabits();

  @Option(
      names = "--payments",
      paramLabel = "PER-SECOND",
      description = "Payments that the provider takes (default: ${DEFAULT-VALUE}).")
  private int payments = ClusterCapacityModel.USUAL.payments();

  @Option(names = "--seed", defaultValue = "1", description = "The same seed is the same night.")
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
    ClusterCapacityModel capacityModel =
        new ClusterCapacityModel(looks, joins, handshakes, gigabits, payments);
    OnSaleNightSimulation simulation =
        new OnSaleNightSimulation(
            new OnSaleNightSimulation.Options(people, seats, answers, nodes, seed, capacityModel),
            System.out::println);
    NightReport report = simulation.run();
    System.out.println(report.text());
    System.out.println(report.json());
    return report.ok() ? ExitCode.WELL : ExitCode.NOT_VERIFIED;
  }
}
