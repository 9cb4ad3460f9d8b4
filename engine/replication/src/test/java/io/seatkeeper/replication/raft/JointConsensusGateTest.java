package io.seatkeeper.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

final class JointConsensusGateTest {
  private static final LogEntryProto JOINT = members("abc", "abd");
  private static final LogEntryProto SALE = LogEntryProto.getDefaultInstance();

  private final AtomicLong nanos = new AtomicLong();

  private static LogEntryProto members(String before, String after) {
    return LogEntryProto.newBuilder()
        .setConfigurationEntry(
            RaftConfigurationProto.newBuilder()
                .addAllOldPeers(peers(before))
                .addAllPeers(peers(after)))
        .build();
  }

  private static List<RaftPeerProto> peers(String letters) {
    return letters
        .chars()
        .mapToObj(id -> RaftNode.peer(Character.toString(id), "a:1").getRaftPeerProto())
        .toList();
  }

  private JointConsensusGate gateOf(String follower) {
    return new JointConsensusGate(RaftPeerId.valueOf(follower), nanos::get);
  }

  @Test
  void shouldWithholdAMoveOnlyFromTheOldAndTheNewVoter() {
    assertThat(List.of("b", "c", "d", "e"))
        .filteredOn(node -> gateOf(node).withholds(List.of(JOINT, SALE)))
        .containsExactly("c", "d");
  }

  @Test
  void shouldSendAMoveTogetherWithItsEnd() {
    assertThat(gateOf("d").withholds(List.of(JOINT, SALE, members("", "abd")))).isFalse();
  }

  @Test
  void shouldNotDelayAnAdditionalVoter() {
    assertThat(gateOf("b").withholds(List.of(members("a", "ab")))).isFalse();
  }

  @Test
  void shouldStopWithholdingAMoveAfterTheMaxDelay() {
    JointConsensusGate gate = gateOf("d");
    assertThat(gate.withholds(List.of(JOINT))).isTrue();

    nanos.addAndGet(JointConsensusGate.MAX_DELAY.toNanos());

    assertThat(gate.withholds(List.of(JOINT))).isFalse();
  }
}
