package io.seatkeeper.server.cli;

import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.http.RollbackCheck;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Lets a cluster resume after its data directories were moved. */
@Command(
    name = "moved",
    mixinStandardHelpOptions = true,
    description = {
      "Confirms that the whole cluster was shut down cleanly and this node's data directory was"
          + " moved here.",
      "Otherwise a node whose directory was copied rejoins its cluster as a new node, since it may"
          + " be missing sales. Run it on every node before starting the first one.",
      "If the disks were rolled back to snapshots, use 'admin recover' instead."
    })
final class DataDirectoryMovedCommand extends AdminCommand.Subcommand {
  @Override
  public Integer call() throws InterruptedException {
    BackupSettings backup = configuration().backup();
    Optional<String> warning =
        backup == null
            ? Optional.empty()
            : new RollbackCheck(nodeConfig(), backup.folder()).findLaterHistory();
    if (warning.isPresent()) {
      throw new CommandException(ExitCode.NOT_VERIFIED, warning.get());
    }
    return runOnCluster(setup -> {
      try {
        NodeIdentity identity = setup.confirmMoved();
        System.out.println("Node " + identity.node() + " will resume from this directory.");
        System.out.println("Run this command on every node before you start any.");
        return ExitCode.OK;
      } catch (IOException e) {
        throw new CommandException(
            ExitCode.BROKEN, "The data directory cannot be written: " + e.getMessage(), e);
      }
    });
  }
}
