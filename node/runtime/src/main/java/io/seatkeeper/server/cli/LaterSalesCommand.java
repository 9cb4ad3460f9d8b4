package io.seatkeeper.server.cli;

import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.salesrules.LaterSalesTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists who bought something after a moment to which a cluster goes back. */
@Command(
    name = "later-sales",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the orders whose places were sold after a moment, with their buyers, as CSV: after"
          + " 'admin restore --until' nobody else knows of them.",
      "Reads the folder to which nodes copy their logs, and changes nothing."
    })
final class LaterSalesCommand implements Callable<Integer> {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "DIR",
      description = "The folder to which nodes copy their logs.")
  private @Nullable Path folder;

  @Option(
      names = "--after",
      required = true,
      paramLabel = "TIME",
      description = "The moment, as 'admin restore --until' takes it.")
  private @Nullable String after;

  @Override
  public Integer call() throws InterruptedException {
    Instant moment =
        TimestampArgument.read(
            Objects.requireNonNull(after), ZoneId.systemDefault(), TimeSource.SYSTEM.instant());
    try {
      LaterSalesTable.write(
          RestorePoint.find(Objects.requireNonNull(folder), moment.toEpochMilli()), System.out);
      return ExitCode.WELL;
    } catch (StorageException e) {
      throw new CommandException(ExitCode.BROKEN, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.BROKEN, "The copies cannot be read: " + e.getMessage(), e);
    }
  }
}
