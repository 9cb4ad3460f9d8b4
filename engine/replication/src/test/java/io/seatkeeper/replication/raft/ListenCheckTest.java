package io.seatkeeper.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("a process that another test starts holds copies of all sockets for a moment")
@Tag("integration")
final class ListenCheckTest {
  private static final String HERE = "127.0.0.1";

  private final AtomicInteger pauses = new AtomicInteger();
  @AutoClose private final ListenCheck check = new ListenCheck(pauses::incrementAndGet);

  @Test
  void shouldReportAPortInUse() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();

      assertThatThrownBy(() -> check.reserve(HERE, port, "'port'"))
          .isInstanceOf(ListenException.class)
          .hasMessage(
              "Cannot listen on 127.0.0.1:%d: the port is in use. Correct 'port', then start again."
                  .formatted(port));
      assertThat(pauses).as("it is not given up at once").hasValueGreaterThan(1);
    }
  }

  @Test
  void shouldWaitForThePortOfAKilledNode() throws Exception {
    ServerSocket killed = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
    PortReleaseWaiter.Pause freedByTheSecond =
        () -> {
          if (pauses.incrementAndGet() == 2) {
            killed.close();
          }
        };

    try (ListenCheck patient = new ListenCheck(freedByTheSecond)) {
      patient.reserve(HERE, killed.getLocalPort(), "'port'");
    }

    assertThat(pauses).hasValue(2);
  }

  @Test
  void shouldNotWaitWhenAnotherProgramListens() throws Exception {
    HttpServer other = answering();
    try {
      assertThatThrownBy(() -> check.reserve(HERE, other.getAddress().getPort(), "'port'"))
          .hasMessageContaining("the port is in use");
    } finally {
      other.stop(0);
    }

    assertThat(pauses).hasValue(0);
  }

  @Test
  void shouldReportTwoSettingsWithTheSamePort() throws Exception {
    int port = FreePort.any();
    check.reserve(HERE, port, "'port'");

    assertThatThrownBy(() -> check.reserve(HERE, port, "'cluster.address'"))
        .hasMessageContaining("the port is in use. Correct 'cluster.address'");
    assertThat(pauses).hasValue(0);
  }

  /** An address that is set aside for documentation. */
  @Test
  void shouldReportAnAddressOfAnotherMachine() {
    assertThatThrownBy(() -> check.reserve("192.0.2.1", 7101, "'host'"))
        .hasMessageContaining("this machine does not have that address");
  }

  /** Too long for a name: no name server is asked. */
  @Test
  void shouldReportAnUnknownHostName() {
    assertThatThrownBy(() -> check.reserve("x".repeat(64), 7101, "'host'"))
        .hasMessageContaining("the host name cannot be resolved");
  }

  @Test
  void shouldNotOpenANodeWhosePortIsInUse(@TempDir Path directory) throws Exception {
    HttpServer other = answering();
    try {
      ClusterConfig cluster =
          ClusterConfig.of("n1", HERE + ":" + other.getAddress().getPort(), List.of());
      NodeConfig config =
          NodeConfig.in(directory).withMaintenance(Nodes.RARE_MAINTENANCE).inCluster(cluster);
      try (ClusterSetup setup = new ClusterSetup(config)) {
        setup.init(1);
      }

      assertThatThrownBy(() -> Node.open(config, (_, _) -> {}))
          .isInstanceOf(NodeStartException.class)
          .hasCauseInstanceOf(ListenException.class)
          .hasMessageStartingWith("Cannot listen on 127.0.0.1:");
    } finally {
      other.stop(0);
    }
  }

  @Test
  void shouldLeaveThePortFree() throws Exception {
    int port = FreePort.any();
    check.reserve(HERE, port, "'port'");
    check.close();

    assertThatCode(() -> new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close())
        .doesNotThrowAnyException();
  }

  /** Another program that uses a port. */
  private static HttpServer answering() throws IOException {
    HttpServer program =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    program.start();
    return program;
  }
}
