package io.seatkeeper.server.cli;

import io.seatkeeper.server.cli.exit.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Permanently removes a node from its cluster. */
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Permanently removes a node while sales continue. Its vote goes to a caught-up non-voter, if"
          + " there is one.",
      "Rejected if the remaining live nodes would not form a majority. The node exits and cannot"
          + " rejoin; its machine can join with an empty directory."
    })
final class RemoveNodeCommand extends AdminCommand.Subcommand {
  @Option(
      names = "--node",
      required = true,
      paramLabel = "NODE",
      description = "The node's name, or its id if a lost node and its successor share a name.")
  private String node = "";

  @Override
  public Integer call() {
    return runOnCluster(setup -> {
      setup.removeNode(node, "");
      System.out.println(node + " was removed. Its data directory can be deleted.");
      return ExitCode.OK;
    });
  }
}
