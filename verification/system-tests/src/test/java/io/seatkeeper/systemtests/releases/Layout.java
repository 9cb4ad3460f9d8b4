package io.seatkeeper.systemtests.releases;

import java.util.List;
import java.util.Locale;

/** The kinds of installation that are saved, because they store different things. */
enum Layout {
  /** Starts in test mode and goes live, with Stripe's keys in its log, if the release can. */
  STANDALONE(List.of(NodePlan.PRIMARY)),

  /** One member with two shards, live from the start. It encrypts its backups if it can. */
  CLUSTER(List.of(NodePlan.PRIMARY)),

  /** Like {@link #CLUSTER}, with a second cell. */
  CELLS(List.of(NodePlan.PRIMARY, NodePlan.SECOND_CELL));

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<NodePlan> nodes;

  Layout(List<NodePlan> nodes) {
    this.nodes = nodes;
  }

  /** The layouts that are saved of a release with this feature version. */
  static List<Layout> savedAt(int version) {
    return List.of(STANDALONE, version >= Since.CELLS ? CELLS : CLUSTER);
  }

  /** The primary cell's node comes first. */
  List<NodePlan> nodes() {
    return nodes;
  }

  /** Whether it starts in test mode. Otherwise its Stripe keys are in a file. */
  boolean goesLive(int version) {
    return this == STANDALONE && version >= Since.CONTINUOUS_BACKUP;
  }

  /** The first releases back up only clusters. */
  boolean hasFullBackup(int version) {
    return this != STANDALONE || version >= Since.CONTINUOUS_BACKUP;
  }

  boolean hasOwnRestore(int version) {
    return this == STANDALONE && version >= Since.ARCHIVE;
  }

  String fileName() {
    return name().toLowerCase(Locale.ROOT) + ".zip";
  }
}
