package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Rehearses an on-sale under fault injection, on a cluster that it starts. */
@Command(
    name = "rehearse",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Starts a cluster on this machine and runs a sale while injecting seeded faults into its"
          + " nodes, one at a time: killed and paused processes, network partitions, wall clock"
          + " jumps, full disks, lost data directories, torn log writes and replaced machines. At"
          + " most a minority of the nodes is down at any time. A node and shards are added in"
          + " between.",
      "With --faults payment, buyers also pay by card through a fake Stripe that misbehaves, and"
          + " nodes are killed as well.",
      "Then verifies the sale from the client side, compares the nodes' states and checks every"
          + " buyer's history. See docs/internals/testing.md for details.",
      "Faults that this machine or user cannot inject are skipped and reported."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all guarantees held",
      "1:a guarantee was violated; the report says which",
      "2:invalid usage, or the cluster did not start"
    })
public final class RehearseCommand implements Callable<Integer> {
  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--seconds",
      defaultValue = "120",
      description = "How long to sell (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Option(
      names = "--least-faults",
      paramLabel = "NUMBER",
      description =
          "Extends the sale by up to a minute until this many faults have been injected. Slow"
              + " machines need more time per fault.")
  private int minFaults;

  @Option(
      names = "--fans",
      defaultValue = "240",
      description = "Number of concurrent buyers (default: ${DEFAULT-VALUE}).")
  private int fans;

  @Option(
      names = "--seed",
      description = "Random seed for the faults and the buyers (default: a new one each run).")
  private @Nullable Long seed;

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "KIND",
      description =
          "Kinds of fault: kill, pause, cut, clock, disk, replace, add-node, add-shard (default:"
              + " all of these), and payment, which cannot be combined with cut.")
  private List<String> faults = List.of();

  @Option(names = "--waiting-room", description = "Sends all buyers through a waiting room.")
  private boolean waitingRoom;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Writes the report as one JSON object.")
  private @Nullable Path json;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Writes the report as an HTML page (default: rehearsal.html next to the JSON file; none"
              + " without --json).")
  private @Nullable Path report;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Empty directory in which to keep the nodes' logs and the history (default: a temporary"
              + " directory).")
  private @Nullable Path data;

  @Option(
      names = "--upgrade-from",
      paramLabel = "JAR",
      description = {
        "Starts with another build and upgrades the cluster to this one during the sale, as 'admin"
            + " upgrade --finish' does. No faults are injected unless --faults names some.",
        "Set --seconds high enough for the upgrade to finish."
      })
  private @Nullable Path upgradeFrom;

  @Option(
      names = "--upgrade-to",
      paramLabel = "JAR",
      description = "With --upgrade-from: the build to upgrade to, instead of this one.")
  private @Nullable Path upgradeTo;

  @Option(
      names = "--classes",
      paramLabel = "DIR",
      description =
          "Classes that override the nodes' own. A rehearsal with a broken engine shows that"
              + " rehearsals can fail.")
  private @Nullable Path classes;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--nodes", nodes, 3, 9);
    NumberBounds.check("--seconds", seconds, 10, 3_600);
    NumberBounds.check("--least-faults", minFaults, 0, 1_000);
    NumberBounds.check("--fans", fans, 10, 1_000);
    Set<FaultKind> kinds = selectedFaultKinds();
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      Path folder =
          data == null
              ? cleanup.add(TemporaryFolder.create("seatkeeper-rehearsal-")).path()
              : requireEmptyFolder(data.toAbsolutePath());
      RehearsedUpgrade upgrade = planUpgrade(folder);
      RehearsalReport result = rehearse(kinds, folder, upgrade, cleanup);
      System.out.println(result.text());
      writeReports(result, upgrade);
      return result.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private Set<FaultKind> selectedFaultKinds() {
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    try {
      faults.forEach(word -> kinds.add(FaultKind.parse(word)));
    } catch (IllegalArgumentException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    if (kinds.contains(FaultKind.PAYMENT)) {
      if (kinds.contains(FaultKind.CUT)) {
        throw new CommandException(
            ExitCode.USAGE,
            "The cut fault puts nodes in an isolated network, where they cannot reach the fake"
                + " payment provider. Choose either cut or payment.");
      }
      kinds.add(FaultKind.KILL);
    }
    return kinds.isEmpty() && upgradeFrom == null ? FaultKind.nodeFaults() : kinds;
  }

  private static Path requireEmptyFolder(Path folder) throws IOException {
    Files.createDirectories(folder);
    try (var entries = Files.list(folder)) {
      if (entries.findAny().isPresent()) {
        throw new CommandException(ExitCode.USAGE, folder + " is not empty. Name another folder.");
      }
    }
    return folder;
  }

  private RehearsedUpgrade planUpgrade(Path folder) {
    if (upgradeFrom == null) {
      if (upgradeTo != null) {
        throw new CommandException(ExitCode.USAGE, "--upgrade-to requires --upgrade-from.");
      }
      return RehearsedUpgrade.NONE;
    }
    return new RehearsedUpgrade(
        folder,
        ProgramClasspath.at(upgradeFrom),
        upgradeTo == null ? ProgramClasspath.current() : ProgramClasspath.at(upgradeTo));
  }

  private RehearsalReport rehearse(
      Set<FaultKind> kinds, Path folder, RehearsedUpgrade upgrade, ShutdownCleanup cleanup)
      throws OnSaleException, IOException, InterruptedException {
    long actualSeed = seed == null ? System.nanoTime() & 0xffff_ffffL : seed;
    long diskWritesPerSecond = FsyncProbe.durableWritesPerSecond(folder);
    List<String> names = IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList();
    FaultCapabilities faultCapabilities =
        FaultCapabilities.open(kinds, names, node -> folder.resolve(node).resolve("data"), folder);
    cleanup.add((ShutdownCleanup.Part) faultCapabilities::close);
    faultCapabilities.skippedFaults().forEach(left -> System.out.println("left out: " + left));
    RehearsedPayments payments =
        kinds.contains(FaultKind.PAYMENT)
            ? cleanup.add(RehearsedPayments.prepare(folder, actualSeed))
            : null;
    LocalCluster cluster =
        cleanup.add(
            LocalCluster.prepare(
                new LocalCluster.Options(nodes, 1, false, FreePort.any(), folder),
                new RehearsalProcessFactory(
                    faultCapabilities,
                    classes == null ? List.of() : List.of(classes),
                    payments == null ? "" : payments.settings()),
                System.out::println));
    System.out.println("Starting " + nodes + " nodes (seed " + actualSeed + ") ...");
    cluster.setBuild(upgrade.initialBuild());
    cluster.start();
    RehearsedCluster stage = cleanup.add(new RehearsedCluster(cluster, names));
    return Rehearsal.run(
        new Rehearsal.Options(
            seconds,
            minFaults,
            fans,
            new RehearsalReport.Environment(
                nodes, actualSeed, Runtime.getRuntime().availableProcessors(), diskWritesPerSecond),
            folder.resolve("history"),
            upgrade,
            waitingRoom,
            payments),
        stage,
        faultCapabilities,
        System.out::println);
  }

  private void writeReports(RehearsalReport result, RehearsedUpgrade upgrade) throws IOException {
    if (json != null) {
      Files.writeString(json, upgrade.addResultToJson(result.json()) + System.lineSeparator());
    }
    Path page = report != null || json == null ? report : json.resolveSibling("rehearsal.html");
    if (page != null) {
      Files.writeString(page, RehearsalHtmlReport.html(result));
      System.out.println("The report is " + page + ".");
    }
  }
}
