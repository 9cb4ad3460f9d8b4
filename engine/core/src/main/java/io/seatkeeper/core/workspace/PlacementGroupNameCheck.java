package io.seatkeeper.core.workspace;

import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the names of placement groups and shards; each check returns null on success. */
public final class PlacementGroupNameCheck {
  private static final Pattern GROUP = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");
  private static final Pattern SHARD = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  private PlacementGroupNameCheck() {}

  public static @Nullable Rejected checkGroup(String group) {
    return GROUP.matcher(group).matches() ? null : malformed("group");
  }

  public static @Nullable Rejected checkShard(String shard) {
    return SHARD.matcher(shard).matches() ? null : malformed("shard");
  }

  private static Rejected malformed(String subject) {
    return new Rejected(Rejection.MALFORMED_COMMAND, subject);
  }
}
