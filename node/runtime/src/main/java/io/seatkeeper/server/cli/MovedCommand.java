package io.seatkeeper.server.cli;

import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lets a cluster go on whose data directories were moved. */
@Command(
    name = "moved",
    mixinStandardHelpOptions = true,
    description = {
      "Says that the whole cluster was stopped in order, and this node's data directory moved"
          + " here.",
      "Without that, a node whose directory was copied joins its cluster as a new one, since it may"
          + " have forgotten sales. Give it on every node before the first one starts."
    })
final class MovedCommand extends AdminCommand.Order {
  @Option(
      names = "--put-back",
      description =
          "Says instead that the disks of all nodes were put back to snapshots. What was sold since"
              + " then is given up.")
  private boolean putBack;

  @Override
  public Integer call() {
    return carryOut(
        setup -> {
          try {
            NodeIdentity identity = setup.moved(putBack);
            System.out.println("Node " + identity.node() + " goes on here.");
            System.out.println("Start it when this was said on every node of the cluster.");
            return ExitCode.WELL;
          } catch (IOException e) {
            throw new CommandException(
                ExitCode.BROKEN, "The data directory cannot be written: " + e.getMessage(), e);
          }
        });
  }
}
