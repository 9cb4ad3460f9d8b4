package io.seatkeeper.server.cli;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.server.upgrade.CellVersions;
import io.seatkeeper.server.upgrade.ShardVersions;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows and switches the shards' feature version ({@code admin behaviour}). */
@Command(
    name = "behaviour",
    mixinStandardHelpOptions = true,
    description = {
      "Shows each shard's feature version (behaviour version), and the newest that each node's"
          + " build supports.",
      "--switch permanently moves every shard to a newer version: builds that do not support it can"
          + " no longer be in the cluster. It is rejected while any member, voter or not, lacks"
          + " support or is unreachable.",
      "With cells, it switches only the node's own cell, but checks the members of all."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:shown, or switched",
      "1:rejected, or no node responds; the message says why",
      "2:invalid usage"
    })
public final class FeatureVersionCommand extends AdminCommand.Subcommand {
  @Option(names = "--switch", description = "Switches every shard that is at an older version.")
  private boolean switches;

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "The target version (default: the newest that this program supports).")
  private @Nullable Integer to;

  @Override
  public Integer call() {
    int version = to == null ? NodeBuildInfo.current().featureVersion() : to;
    NumberBounds.check(
        "--to", version, NodeBuildInfo.MINIMUM_VERSION, NodeBuildInfo.current().featureVersion());
    return runOnCluster(setup -> {
      if (switches) {
        ShardVersions.switchAll(setup, version, System.out::println);
      } else {
        List<PeerStatus> nodes = setup.hellos();
        printVersions(nodes);
        printOtherCells(setup, nodes);
      }
      return ExitCode.OK;
    });
  }

  /** The last part of an upgrade: switches to the newest version that all nodes support. */
  public static void switchToCommonVersion(ClusterSetup setup, Consumer<String> progress) {
    ShardVersions.switchAll(setup, maxCommonVersion(setup.hellos()), progress);
  }

  static void printOtherCells(ClusterSetup setup, List<PeerStatus> nodes) {
    CellVersions.fetch(setup, nodes)
        .describe(nodes.getFirst().build(), ShardVersions.of(nodes, DataDirectory.MAIN))
        .forEach(System.out::println);
  }

  /** The latest version that all nodes support. */
  static int maxCommonVersion(List<PeerStatus> nodes) {
    return nodes.stream().mapToInt(node -> node.build().featureVersion()).min().orElse(0);
  }

  private static void printVersions(List<PeerStatus> nodes) {
    System.out.println("SHARD        BEHAVIOUR");
    for (PeerStatus.Log log : nodes.getFirst().groups()) {
      System.out.printf(
          Locale.ROOT, "%-12s %s%n", log.group(), ShardVersions.of(nodes, log.group()));
    }
    System.out.println("NODE         BUILD            KNOWS UP TO");
    for (PeerStatus node : nodes) {
      System.out.printf(
          Locale.ROOT,
          "%-12s %-16s %s%n",
          node.name(),
          node.build().version(),
          node.build().featureVersion());
    }
  }
}
