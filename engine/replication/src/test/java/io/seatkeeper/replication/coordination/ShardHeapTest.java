package io.seatkeeper.replication.coordination;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ShardHeapTest {
  @Test
  void shouldAllowOnlyAsManyShardsAsANodesHeapCarries() {
    ShardExpansion.requireHeap("n2", 400L << 20, 6);

    assertThatThrownBy(() -> ShardExpansion.requireHeap("n2", 400L << 20, 7))
        .hasMessageStartingWith("7 shards need 448 MiB of heap on every node, but n2 has 400 MiB.");
  }
}
