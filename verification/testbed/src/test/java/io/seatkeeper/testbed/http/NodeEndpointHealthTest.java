package io.seatkeeper.testbed.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;

class NodeEndpointHealthTest {
  private final NodeEndpointHealth node =
      new NodeEndpointHealth(URI.create("http://127.0.0.1:1"), "");

  @Test
  void shouldNotCountAsLostWhileItRespondsToOthers() {
    long sinceNanos = System.nanoTime();
    long generation = node.generation();
    node.recordSuccess();

    node.recordTimeout(generation, sinceNanos);

    assertThat(node.generation()).isEqualTo(generation);
    assertThat(node.backoffNanos(System.nanoTime())).isNotPositive();
  }

  @Test
  void shouldBeAvoidedWhenItRespondsToNobody() {
    long generation = node.generation();

    node.recordTimeout(generation, System.nanoTime());

    assertThat(node.generation()).isGreaterThan(generation);
  }
}
