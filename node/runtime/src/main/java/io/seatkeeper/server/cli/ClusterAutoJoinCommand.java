package io.seatkeeper.server.cli;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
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
          + " that option once the cluster exists: otherwise that node bootstraps a second cluster"
          + " if it loses its directory and cannot reach any seed."
    })
final class ClusterAutoJoinCommand extends AdminCommand.Order {
  /** How often a node is asked for, between two times that nobody answered. */
  private static final long PAUSE_MILLIS = 500;

  private static final int LONGEST_SECONDS = 86_400;

  @Option(
      names = "--founder",
      paramLabel = "NODE",
      description = "The name of the one node that bootstraps the cluster if no seed responds.")
  private @Nullable String founder;

  @Option(
      names = "--shards",
      defaultValue = "1",
      description =
          "Number of shards to create; cannot be changed later (default: ${DEFAULT-VALUE}).")
  private int shards;

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description =
          "Seconds to wait for a response (default: ${DEFAULT-VALUE}); the founder waits a quarter"
              + " of that.")
  private int seconds;

  @Override
  public Integer call() {
    NumberBounds.check("--shards", shards, 1, NodeIdentity.MAX_SHARDS);
    NumberBounds.check("--seconds", seconds, 1, LONGEST_SECONDS);
    return carryOut(this::enter);
  }

  private int enter(ClusterSetup setup) {
    boolean founds = setup.name().equals(founder);
    long patience = TimeUnit.SECONDS.toNanos(seconds) / (founds ? 4 : 1);
    long began = TimeSource.SYSTEM.nanos();
    while (!setup.isNodes()) {
      try {
        System.out.println("Joined cluster " + setup.join().cluster() + ".");
        return ExitCode.WELL;
      } catch (PeerUnreachableException e) {
        if (TimeSource.SYSTEM.nanos() - began < patience) {
          pause();
        } else if (founds) {
          System.out.println("Founded cluster " + setup.init(shards).cluster() + ".");
          return ExitCode.WELL;
        } else {
          throw e;
        }
      }
    }
    System.out.println("The directory is a node's already.");
    return ExitCode.WELL;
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
