package io.seatkeeper.replication.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerPort;
import io.seatkeeper.replication.peer.PeerService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLEngine;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.DelegatingSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/** A node's port that returns each request, with the certificates that both sides have shown. */
final class TlsEcho implements AutoCloseable {
  private final RecordingContext server;
  private final PeerPort port;

  record Response(String text, X509Certificate server, String client) {}

  private TlsEcho(PeerCertificates certificates) throws IOException {
    PeerService service = new PeerService();
    service.register(PeerMethod.FETCH, CompletableFuture::completedFuture);
    server =
        new RecordingContext(
            PeerSslContexts.forServer(certificates.keyManager(), certificates.trustManager()));
    port =
        new PeerPort(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), server, service);
  }

  static TlsEcho serve(PeerCertificates certificates) throws IOException {
    return new TlsEcho(certificates);
  }

  int port() {
    return port.port();
  }

  static SslContext client(PeerCertificates certificates) {
    return PeerSslContexts.forClient(certificates.keyManager(), certificates.trustManager());
  }

  Response call(String host, PeerCertificates client, String text) throws IOException {
    return call(host, client(client), text);
  }

  /** Sends the text over a new connection. */
  Response call(String host, SslContext context, String text) throws IOException {
    RecordingContext client = new RecordingContext(context);
    try (PeerChannels peers = new PeerChannels(client)) {
      byte[] echo =
          peers.call(host + ":" + port(), PeerMethod.FETCH, text.getBytes(UTF_8), 20_000).join();
      return new Response(
          new String(echo, UTF_8),
          client.lastPeer(),
          server.lastPeer().getSubjectX500Principal().getName());
    }
  }

  @Override
  public void close() {
    port.close();
  }

  /** Remembers its connections. */
  private static final class RecordingContext extends DelegatingSslContext {
    private final List<SSLEngine> engines = new CopyOnWriteArrayList<>();

    RecordingContext(SslContext context) {
      super(context);
    }

    @Override
    protected void initEngine(SSLEngine engine) {
      engines.add(engine);
    }

    X509Certificate lastPeer() throws IOException {
      return (X509Certificate) engines.getLast().getSession().getPeerCertificates()[0];
    }
  }
}
