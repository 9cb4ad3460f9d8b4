package io.seatkeeper.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class InitialRaftConfigurationTest {
  private static final List<String> LOGS = List.of("main", "people");

  @TempDir private Path root;

  /** A node ended between the beginning of its logs and their first entries. */
  @Test
  void shouldLeadLogsThatBeganWithoutAnEntry() throws IOException {
    DataDirectory.initialise(root, NodeIdentity.founder(1));
    try (DataDirectory directory = DataDirectory.openMember(root)) {
      RaftPeer self = peer(directory.identity().node());
      for (String log : LOGS) {
        RaftGroupId group = RaftGroupId.valueOf(directory.identity().groupId(log));
        InitialRaftConfiguration.write(directory.raftFolder(), group, List.of(self));
      }

      RaftNode node = start(directory);

      for (String log : LOGS) {
        RaftServer.Division division = node.server().getDivision(node.groupId(log));
        Until.holds(log + " is led", () -> division.getInfo().isLeaderReady());
        assertThat(division.getRaftConf().getCurrentPeers()).containsExactly(self);
      }
      node.close();
    }
  }

  /** Without the other one nobody can write the first entry, which names them too. */
  @Test
  void shouldKeepTheVotersOfANeverLedLogOverARestart() throws IOException {
    DataDirectory.initialise(root, NodeIdentity.founder(1));
    try (DataDirectory directory = DataDirectory.openMember(root)) {
      List<RaftPeer> members = List.of(peer(directory.identity().node()), peer(UUID.randomUUID()));
      RaftNode before = start(directory);
      before.createLog("people", members);
      before.close();

      RaftNode after = start(directory);

      assertThat(
              after.server().getDivision(after.groupId("people")).getRaftConf().getCurrentPeers())
          .containsExactlyInAnyOrderElementsOf(members);
      after.close();
    }
  }

  private static RaftPeer peer(UUID node) {
    return RaftNode.peer(node.toString(), "nowhere:0");
  }

  private static RaftNode start(DataDirectory directory) throws IOException {
    RaftNode node =
        RaftNode.create(
            directory,
            null,
            ClientId.randomId(),
            _ -> new BaseStateMachine(),
            new NodeHealth((_, _) -> {}));
    node.start();
    return node;
  }
}
