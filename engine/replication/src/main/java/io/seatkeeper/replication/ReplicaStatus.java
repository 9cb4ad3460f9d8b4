package io.seatkeeper.replication;

/**
 * The status of one log on this node, for operators.
 *
 * @param shard the log's name
 * @param voter whether the node has a vote, by its own log
 * @param term the term the node is in
 * @param leader the leader's id as the node knows it; empty for none
 * @param lastIndex the log's last entry here
 * @param committedIndex the entry that a majority is known to have
 * @param appliedIndex the entry applied last
 * @param stateHash of the state after it: nodes at the same entry have the same
 * @param snapshotIndex the entry that the newest snapshot was taken after; 0 for none
 * @param snapshotMillis when that was written, in milliseconds since the epoch; 0 for none
 */
public record ReplicaStatus(
    String shard,
    ReplicaRole role,
    boolean voter,
    long term,
    String leader,
    long lastIndex,
    long committedIndex,
    long appliedIndex,
    long stateHash,
    long snapshotIndex,
    long snapshotMillis) {}
