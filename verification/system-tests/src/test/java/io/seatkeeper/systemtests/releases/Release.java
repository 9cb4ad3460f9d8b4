package io.seatkeeper.systemtests.releases;

import java.util.List;

/**
 * A build whose stored data must open in every later one.
 *
 * @param version its newest feature version
 */
public record Release(String commit, int version) {
  /** The oldest comes first. */
  public static final List<Release> ALL =
      List.of(
          new Release("3d4267f2", 3),
          new Release("d66dcf37", Since.TICKETS),
          new Release("c1721f29", Since.CONTINUOUS_BACKUP),
          new Release("566d684f", Since.ARCHIVE),
          new Release("19c300ae", Since.CELLS));
}
