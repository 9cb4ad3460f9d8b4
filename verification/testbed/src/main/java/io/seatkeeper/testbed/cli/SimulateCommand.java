package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.simulation.cluster.FailureReport;
import io.seatkeeper.simulation.cluster.SeedSearch;
import io.seatkeeper.simulation.cluster.SimulatedCluster.Options;
import io.seatkeeper.simulation.cluster.SimulatedCluster.Result;
import io.seatkeeper.simulation.cluster.SimulationEvent;
import io.seatkeeper.simulation.cluster.SimulationTotals;
import io.seatkeeper.simulation.mutation.EngineMutant;
import io.seatkeeper.simulation.mutation.MutantRunner;
import io.seatkeeper.simulation.mutation.MutantSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs seeded simulations with fault injection and checks every invariant after every step. */
@Command(
    name = "simulate",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Simulates whole clusters in memory, each from a seed, with lost log tails, machine crashes,"
          + " clock jumps, group moves and duplicate requests.",
      "After every step, all invariants are checked and the replicas are compared. Runs are"
          + " deterministic: reproduce a failure with --seed.",
      "With --broken, builds deliberately broken engines (mutants) from this checkout's sources and"
          + " checks that they are caught."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every invariant held, or every broken engine was caught",
      "1:an invariant was violated, or a broken engine was not caught",
      "2:invalid usage"
    })
public final class SimulateCommand implements Callable<Integer> {
  private static final long DEFAULT_SEEDS = 100;
  private static final long MILLIS_A_MINUTE = 60_000;
  private static final long NANOS_A_MILLI = 1_000_000;

  @Option(names = "--seed", description = "The first seed. Without --seeds, only this seed runs.")
  private @Nullable Long seed;

  @Option(
      names = "--seeds",
      description = "Number of seeds (default: 100, or as many as --minutes allows).")
  private @Nullable Long seeds;

  @Option(names = "--minutes", description = "Starts no new seed after this many minutes.")
  private @Nullable Integer minutes;

  @Option(
      names = "--steps",
      defaultValue = "5000",
      description = "Minimum number of commands per simulation (default: ${DEFAULT-VALUE}).")
  private int steps;

  @Option(
      names = "--replicas",
      defaultValue = "3",
      description = "Number of machines per simulation (default: ${DEFAULT-VALUE}).")
  private int replicas;

  @Option(
      names = "--objects",
      defaultValue = "200",
      description = "Minimum number of places per simulation (default: ${DEFAULT-VALUE}).")
  private int objects;

  @Option(
      names = "--broken",
      paramLabel = "NAME",
      description =
          "Runs against the named broken engine, or 'all' of them. Requires a checkout and a JDK.")
  private @Nullable String broken;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--steps", steps, 1, 10_000_000);
    NumberBounds.check("--replicas", replicas, 1, 9);
    NumberBounds.check("--objects", objects, 12, 240);
    NumberBounds.check("--seeds", seeds == null ? 1 : seeds, 1, 1_000_000_000);
    NumberBounds.check("--minutes", minutes == null ? 1 : minutes, 1, 100_000);
    return broken == null ? searchSeeds() : runMutants(broken);
  }

  private int searchSeeds() throws InterruptedException {
    Options options = new Options(steps, replicas, objects);
    long first = seed == null ? 1 : seed;
    long count = seedCount();
    SeedSearch search = new SeedSearch(options, Runtime.getRuntime().availableProcessors());
    long startNanos = System.nanoTime();
    long end = minutes == null ? Long.MAX_VALUE : minutes * MILLIS_A_MINUTE * NANOS_A_MILLI;
    Result failure;
    try (SeedProgressBar _ = new SeedProgressBar(search.totals(), count)) {
      failure = search.run(first, count, () -> System.nanoTime() - startNanos > end);
    }
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    if (failure == null) {
      System.out.println(formatSuccess(search.totals(), seconds));
      return ExitCode.OK;
    }
    System.err.printf(
        "Seed %d failed: %s%nShrinking its steps can take many minutes.%n",
        failure.seed(), failure.faults().getFirst());
    System.out.println(FailureReport.of(failure, replayCommand(failure.seed())));
    return ExitCode.NOT_VERIFIED;
  }

  private long seedCount() {
    if (seeds != null) {
      return seeds;
    }
    if (minutes != null) {
      return Long.MAX_VALUE / 2;
    }
    return seed != null ? 1 : DEFAULT_SEEDS;
  }

  private String replayCommand(long failedSeed) {
    StringBuilder command = new StringBuilder("./seatkeeper simulate --seed ").append(failedSeed);
    if (steps != Options.USUAL.steps()) {
      command.append(" --steps ").append(steps);
    }
    if (replicas != Options.USUAL.replicas()) {
      command.append(" --replicas ").append(replicas);
    }
    if (objects != Options.USUAL.objects()) {
      command.append(" --objects ").append(objects);
    }
    return command.toString();
  }

  private String formatSuccess(SimulationTotals totals, double seconds) {
    return String.format(
        Locale.ROOT,
        """
        %,d seeds, %,d steps on %d replicas each, %d places or more, in %.1f s: every promise held.
        %,d leaders, %,d lost entries, %,d deaths, %,d restarts and %,d from an empty disk, \
        %,d clocks that jumped, %,d upgrades;
        %,d requests sent again, %,d of them answered from memory; %,d groups moved, %,d moves given up.\
        """,
        totals.seeds(),
        totals.steps(),
        replicas,
        totals.fewestObjects(),
        seconds,
        totals.of(SimulationEvent.ELECTION),
        totals.of(SimulationEvent.ENTRY_LOST),
        totals.of(SimulationEvent.DEATH),
        totals.of(SimulationEvent.RESTART),
        totals.of(SimulationEvent.EMPTY_DISK),
        totals.of(SimulationEvent.CLOCK_JUMP),
        totals.of(SimulationEvent.UPGRADE),
        totals.of(SimulationEvent.RETRY),
        totals.of(SimulationEvent.REPEATED),
        totals.of(SimulationEvent.MOVE),
        totals.of(SimulationEvent.MOVE_ABANDONED));
  }

  private static int runMutants(String name) throws InterruptedException {
    List<EngineMutant> engines;
    try {
      engines = name.equals("all") ? EngineMutant.all() : List.of(EngineMutant.named(name));
      EngineMutant.coreSources();
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    int escapes = 0;
    int cores = Runtime.getRuntime().availableProcessors();
    try (ExecutorService workers = Executors.newFixedThreadPool(cores)) {
      List<Future<MutantSearch.@Nullable Detection>> hunts = new ArrayList<>();
      for (EngineMutant mutant : engines) {
        hunts.add(workers.submit(() -> MutantRunner.findFailure(mutant, mutant.seeds())));
      }
      for (int i = 0; i < hunts.size(); i++) {
        MutantSearch.Detection caught = hunts.get(i).get();
        System.out.println(formatMutantResult(engines.get(i), caught));
        escapes += caught == null ? 1 : 0;
        if (caught != null && engines.size() == 1) {
          System.out.println(MutantRunner.explain(engines.getFirst(), caught.seed()));
        }
      }
    } catch (ExecutionException e) {
      throw new CommandException(
          ExitCode.USAGE, "The broken engines cannot be built: " + e.getMessage(), e);
    }
    System.out.printf("%d of %d broken engines caught%n", engines.size() - escapes, engines.size());
    return escapes == 0 ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }

  private static String formatMutantResult(
      EngineMutant mutant, MutantSearch.@Nullable Detection caught) {
    return caught == null
        ? "%s (%s) ESCAPED in %d seeds"
            .formatted(mutant.name(), mutant.description(), mutant.seeds())
        : String.format(
            Locale.ROOT,
            "%s (%s)%n  caught at step %,d of seed %d (within %d): %s",
            mutant.name(),
            mutant.description(),
            caught.step(),
            caught.seed(),
            mutant.seeds(),
            caught.fault());
  }
}
