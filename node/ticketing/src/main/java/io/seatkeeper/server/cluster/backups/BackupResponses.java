package io.seatkeeper.server.cluster.backups;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies of the backup route. */
public final class BackupResponses {
  private BackupResponses() {}

  @Json
  @ApiDoc
  public record BackupStep(
      @ApiDoc(
              "false: the backup is starting, so write the snapshots to copy. true: the backup is"
                  + " complete, so record the time.")
          boolean whole) {}

  @Json
  @ResponseSchema
  public record BackupState(
      @ApiDoc("The node's cluster.") String cluster,
      @ApiDoc("Identifies the history in the node's logs.") String incarnation,
      @ApiDoc("The number of shards.") int shards,
      @ApiDoc("The snapshots written for the backup; empty when recording its completion.")
          List<LogSnapshot> snapshots,
      @ApiDoc(
              value =
                  "When the last backup reported to this node completed; absent if there was none.",
              format = "date-time")
          @Nullable String last) {}

  @Json
  @ResponseSchema
  public record LogSnapshot(
      @ApiDoc("The log.") String log, @ApiDoc("The snapshot's file name.") String file) {}

  @Json
  @ResponseSchema
  public record BackupStatus(
      @ApiDoc("The backup folder; absent if the node has no continuous backup.")
          @Nullable String folder,
      @ApiDoc(
              value =
                  "The time up to which all sales are backed up; absent if nothing is backed up"
                      + " yet.",
              format = "date-time")
          @Nullable String copiedUntil,
      @ApiDoc("Why the last backup attempt failed.") @Nullable String fault,
      @ApiDoc(
              value = "When the last full backup completed; absent if this node knows of none.",
              format = "date-time")
          @Nullable String lastFull) {}
}
