package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.raft.EmptySeeds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of its two other seeds a founder takes to be empty. The second seed always is. */
@Tag("integration")
class EmptySeedsTest {
  @TempDir private Path folder;

  private Cluster cluster;
  private ClusterSetup founder;
  private ClusterSetup second;
  private ClusterSetup third;
  private EmptySeeds ofFounder;
  private EmptySeeds ofSecond;

  @BeforeEach
  void start() throws IOException {
    cluster = new Cluster(folder, 3, 1).stable();
    founder = new ClusterSetup(cluster.config(0));
    second = new ClusterSetup(cluster.config(1));
    third = new ClusterSetup(cluster.config(2));
    ofFounder = founder.openEmptySeedsCheck();
    ofSecond = second.openEmptySeedsCheck();
  }

  @AfterEach
  void stop() {
    ofFounder.close();
    ofSecond.close();
    founder.close();
    second.close();
    third.close();
    cluster.close();
  }

  @Test
  void shouldConfirmAllSeedsOnceTheLastOneStarts() throws IOException {
    assertThat(ofFounder.unconfirmed()).containsExactly(thirdSeed().address());

    try (var _ = third.openEmptySeedsCheck()) {
      assertThat(ofFounder.unconfirmed()).isEmpty();
    }
  }

  @Test
  void shouldNotConfirmASeedThatAcceptsConnectionsButIsSilent() throws IOException {
    try (var _ = new ServerSocket(thirdSeed().port(), 1, InetAddress.getLoopbackAddress())) {
      assertThat(ofFounder.unconfirmed()).containsExactly(thirdSeed().address());
    }
  }

  @Test
  void shouldNotConfirmARunningNode() {
    third.init(1);
    cluster.start(2);

    assertThat(ofFounder.unconfirmed()).containsExactly(thirdSeed().address());
  }

  @Test
  void shouldNotRememberAnEarlierConfirmation() throws IOException {
    try (var _ = third.openEmptySeedsCheck()) {
      assertThat(ofFounder.unconfirmed()).isEmpty();
    }

    assertThat(ofFounder.unconfirmed()).containsExactly(thirdSeed().address());
  }

  @Test
  void shouldFailWhenThePeerPortIsInUse() {
    assertThatIOException()
        .isThrownBy(founder::openEmptySeedsCheck)
        .withMessageContaining("Cannot listen");
  }

  private ClusterConfig thirdSeed() {
    return Objects.requireNonNull(cluster.config(2).cluster());
  }
}
