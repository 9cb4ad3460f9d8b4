package io.seatkeeper.server.cli;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.raft.EmptySeeds;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Joins a node to its cluster before each start where nobody runs {@code init} or {@code join} by
 * hand: in an init container, or before a unit's first start.
 */
@Command(
    name = "enter",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Ensures that the data directory is initialised before an unattended start.",
      "An initialised directory is left unchanged. An empty one joins the cluster of the first seed"
          + " that responds. If none responds in time, the exit code is 1 and nothing is written.",
      "Only the node named by --founder bootstraps a cluster, and only if no seed responds. Remove"
          + " that option once the cluster exists, or use --require-empty-seeds: otherwise that"
          + " node bootstraps a second cluster if it loses its directory and cannot reach any"
          + " seed.",
      "A node with 'node.cell' founds or joins that cell, and needs no --founder unless it is the"
          + " primary cell."
    })
final class ClusterAutoJoinCommand extends AdminCommand.Subcommand {
  /** The delay between join attempts. */
  private static final long PAUSE_MILLIS = 500;

  private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final int MAX_SECONDS = 86_400;

  @Option(
      names = "--founder",
      paramLabel = "NODE",
      description = "The name of the one node that bootstraps the cluster if no seed responds.")
  private @Nullable String founder;

  @Option(
      names = "--shards",
      defaultValue = "1",
      description = "Number of shards to create (default: ${DEFAULT-VALUE}).")
  private int shards;

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description =
          "Seconds to wait for a response (default: ${DEFAULT-VALUE}); the founder waits a quarter"
              + " of that.")
  private int seconds;

  @Option(
      names = "--require-empty-seeds",
      defaultValue = "${env:SEATKEEPER_REQUIRE_EMPTY_SEEDS:-false}",
      // Without it, picocli takes the option to mean the opposite of the variable.
      fallbackValue = "true",
      description =
          "Bootstraps only when every seed confirms that it is empty, and waits without a time"
              + " limit. Pass it on all nodes (or set SEATKEEPER_REQUIRE_EMPTY_SEEDS=true), and"
              + " start them together.")
  private boolean requireEmptySeeds;

  @Override
  public Integer call() {
    NumberBounds.check("--shards", shards, 1, NodeIdentity.MAX_SHARDS);
    NumberBounds.check("--seconds", seconds, 1, MAX_SECONDS);
    return runOnCluster(this::ensureInitialised);
  }

  private int ensureInitialised(ClusterSetup setup) {
    if (setup.isInitialised()) {
      System.out.println("The data directory is already initialised.");
    } else if (requireEmptySeeds) {
      joinOrAwaitEmptySeeds(setup);
    } else {
      joinWithTimeout(setup);
    }
    return ExitCode.OK;
  }

  private boolean hasCell() {
    return !Objects.requireNonNull(nodeConfig().cluster()).locality().cell().isEmpty();
  }

  private void joinWithTimeout(ClusterSetup setup) {
    boolean founds = setup.nodeName().equals(founder);
    long timeoutNanos = TimeUnit.SECONDS.toNanos(seconds) / (founds ? 4 : 1);
    long startNanos = TimeSource.SYSTEM.nanos();
    for (var failure = tryJoin(setup); failure != null; failure = tryJoin(setup)) {
      if (TimeSource.SYSTEM.nanos() - startNanos < timeoutNanos) {
        pause();
      } else if (founds && failure instanceof PeerUnreachableException) {
        bootstrap(setup);
        return;
      } else {
        throw failure;
      }
    }
  }

  private void joinOrAwaitEmptySeeds(ClusterSetup setup) {
    long reminderNanos = TimeSource.SYSTEM.nanos() - REMINDER_NANOS;
    try (EmptySeeds seeds = setup.openEmptySeedsCheck()) {
      for (var failure = tryJoin(setup); failure != null; failure = tryJoin(setup)) {
        String status = "Waiting for a cluster. " + failure.getMessage();
        if (setup.nodeName().equals(founder) && failure instanceof PeerUnreachableException) {
          List<String> unconfirmedSeeds = seeds.unconfirmed();
          if (unconfirmedSeeds.isEmpty()) {
            bootstrap(setup);
            return;
          }
          status =
              "Not bootstrapping: %s may hold a cluster's data. %s"
                  .formatted(String.join(", ", unconfirmedSeeds), status);
        }

        if (TimeSource.SYSTEM.nanos() - reminderNanos >= REMINDER_NANOS) {
          reminderNanos = TimeSource.SYSTEM.nanos();
          System.out.println(status);
        }
        pause();
      }
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, e.getMessage() + ". Check 'cluster.address' and 'cluster.listen'.", e);
    }
  }

  /** Returns null once it has joined, or else why it cannot yet. */
  private @Nullable RuntimeException tryJoin(ClusterSetup setup) {
    try {
      System.out.println("Joined cluster " + setup.join().cluster() + ".");
      return null;
    } catch (PeerUnreachableException e) {
      return e;
    } catch (PeerRejectedException e) {
      if (!hasCell()) {
        throw e;
      }
      // Another cell can respond long before this one, or the primary cell, has a leader.
      return e;
    }
  }

  private void bootstrap(ClusterSetup setup) {
    System.out.println("Founded cluster " + setup.init(shards).cluster() + ".");
  }

  private static void pause() {
    try {
      TimeSource.SYSTEM.sleep(Duration.ofMillis(PAUSE_MILLIS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.NOT_VERIFIED, "Interrupted. Nothing was done.", e);
    }
  }
}
