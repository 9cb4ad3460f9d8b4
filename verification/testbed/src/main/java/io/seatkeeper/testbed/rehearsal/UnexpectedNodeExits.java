package io.seatkeeper.testbed.rehearsal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Detects node exits that were not injected. Such a node has found an error, perhaps diverged
 * state. It restarts with its peers' state, after which nothing else reveals the problem.
 */
final class UnexpectedNodeExits {
  private static final String NO_ROOM = "No space left on device";

  private final RehearsalTarget rehearsalTarget;
  private final String diskNode;
  private final Map<String, Integer> exitCounts = new HashMap<>();

  /**
   * Counts exits from now on.
   *
   * @param diskNode the node that may end because its disk is full; empty for none
   */
  UnexpectedNodeExits(RehearsalTarget rehearsalTarget, String diskNode) {
    this.rehearsalTarget = rehearsalTarget;
    this.diskNode = diskNode;
    rehearsalTarget
        .nodes()
        .forEach(node -> exitCounts.put(node, rehearsalTarget.unexpectedExitCount(node)));
  }

  /** Describes the exits since the last call that a full disk does not explain. */
  List<String> pollNewExits() {
    List<String> exits = new ArrayList<>();
    for (String node : rehearsalTarget.nodes()) {
      int ends = rehearsalTarget.unexpectedExitCount(node);
      int before = Objects.requireNonNullElse(exitCounts.put(node, ends), 0);
      String words = rehearsalTarget.lastOutput(node);
      if (ends > before && !(node.equals(diskNode) && words.contains(NO_ROOM))) {
        exits.add(node + " ended itself: " + words);
      }
    }
    return exits;
  }
}
