package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.CommandException;
import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.server.cli.NumberBounds;
import io.seatkeeper.server.cli.ProgramBuild;
import io.seatkeeper.testbed.bench.FsyncProbe;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.history.HistoryException;
import io.seatkeeper.testbed.history.LinearizabilityChecker;
import io.seatkeeper.testbed.history.LinearizabilityResult;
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

/** Rehearses an on-sale on a cluster of its own while faults befall it. */
@Command(
    name = "rehearse",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Sells on a cluster of its own on this machine while faults befall its nodes, one after"
          + " another, drawn from a seed: killed and stopped processes, cut networks, wall clocks"
          + " that jump, full disks, lost data directories, torn logs, replaced machines."
          + " Never is more than a minority of the nodes away.",
      "With --faults payment, people also pay by card meanwhile, through a stand-in for Stripe that"
          + " misbehaves; nodes are killed then, too.",
      "Then counts from the outside, compares the nodes' states and checks the history of what"
          + " every buyer saw. docs/internals/testing.md says how.",
      "What this machine or this user cannot do is left out, and said."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all promises were kept",
      "1:they were not; the report says which",
      "2:the command was not called right, or the cluster did not start"
    })
public final class RehearseCommand implements Callable<Integer> {
  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "How many nodes (default: ${DEFAULT-VALUE}).")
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
          "Sells for up to a minute longer until so many faults have come: slow machines need more"
              + " time for each.")
  private int leastFaults;

  @Option(
      names = "--fans",
      defaultValue = "240",
      description = "How many people buy at a time (default: ${DEFAULT-VALUE}).")
  private int fans;

  @Option(
      names = "--seed",
      description = "The seed of the faults and the buyers (default: another one each time).")
  private @Nullable Long seed;

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "KIND",
      description =
          "Which kinds: kill, pause, cut, clock, disk, replace (default: all of these); payment,"
              + " which does not go with cut.")
  private List<String> faults = List.of();

  @Option(names = "--waiting-room", description = "Has all buyers come through a waiting room.")
  private boolean waitingRoom;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Writes the report for machines, as one JSON object.")
  private @Nullable Path json;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Writes the report for people, an HTML page (default: rehearsal.html beside the JSON"
              + " file; without one none is written).")
  private @Nullable Path report;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "An empty folder where nodes' logs and the history are kept (default: a temporary one).")
  private @Nullable Path data;

  @Option(
      names = "--upgrade-from",
      paramLabel = "JAR",
      description = {
        "Begins with another build and upgrades the cluster to this one while it sells, as 'admin"
            + " upgrade' does; no faults then, unless --faults names some.",
        "It takes as long as it takes: --seconds should leave it time."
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
          "Classes that the nodes use instead of their own: a rehearsal with a broken engine shows"
              + " that rehearsals can fail.")
  private @Nullable Path classes;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--nodes", nodes, 3, 9);
    NumberBounds.check("--seconds", seconds, 10, 3_600);
    NumberBounds.check("--least-faults", leastFaults, 0, 1_000);
    NumberBounds.check("--fans", fans, 10, 1_000);
    Set<FaultKind> kinds = kinds();
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      Path folder =
          data == null
              ? cleanup.add(TemporaryFolder.create("seatkeeper-rehearsal-")).path()
              : emptyFolder(data.toAbsolutePath());
      RehearsedUpgrade upgrade = upgrade(folder);
      RehearsalReport result = rehearse(kinds, folder, upgrade, cleanup);
      System.out.println(result.text());
      write(result, upgrade);
      return result.ok() ? ExitCode.WELL : ExitCode.NOT_VERIFIED;
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private Set<FaultKind> kinds() {
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    try {
      faults.forEach(word -> kinds.add(FaultKind.of(word)));
    } catch (IllegalArgumentException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    if (kinds.contains(FaultKind.PAYMENT)) {
      if (kinds.contains(FaultKind.CUT)) {
        throw new CommandException(
            ExitCode.USAGE,
            "Nodes whose network is cut have one of their own, where they do not reach the payment"
                + " provider's stand-in. Choose either cut or payment.");
      }
      kinds.add(FaultKind.KILL);
    }
    return kinds.isEmpty() && upgradeFrom == null ? FaultKind.ofNodes() : kinds;
  }

  private static Path emptyFolder(Path folder) throws IOException {
    Files.createDirectories(folder);
    try (var inside = Files.list(folder)) {
      if (inside.findAny().isPresent()) {
        throw new CommandException(ExitCode.USAGE, folder + " is not empty. Name another folder.");
      }
    }
    return folder;
  }

  private RehearsedUpgrade upgrade(Path folder) {
    if (upgradeFrom == null) {
      if (upgradeTo != null) {
        throw new CommandException(ExitCode.USAGE, "--upgrade-to goes with --upgrade-from only.");
      }
      return RehearsedUpgrade.NONE;
    }
    return new RehearsedUpgrade(
        folder,
        ProgramBuild.at(upgradeFrom),
        upgradeTo == null ? ProgramBuild.running() : ProgramBuild.at(upgradeTo));
  }

  private RehearsalReport rehearse(
      Set<FaultKind> kinds, Path folder, RehearsedUpgrade upgrade, ShutdownCleanup cleanup)
      throws OnSaleException, IOException, InterruptedException {
    long drawn = seed == null ? System.nanoTime() & 0xffff_ffffL : seed;
    long diskWritesPerSecond = FsyncProbe.durableWritesPerSecond(folder);
    List<String> names = IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList();
    FaultCapabilities faultCapabilities =
        FaultCapabilities.open(kinds, names, node -> folder.resolve(node).resolve("data"), folder);
    cleanup.add((ShutdownCleanup.Part) faultCapabilities::close);
    faultCapabilities.leftOut().forEach(left -> System.out.println("left out: " + left));
    RehearsedPayments payments =
        kinds.contains(FaultKind.PAYMENT)
            ? cleanup.add(RehearsedPayments.prepare(folder, drawn))
            : null;
    LocalCluster cluster =
        cleanup.add(
            LocalCluster.in(
                new LocalCluster.Options(nodes, 1, false, FreePort.any(), folder),
                new RehearsalProcessFactory(
                    faultCapabilities,
                    classes == null ? List.of() : List.of(classes),
                    payments == null ? "" : payments.settings()),
                System.out::println));
    System.out.println("Starting " + nodes + " nodes (seed " + drawn + ") ...");
    cluster.runs(upgrade.from());
    cluster.start();
    RehearsedCluster stage = cleanup.add(new RehearsedCluster(cluster, names));
    return Rehearsal.run(
        new Rehearsal.Options(
            seconds,
            leastFaults,
            fans,
            new RehearsalReport.Setting(
                nodes, drawn, Runtime.getRuntime().availableProcessors(), diskWritesPerSecond),
            folder.resolve("history"),
            upgrade,
            waitingRoom,
            payments),
        stage,
        faultCapabilities,
        RehearseCommand::check,
        System.out::println);
  }

  private static HistoryVerdict check(List<Path> histories) throws IOException {
    try {
      LinearizabilityResult verdict = LinearizabilityChecker.check(histories);
      return new HistoryVerdict(
          verdict.linearizable(),
          verdict.sessionsHold(),
          verdict.operations(),
          verdict.objects(),
          verdict.clashes());
    } catch (HistoryException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void write(RehearsalReport result, RehearsedUpgrade upgrade) throws IOException {
    if (json != null) {
      Files.writeString(json, upgrade.addedTo(result.json()) + System.lineSeparator());
    }
    Path page = report != null || json == null ? report : json.resolveSibling("rehearsal.html");
    if (page != null) {
      Files.writeString(page, RehearsalHtmlReport.html(result));
      System.out.println("The report is " + page + ".");
    }
  }
}
