package io.seatkeeper.server.cli;

import io.seatkeeper.replication.entry.DroppedEntriesReport;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the entries that were dropped from a node's log and are not in the cluster's. */
@Command(
    name = "dropped",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the log entries that this node had to drop because the cluster's log continued without"
          + " them: index, time and request.",
      "Most never reached a majority and were never acknowledged."
    })
final class DroppedLogEntriesCommand implements Callable<Integer> {
  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description = "The node's configuration file.")
  private @Nullable Path config;

  @Override
  public Integer call() {
    try {
      List<Path> files =
          DroppedEntriesReport.files(Configuration.read(config).node().dataDirectory());
      for (Path file : files) {
        System.out.println(file);
        DroppedEntriesReport.read(file).forEach(line -> System.out.println("  " + line));
      }
      if (files.isEmpty()) {
        System.out.println("This node has dropped no log entries.");
      }
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.BROKEN, "The dropped entries cannot be read: " + e.getMessage(), e);
    }
  }
}
