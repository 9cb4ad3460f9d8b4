package io.seatkeeper.replication.raft;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Withholds the joint configuration of a voter move from the old and the new voter, until the
 * others have committed it. Neither of the two could be elected in between, so neither may have the
 * longest log if the leader fails (ADR 0065). For one follower; not safe for concurrent use.
 */
final class JointConsensusGate {
  /** After this time, another voter has probably failed, and the commit needs this one. */
  static final Duration MAX_DELAY = Duration.ofMillis(RaftSettings.UNRESPONSIVE_MILLIS);

  private final ByteString follower;
  private final LongSupplier nanoTime;
  private long heldIndex = -1;
  private long heldNanos;

  JointConsensusGate(RaftPeerId follower, LongSupplier nanoTime) {
    this.follower = follower.toByteString();
    this.nanoTime = nanoTime;
  }

  boolean withholds(List<LogEntryProto> entries) {
    for (int i = entries.size() - 1; i >= 0; i--) {
      LogEntryProto entry = entries.get(i);
      if (entry.hasConfigurationEntry()) {
        return movesVote(entry.getConfigurationEntry()) && isWithinMaxDelay(entry.getIndex());
      }
    }
    return false;
  }

  private boolean movesVote(RaftConfigurationProto members) {
    return members.getOldPeersCount() == members.getPeersCount()
        && includesFollower(members.getOldPeersList()) != includesFollower(members.getPeersList());
  }

  private boolean includesFollower(List<RaftPeerProto> voters) {
    return voters.stream().anyMatch(voter -> voter.getId().equals(follower));
  }

  private boolean isWithinMaxDelay(long index) {
    if (index != heldIndex) {
      heldIndex = index;
      heldNanos = nanoTime.getAsLong();
    }
    return nanoTime.getAsLong() - heldNanos < MAX_DELAY.toNanos();
  }
}
