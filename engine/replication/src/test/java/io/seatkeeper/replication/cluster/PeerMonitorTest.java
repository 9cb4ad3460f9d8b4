package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a node that starts can say of others from which it hears nothing. */
@Timeout(180)
final class PeerMonitorTest {
  @Test
  void shouldDistinguishABusyPeerFromADeadOne() throws IOException {
    String gone = "127.0.0.1:" + FreePort.any();
    try (ServerSocket busy = listen();
        PeerChannels peers = new PeerChannels(null)) {
      List<String> addresses = List.of(address(busy), gone);
      PeerStatusRequest self = new PeerStatusRequest("c", "n", "127.0.0.1:1");

      try (PeerMonitor peerMonitor =
          new PeerMonitor(
              peers,
              self,
              () -> addresses,
              new Scheduler(TimeSource.SYSTEM),
              (_, _, _, _) -> {},
              _ -> true)) {
        peerMonitor.start();

        Nodes.await(
            "one is connected and silent",
            () -> peerMonitor.lastFailure(address(busy)).endsWith("in time: it may be busy"));
        Nodes.await(
            "the other refuses",
            () -> peerMonitor.lastFailure(gone).contains("Connection refused"));
      }
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  private static String address(ServerSocket socket) {
    return "127.0.0.1:" + socket.getLocalPort();
  }
}
