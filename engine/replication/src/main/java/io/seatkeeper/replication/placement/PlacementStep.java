package io.seatkeeper.replication.placement;

/** One change to one log. Nodes are named by their ids. */
public sealed interface PlacementStep {
  String log();

  /** Gives the vote of a node that does not lead to a non-voter. */
  record MoveVoter(String log, String from, String to) implements PlacementStep {}

  /** Makes another voter the leader. */
  record TransferLeader(String log, String to) implements PlacementStep {}
}
