package io.seatkeeper.replication.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.Cluster;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What voters tell each other of a leader. {@code DeadLeaderTest} kills a real one. */
@Timeout(300)
@Tag("integration")
class EarlyElectionTest {
  @TempDir private Path root;

  @Test
  void shouldNotAgreeThatALeaderIsGoneWhileItsNodeResponds() throws IOException {
    try (Cluster cluster = Cluster.stableOf(root, 3, 1);
        PeerChannels peers = new PeerChannels(null)) {
      cluster.settled("main");
      int follower = cluster.aFollowingVoter("main");
      long term = cluster.node(follower).member("main").division().getInfo().getCurrentTerm();
      String address = Objects.requireNonNull(cluster.config(follower).cluster()).address();

      for (boolean rejected : new boolean[] {true, false}) {
        byte[] question = new PeerWriter().text("main").number(term).bool(rejected).toBytes();
        assertThat(Nodes.get(peers.call(address, PeerMethod.LEADER_GONE, question, 30_000)))
            .isEmpty();
      }
    }
  }
}
