package io.seatkeeper.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.RaftGroupMember;
import io.seatkeeper.replication.election.ElectionEligibility;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node that joins a log, and loses the leader between the change of members and the message that
 * would tell the node of it. The other members are the test.
 */
@Timeout(180)
@Tag("integration")
final class JoiningVoterActivatorTest {
  private static final RaftPeerId OTHER = RaftPeerId.valueOf("other");

  /** The change of members, which the node has not heard of. */
  private static final TermIndex CHANGE = TermIndex.valueOf(1, 1);

  @TempDir private Path root;
  @AutoClose private final PeerChannels peers = new PeerChannels(null);
  private ClusterConfig cluster;
  private DataDirectory directory;
  private RaftNode node;
  private ElectionEligibility electionEligibility;
  private PlayedPeer peer;

  /** Each order to the library takes the next lower number, also one that comes too early. */
  private long firstOrder;

  @BeforeEach
  void join() throws Exception {
    cluster = ClusterConfig.of("n1", "127.0.0.1:" + FreePort.any(), List.of());
    DataDirectory.initialise(root, NodeIdentity.joining(UUID.randomUUID(), 1, 1));
    start();
    peer =
        new PlayedPeer(
            node.server().getId(), cluster.address(), node.groupId("main"), _ -> {}, _ -> {});
    peer.bringMembers(1, PlayedPeer.ID, OTHER);
    assertThat(log().getLifeCycleState()).isEqualTo(LifeCycle.State.STARTING);
  }

  private void start() throws IOException {
    directory = DataDirectory.openMember(root);
    node =
        RaftNode.create(
            directory,
            new MemberNetwork(cluster, peers, new PeerService(), null),
            ClientId.randomId(),
            _ -> new BaseStateMachine(),
            new NodeHealth((_, _) -> {}));
    node.start();
    // As a node does before it asks to be taken in: from here on the directory keeps its log.
    directory.group("main").markDurable(-1);
    firstOrder = node.nextCallId();
    electionEligibility =
        new ElectionEligibility(
            () -> List.of(new RaftGroupMember(node, "main")), new Scheduler(TimeSource.SYSTEM));
    electionEligibility.start();
  }

  private void stop() throws IOException {
    electionEligibility.close();
    node.close();
    directory.close();
  }

  @AfterEach
  void close() throws IOException {
    peer.close();
    stop();
  }

  private DivisionInfo log() throws IOException {
    return node.server().getDivision(node.groupId("main")).getInfo();
  }

  private boolean votesFor(RaftPeerId asker, long term) {
    return peer.askForVote(asker, term, CHANGE, false).getServerReply().getSuccess();
  }

  private boolean wouldVoteFor(RaftPeerId asker, long term) {
    return peer.askForVote(asker, term, CHANGE, true).getServerReply().getSuccess();
  }

  @Test
  void shouldVoteForTheLeaderThatAdmittedIt() {
    assertThat(wouldVoteFor(PlayedPeer.ID, 1)).isTrue();
    assertThat(votesFor(PlayedPeer.ID, 2)).isTrue();
  }

  @Test
  void shouldVoteForAnotherWhenItHasMissedTheLeader() {
    Nodes.await("the leader is missed", () -> wouldVoteFor(OTHER, 1));

    assertThat(votesFor(OTHER, 2)).isTrue();
  }

  @Test
  void shouldVoteAfterAStart() throws IOException {
    stop();
    start();

    assertThat(wouldVoteFor(OTHER, 1)).isTrue();
  }

  @Test
  void shouldNotVoteAgainInATermAfterAStart() throws IOException {
    assertThat(votesFor(PlayedPeer.ID, 2)).isTrue();
    stop();
    start();

    assertThat(votesFor(OTHER, 2)).isFalse();
  }

  @Test
  void shouldLearnTheLeaderWhenAnotherCandidateCalledFirst() throws Exception {
    stop();
    start();
    wouldVoteFor(OTHER, 1);

    AppendEntriesReplyProto rejection = peer.lead(1);

    assertThat(peer.lead(rejection.getTerm()).getResult()).isEqualTo(AppendResult.SUCCESS);
  }

  /** Until then those who voted before the change count, too. */
  @Test
  void shouldStayAVoterOnceAMajorityKnowsIt() throws Exception {
    RaftGroupMember member = new RaftGroupMember(node, "main");
    assertThat(member.isCommittedVoter()).isFalse();

    peer.changeMembers(1, PlayedPeer.ID, node.server().getId());
    assertThat(ids(member)).contains(node.server().getId().toString());
    assertThat(member.isCommittedVoter()).isFalse();

    peer.commit(1, 1);
    assertThat(member.isCommittedVoter()).isTrue();
  }

  private static List<String> ids(RaftGroupMember member) {
    return member.peers().stream().map(PeerStatus.Peer::id).toList();
  }

  /** The library closes the log of a node that wants to be elected and is no voter. */
  @Test
  void shouldKeepItsLogOpenWhenItMissesTheLeader() throws IOException {
    long[] own = {0};
    Nodes.await(
        "the library was told too early that the node is no voter",
        () -> firstOrder - node.nextCallId() > ++own[0]);
    votesFor(PlayedPeer.ID, 2);

    DivisionInfo log = log();
    Nodes.await("the leader is missed", () -> log.isCandidate() || !log.isAlive());

    assertThat(votesFor(OTHER, 3)).isTrue();
  }
}
