package io.seatkeeper.server.api.cluster;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies of the backup route. */
public final class BackupResponses {
  private BackupResponses() {}

  /** Where a backup of the node's directory is. */
  @Json
  @ApiDoc
  public record BackupStep(
      @ApiDoc(
              "false: it begins, write the snapshots to copy; true: it was copied whole, note"
                  + " when.")
          boolean whole) {}

  /** Whose logs a backup has, and what it copies; {@code last} is left out for never. */
  @Json
  @ResponseSchema
  public record BackupState(
      @ApiDoc("The cluster that the node is.") String cluster,
      @ApiDoc("The history that its logs tell.") String incarnation,
      @ApiDoc("How many shards it has.") int shards,
      @ApiDoc("What was written for it; empty when it was noted.") List<LogSnapshot> snapshots,
      @ApiDoc(
              value = "When the last one was whole that this node was told of; left out for never.",
              format = "date-time")
          @Nullable String last) {}

  /** The snapshot of a log, by its file's name. */
  @Json
  @ResponseSchema
  public record LogSnapshot(
      @ApiDoc("The log.") String log, @ApiDoc("The name of its file.") String file) {}

  /**
   * How a node copies its logs; without {@code folder} it does not, without {@code copiedUntil}
   * nothing is copied yet.
   */
  @Json
  @ResponseSchema
  public record BackupStatus(
      @ApiDoc("Where the copies are; left out where the node makes none.") @Nullable String folder,
      @ApiDoc(
              value = "Up to when everything that was sold is copied; left out for nothing yet.",
              format = "date-time")
          @Nullable String copiedUntil,
      @ApiDoc("Why nothing could be copied last time.") @Nullable String fault) {}
}
