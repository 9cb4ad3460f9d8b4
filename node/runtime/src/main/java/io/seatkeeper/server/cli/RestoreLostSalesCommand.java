package io.seatkeeper.server.cli;

import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.salesrules.RestoreLostSalesCsv;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the orders and buyers that a point-in-time recovery would lose. */
@Command(
    name = "later-sales",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the orders sold after a point in time, with their buyers, as CSV. After 'admin restore"
          + " --until' there is no other record of them.",
      "Reads the continuous backup folder and changes nothing."
    })
final class RestoreLostSalesCommand implements Callable<Integer> {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "DIR",
      description = "The continuous backup folder.")
  private @Nullable Path folder;

  @Option(
      names = "--after",
      required = true,
      paramLabel = "TIME",
      description = "The point in time, in the format of 'admin restore --until'.")
  private @Nullable String after;

  @Override
  public Integer call() throws InterruptedException {
    Instant moment =
        TimestampArgument.read(
            Objects.requireNonNull(after), ZoneId.systemDefault(), TimeSource.SYSTEM.instant());
    try {
      RestorePoint point = RestorePoint.find(Objects.requireNonNull(folder), moment.toEpochMilli());
      RestoreLostSalesCsv.write(point, System.out);
      System.err.println(
          "The list is complete up to "
              + TimestampArgument.show(
                  Instant.ofEpochMilli(point.endWallMillis()), ZoneId.systemDefault())
              + ". For later sales, check the payment provider.");
      return ExitCode.WELL;
    } catch (StorageException e) {
      throw new CommandException(ExitCode.BROKEN, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.BROKEN, "The backup cannot be read: " + e.getMessage(), e);
    }
  }
}
