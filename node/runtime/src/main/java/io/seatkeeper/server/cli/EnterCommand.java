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
 * Brings a node into its cluster before each of its starts, where nobody types {@code init} or
 * {@code join}: in an init container, or before a unit's first start.
 */
@Command(
    name = "enter",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Sees that the data directory is a node's, before a start that nobody watches.",
      "One that is a node's already stays as it is. An empty one joins the cluster of the first"
          + " seed that answers. None of them answers for so long: exit code 1, nothing was"
          + " written.",
      "Only the node that --founder names founds a cluster, and only when nobody answers it. Take"
          + " that option away once there is a cluster: with it, that node founds a second one when"
          + " it has lost its directory and reaches nobody."
    })
final class EnterCommand extends AdminCommand.Order {
  /** How often a node is asked for, between two times that nobody answered. */
  private static final long PAUSE_MILLIS = 500;

  private static final int LONGEST_SECONDS = 86_400;

  @Option(
      names = "--founder",
      paramLabel = "NODE",
      description = "The name of the one node that founds the cluster when nobody answers it.")
  private @Nullable String founder;

  @Option(
      names = "--shards",
      defaultValue = "1",
      description = "How many shards it founds, for good (default: ${DEFAULT-VALUE}).")
  private int shards;

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description =
          "How long it waits for an answer (default: ${DEFAULT-VALUE}); the founder a quarter of"
              + " that.")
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
