package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import java.util.List;

/**
 * A record to store, or to erase if it has no content.
 *
 * @param revision the revision that must be there; 0 for none, {@link #ANY_REVISION} for whatever
 *     is
 * @param endsWallMillis when it goes by itself, in wall time; {@link Long#MAX_VALUE} for never
 */
public record PersonalDataChange(
    String workspace, String kind, String key, long revision, long endsWallMillis, Bytes bytes) {
  /** Stands for whatever revision is there. */
  public static final long ANY_REVISION = -1;

  /** Stores a record in place of the one with its key. */
  public static PersonalDataChange store(
      String workspace, String kind, String key, long revision, long endsWallMillis, byte[] bytes) {
    if (bytes.length == 0) {
      throw new IllegalArgumentException("a record must not be empty");
    }
    return new PersonalDataChange(
        workspace, kind, key, revision, endsWallMillis, Bytes.copyOf(bytes));
  }

  /** Erases a record, if it exists. */
  public static PersonalDataChange erase(String workspace, String kind, String key, long revision) {
    return new PersonalDataChange(workspace, kind, key, revision, 0, Bytes.EMPTY);
  }

  /** The command that makes this change, for a log without a node. */
  public Command toCommand() {
    return new PersonalDataCommand.Change(List.of(this)).toRequest().command();
  }

  boolean isErasure() {
    return bytes.length() == 0;
  }

  PersonalDataRecord.Name name() {
    return new PersonalDataRecord.Name(workspace, kind, key);
  }
}
