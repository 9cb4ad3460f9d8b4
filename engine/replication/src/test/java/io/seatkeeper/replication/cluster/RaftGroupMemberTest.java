package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.raft.MemberNetwork;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
final class RaftGroupMemberTest {
  @TempDir private Path root;
  @AutoClose private final PeerChannels peers = new PeerChannels(null);

  /** Other nodes are heard while a log begins, as that of personal data does on an open node. */
  @Test
  void shouldAcceptQueriesWhileItsLogIsBeingOpened() throws Exception {
    DataDirectory.initialise(root, NodeIdentity.joining(UUID.randomUUID(), 1, 1));
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    AtomicReference<RaftGroupMember> member = new AtomicReference<>();
    StateMachine asking =
        new BaseStateMachine() {
          @Override
          public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) {
            try {
              answered.complete(Objects.requireNonNull(member.get()).isResponsive("n2"));
            } catch (RuntimeException e) {
              answered.completeExceptionally(e);
            }
          }
        };
    try (DataDirectory directory = DataDirectory.openMember(root)) {
      RaftNode node =
          RaftNode.create(
              directory,
              new MemberNetwork(
                  ClusterConfig.of("n1", "127.0.0.1:" + FreePort.any(), List.of()),
                  peers,
                  new PeerService(),
                  null),
              ClientId.randomId(),
              Map.of("main", asking)::get,
              new NodeHealth((_, _) -> {}));
      member.set(new RaftGroupMember(node, "main"));

      node.start();

      assertThat(answered).isCompletedWithValue(false);
      node.close();
    }
  }
}
