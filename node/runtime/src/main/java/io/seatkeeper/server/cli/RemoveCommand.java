package io.seatkeeper.server.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Takes a node out of its cluster for good. */
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Removes a node for good, while the others sell: its vote goes to one that has caught up and"
          + " has none, if there is one.",
      "Refused while the others would be no living majority. The node ends itself and is not taken"
          + " in again; its machine can join with an empty directory."
    })
final class RemoveCommand extends AdminCommand.Order {
  @Option(
      names = "--node",
      required = true,
      paramLabel = "NODE",
      description = "Its name. Its id, where a lost node and its successor have one name.")
  private String node = "";

  @Override
  public Integer call() {
    return carryOut(
        setup -> {
          setup.remove(node, "");
          System.out.println(node + " is no member any more. Its data directory can be deleted.");
          return ExitCode.WELL;
        });
  }
}
