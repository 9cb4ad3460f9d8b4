package io.seatkeeper.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.raft.PeerTls;
import io.seatkeeper.replication.tls.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Calls between nodes over TLS. */
@Timeout(180)
@Tag("integration")
final class PeerTlsTest {
  private static final byte[] WORD = {1, 2, 3};
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private static PeerTls ours;
  private static PeerTls strange;

  @AutoClose private PeerPort port;

  @BeforeAll
  static void sign(@TempDir Path root) {
    ours = signed(root, "ours");
    strange = signed(root, "strange");
  }

  @AfterAll
  static void close() {
    ours.close();
    strange.close();
  }

  @BeforeEach
  void listen() throws IOException {
    PeerService service = new PeerService();
    service.register(PeerMethod.FETCH, CompletableFuture::completedFuture);
    port = new PeerPort(ANY_PORT, ours.serverContext(), service);
  }

  @Test
  void shouldAcceptANodeOfTheSameAuthority() {
    assertThat(call(ours, "localhost:" + port.port())).isEqualTo(WORD);
  }

  @Test
  void shouldRejectAServerWhoseCertificateIsForAnotherHost() {
    assertThatThrownBy(() -> call(ours, "127.0.0.1:" + port.port()))
        .hasCauseInstanceOf(PeerUnreachableException.class)
        .hasMessageContaining("127.0.0.1 found");
  }

  @Test
  void shouldRejectACallerWithoutACertificate() throws Exception {
    SslContext trustsAnybody =
        SslContextBuilder.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE).build();

    assertThatThrownBy(() -> call(trustsAnybody, "localhost:" + port.port()))
        .hasCauseInstanceOf(PeerUnreachableException.class);
  }

  @Test
  void shouldRejectANodeOfAnotherAuthority() {
    assertThatThrownBy(() -> call(strange, "localhost:" + port.port()))
        .hasCauseInstanceOf(PeerUnreachableException.class);
  }

  private static byte[] call(PeerTls tls, String address) {
    return call(tls.clientContext(), address);
  }

  private static byte[] call(SslContext tls, String address) {
    try (PeerChannels peers = new PeerChannels(tls)) {
      return peers.call(address, PeerMethod.FETCH, WORD, 60_000).join();
    }
  }

  private static PeerTls signed(Path root, String authority) {
    return Objects.requireNonNull(
        PeerTls.open(
            ClusterConfig.of("n1", "localhost:7101", List.of())
                .withTls(
                    Certificates.authority(root, authority)
                        .node("node", "-ext", "san=dns:localhost", "-keyalg", "EC")
                        .files(root.resolve(authority + "-files"), "node"))));
  }
}
