package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes do not hear each other for a while, and nobody is told that connections are dead. */
@Timeout(180)
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class SilentNetworkTest {
  @TempDir private Path root;
  private Cluster cluster;
  private List<Relay> relays;

  @BeforeEach
  void begin() {
    cluster = new Cluster(root, 3, 1).shaped((_, usual) -> Relay.before(usual));
    relays =
        IntStream.range(0, 3)
            .mapToObj(node -> Objects.requireNonNull(cluster.config(node).cluster()).port())
            .map(Relay::new)
            .toList();
    cluster.begun();
  }

  @AfterEach
  void end() {
    cluster.close();
    relays.forEach(Relay::close);
  }

  @Test
  void shouldHaveALeaderAgainThoughTheOldConnectionsAreDead() {
    relays.forEach(Relay::silence);
    Nodes.await(
        "nobody leads, and nobody hears anybody",
        () ->
            IntStream.range(0, 3)
                .allMatch(
                    node -> !cluster.node(node).shard().status().leader() && heard(node) == 0));
    relays.forEach(Relay::heal);

    cluster.leader("main");
    cluster.settled("main");
    assertThat(cluster.broken()).isEmpty();
  }

  /** How many other nodes a node has heard of late. */
  private int heard(int node) {
    return cluster.node(node).cluster().orElseThrow().clockOffsets().size();
  }
}
