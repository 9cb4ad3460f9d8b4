package io.seatkeeper.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.PowerCutDisk;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What of a vote is on the disk when somebody hears of it. The other member is the test. */
@Timeout(180)
@Tag("integration")
final class VoteTest {
  private static final long TERM = 100;

  @TempDir private Path temporary;
  @AutoClose private final PeerChannels peers = new PeerChannels(null);
  private final AtomicInteger cuts = new AtomicInteger();
  private AutoCloseable[] opened = {};

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : opened) {
      one.close();
    }
  }

  @Test
  void shouldRememberAVoteThatItGave() throws Exception {
    try (PowerCutDisk disk = PowerCutDisk.mount(temporary.resolve("disk"))) {
      PlayedPeer peer = begin(disk.path(), RaftPeerRole.FOLLOWER, _ -> {}, _ -> {});

      assertThat(peer.askForVote(TERM).getServerReply().getSuccess()).isTrue();

      assertThat(afterPowerCut(disk))
          .containsEntry("term", "100")
          .containsEntry("votedFor", "played");
    }
  }

  @Test
  void shouldRememberThatItVotedForItself() throws Exception {
    CompletableFuture<Long> asked = new CompletableFuture<>();
    CompletableFuture<Map<String, String>> left = new CompletableFuture<>();
    try (PowerCutDisk disk = PowerCutDisk.mount(temporary.resolve("disk"))) {
      begin(
          disk.path(),
          RaftPeerRole.FOLLOWER,
          request -> {
            if (!request.getPreVote() && asked.complete(request.getCandidateTerm())) {
              left.complete(afterPowerCut(disk));
            }
          },
          _ -> {});

      Map<String, String> kept = left.get(60, TimeUnit.SECONDS);

      assertThat(kept).containsEntry("term", asked.join().toString());
      assertThat(kept.get("votedFor")).isNotEmpty().isNotEqualTo("played");
    }
  }

  @Test
  void shouldRememberTheTermOfALeaderItRespondedTo() throws Exception {
    try (PowerCutDisk disk = PowerCutDisk.mount(temporary.resolve("disk"))) {
      PlayedPeer peer = begin(disk.path(), RaftPeerRole.FOLLOWER, _ -> {}, _ -> {});

      assertThat(peer.lead(TERM).getResult()).isEqualTo(AppendResult.SUCCESS);

      assertThat(afterPowerCut(disk)).containsEntry("term", "100");
    }
  }

  @Test
  void shouldKeepItsVotesWhileAStepFails() throws Exception {
    AtomicInteger tried = new AtomicInteger();
    AtomicInteger heard = new AtomicInteger();
    PlayedPeer peer =
        begin(
            temporary,
            RaftPeerRole.FOLLOWER,
            _ -> heard.incrementAndGet(),
            _ -> {},
            _ -> {
              tried.incrementAndGet();
              throw new IOException("no room");
            });

    assertThatThrownBy(() -> peer.askForVote(TERM))
        .hasCauseInstanceOf(PeerRejectedException.class)
        .hasMessageContaining("no room");
    int answers = tried.get();
    Nodes.await("it wants to be elected", () -> tried.get() > answers);

    assertThat(heard).hasValue(0);
  }

  @Test
  void shouldRunTheStepsBeforeTheOnlyVoterReportsItsTerm() throws Exception {
    AtomicInteger done = new AtomicInteger();
    CompletableFuture<Integer> doneBefore = new CompletableFuture<>();
    begin(
        temporary,
        RaftPeerRole.LISTENER,
        _ -> {},
        _ -> doneBefore.complete(done.get()),
        _ -> done.incrementAndGet());

    assertThat(doneBefore.get(60, TimeUnit.SECONDS)).isPositive();
  }

  @Test
  void shouldNotTrustTheFlushAfterOneThatFailed() throws IOException {
    NodeHealth health = new NodeHealth((_, _) -> {});
    VoteFlush flush = new VoteFlush(temporary, health);
    RaftGroupId log = RaftGroupId.randomId();

    assertThatThrownBy(() -> flush.beforeVote(log)).isInstanceOf(IOException.class);
    Files.createDirectories(temporary.resolve(log.getUuid().toString()).resolve("current"));

    assertThatThrownBy(() -> flush.beforeVote(log)).isInstanceOf(IOException.class);
    assertThat(health.isBroken()).isTrue();
  }

  /** The Raft library interrupts threads that send when an election is over. */
  @Test
  void shouldNotMistakeAnInterruptForABrokenDisk() throws IOException {
    NodeHealth health = new NodeHealth((_, _) -> {});
    RaftGroupId log = RaftGroupId.randomId();
    Files.createDirectories(temporary.resolve(log.getUuid().toString()).resolve("current"));
    VoteSendPreconditions steps = new VoteSendPreconditions(new VoteFlush(temporary, health));

    Thread.currentThread().interrupt();
    steps.beforeVote(log, TERM);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(health.isBroken()).isFalse();
  }

  @Test
  void shouldNotTouchTheDataDirectoryAfterTheNodeIsClosed() {
    NodeHealth health = new NodeHealth((_, _) -> {});
    VoteSendPreconditions steps = new VoteSendPreconditions(new VoteFlush(temporary, health));

    steps.close();

    assertThatThrownBy(() -> steps.beforeVote(RaftGroupId.randomId(), TERM))
        .hasRootCauseMessage("the node is stopping");
    assertThat(health.isBroken()).as("the missing log directory is a disk failure").isFalse();
  }

  @Test
  void shouldWaitForARunningStepWhenTheNodeCloses() throws Exception {
    CompletableFuture<Void> started = new CompletableFuture<>();
    CompletableFuture<Void> written = new CompletableFuture<>();
    VoteSendPreconditions steps =
        new VoteSendPreconditions(_ -> {
          started.complete(null);
          written.join();
        });
    FutureTask<Void> vote =
        new FutureTask<>(() -> {
          steps.beforeVote(RaftGroupId.randomId(), TERM);
          return null;
        });
    Thread.startVirtualThread(vote);
    started.join();

    Thread closing = Thread.ofPlatform().start(steps::close);

    Nodes.await("close waits", () -> closing.getState() == Thread.State.TIMED_WAITING);
    written.complete(null);
    closing.join();
    vote.get();
  }

  @Test
  void shouldCloseDespiteAHangingStepAndSkipTheNextOne() throws Exception {
    CompletableFuture<Thread> hanging = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    AtomicInteger later = new AtomicInteger();
    begin(
        temporary,
        RaftPeerRole.FOLLOWER,
        _ -> {},
        _ -> {},
        _ -> {
          hanging.complete(Thread.currentThread());
          released.join();
        },
        _ -> later.incrementAndGet());
    Thread step = hanging.get(60, TimeUnit.SECONDS);

    opened[0].close();
    released.complete(null);
    step.join();

    assertThat(later).hasValue(0);
  }

  /** Begins a log with the node and a peer whom the test plays. */
  private PlayedPeer begin(
      Path disk,
      RaftPeerRole role,
      Consumer<RequestVoteRequestProto> onVote,
      Consumer<AppendEntriesRequestProto> onEntries,
      VoteSendPreconditions.Step... steps)
      throws IOException {
    Path root = disk.resolve("data");
    DataDirectory.initialise(root, NodeIdentity.founder(1));
    DataDirectory directory = DataDirectory.openMember(root);
    ClusterConfig cluster = ClusterConfig.of("n1", "127.0.0.1:" + FreePort.any(), List.of());
    ClientId client = ClientId.randomId();
    RaftNode node =
        RaftNode.create(
            directory,
            new MemberNetwork(cluster, peers, new PeerService(), null),
            client,
            _ -> new BaseStateMachine(),
            new NodeHealth((_, _) -> {}),
            steps);
    PlayedPeer peer =
        new PlayedPeer(
            node.server().getId(), cluster.address(), node.groupId("main"), onVote, onEntries);
    opened = new AutoCloseable[] {node, peer, directory};
    node.server().start();
    RaftPeer other =
        RaftPeer.newBuilder()
            .setId(PlayedPeer.ID)
            .setAddress(peer.address())
            .setStartupRole(role)
            .build();
    RaftGroup group = RaftGroup.valueOf(node.groupId("main"), node.self(), other);
    assertThat(
            node.server()
                .groupManagement(
                    GroupManagementRequest.newAdd(
                        client, node.server().getId(), node.nextCallId(), group))
                .isSuccess())
        .isTrue();
    return peer;
  }

  /** What the node would remember of its votes if the power were cut now. */
  private Map<String, String> afterPowerCut(PowerCutDisk disk) {
    try (PowerCutDisk left = disk.cut(temporary.resolve("cut" + cuts.incrementAndGet()));
        var files = Files.walk(left.path().resolve("data").resolve("raft"))) {
      Properties kept = new Properties();
      for (Path file : files.filter(each -> each.endsWith("raft-meta")).toList()) {
        try (InputStream in = Files.newInputStream(file)) {
          kept.load(in);
        }
      }
      return kept.stringPropertyNames().stream()
          .collect(Collectors.toMap(key -> key, kept::getProperty));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
