package io.seatkeeper.server.cli;

import io.seatkeeper.replication.backup.PointInTimeRestore;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Bootstraps a cluster from a backup. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Initialises an empty data directory from a backup, as the first node of a new cluster.",
      "Sales made after the backup are not restored. Rejects an incomplete or damaged backup."
    })
final class RestoreCommand extends AdminCommand.Order {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "DIR",
      description = "A backup made by 'admin backup', or the continuous backup folder.")
  private @Nullable Path backup;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "With a continuous backup: the point in time to restore, such as '2026-12-18 20:15:30'."
              + " Uses this machine's time zone unless followed by a zone such as +01:00, Z or"
              + " Europe/Paris (default: the latest).")
  private @Nullable String until;

  @Override
  public Integer call() throws InterruptedException {
    Path from = Objects.requireNonNull(backup);
    Path data = node().dataDirectory();
    try {
      NodeIdentity identity =
          RestorePoint.isIn(from) ? restoreMoment(from, data) : restoreCopy(from, data);
      System.out.println("Founded cluster " + identity.cluster() + " from the backup.");
      System.out.println("Start its first node: seatkeeper serve --config FILE");
      return ExitCode.WELL;
    } catch (StorageException e) {
      throw new CommandException(ExitCode.BROKEN, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.BROKEN, "The backup cannot be restored: " + e.getMessage(), e);
    }
  }

  private NodeIdentity restoreCopy(Path from, Path data) throws IOException {
    if (until != null) {
      throw new CommandException(
          ExitCode.USAGE,
          from + " is a backup of a single point in time. Omit --until to restore it.");
    }
    return ClusterBackup.restore(from, data);
  }

  private NodeIdentity restoreMoment(Path from, Path data)
      throws IOException, InterruptedException {
    ZoneId own = ZoneId.systemDefault();
    Instant wanted =
        until == null ? null : TimestampArgument.read(until, own, TimeSource.SYSTEM.instant());
    RestorePoint point = RestorePoint.find(from, wanted == null ? null : wanted.toEpochMilli());
    Instant found = Instant.ofEpochMilli(point.wallMillis());
    System.out.println("Going back to " + TimestampArgument.show(found, own) + ".");
    if (wanted != null && !wanted.equals(found)) {
      System.out.println("At the moment that you named, events were moving between shards.");
    }
    return PointInTimeRestore.restore(point, data);
  }
}
