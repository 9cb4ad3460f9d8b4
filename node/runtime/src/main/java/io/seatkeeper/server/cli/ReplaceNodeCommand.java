package io.seatkeeper.server.cli;

import io.seatkeeper.server.cli.exit.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Replaces one node with another. */
@Command(
    name = "replace",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Gives a node's votes to a new node and permanently removes the old one, while sales"
          + " continue.",
      "Join the new node first, under its own name, and wait until it is ready."
    })
final class ReplaceNodeCommand extends AdminCommand.Subcommand {
  @Option(
      names = "--node",
      required = true,
      paramLabel = "NODE",
      description = "The name or id of the node to remove.")
  private String node = "";

  @Option(
      names = "--by",
      required = true,
      paramLabel = "NODE",
      description = "The name of the node that replaces it.")
  private String heir = "";

  @Override
  public Integer call() {
    return runOnCluster(setup -> {
      setup.removeNode(node, heir);
      System.out.println(heir + " has replaced " + node + ", whose data directory can be deleted.");
      return ExitCode.OK;
    });
  }
}
