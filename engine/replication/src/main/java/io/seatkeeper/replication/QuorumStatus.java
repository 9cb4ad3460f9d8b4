package io.seatkeeper.replication;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The voters and followers of a log according to its leader, and which of them are reachable. Every
 * node can report this for every log, from the last status it received.
 *
 * @param shard the log's name
 * @param hasLeader whether this node leads the log or hears who does; otherwise the members are
 *     those that this node knew last
 * @param voters who has a vote, by name
 * @param followers who follows without one, by name
 * @param voteAwaited a sentence about the vote that this node should have here and has not yet; it
 *     says what that waits for. Null where nothing is missing that this node could mend: it votes,
 *     or is not to vote, or enough others do
 */
public record QuorumStatus(
    String shard,
    boolean hasLeader,
    List<Member> voters,
    List<Member> followers,
    @Nullable String voteAwaited) {
  /** With fewer voters a cluster is not meant to survive a loss. */
  public static final int VOTERS_THAT_SURVIVE_ONE = 3;

  public QuorumStatus {
    voters = List.copyOf(voters);
    followers = List.copyOf(followers);
  }

  /**
   * A member of a log.
   *
   * @param name empty if not known yet
   * @param id its id: a node that lost its data directory comes back with another one
   * @param address where its peers reach it, or reached it last
   * @param reachable whether it is this node, or has responded within the last few seconds
   */
  public record Member(String name, String id, String address, boolean reachable) {
    public String displayName() {
      return name.isEmpty() ? id + " at " + address : name;
    }
  }

  /** The unreachable voters. */
  public List<Member> missingVoters() {
    return voters.stream().filter(voter -> !voter.reachable()).toList();
  }

  /**
   * The number of further voter failures that the log survives; 0 if the next one stops sales, or
   * they have stopped already.
   */
  public int tolerableFailures() {
    int majority = voters.size() / 2 + 1;
    return Math.max(0, voters.size() - missingVoters().size() - majority);
  }
}
