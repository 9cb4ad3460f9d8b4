package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.PeerSslContexts;
import io.seatkeeper.replication.tls.TlsFileException;
import io.seatkeeper.replication.tls.TlsFiles;
import java.time.Instant;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The certificates that a node presents to its peers and accepts from them; reloaded when the files
 * change.
 */
public final class PeerTls implements AutoCloseable {
  private final PeerCertificates certificates;

  private PeerTls(PeerCertificates certificates) {
    this.certificates = certificates;
  }

  /**
   * Reads the node's files.
   *
   * @param cluster null for a standalone node
   * @return null for plain text
   * @throws NodeStartException when the files are invalid
   */
  public static @Nullable PeerTls open(@Nullable ClusterConfig cluster) {
    TlsFiles files = cluster == null ? null : cluster.tls();
    if (cluster == null || files == null) {
      return null;
    }
    try {
      return new PeerTls(PeerCertificates.ofNode(files, cluster.host()));
    } catch (TlsFileException e) {
      throw new NodeStartException(String.valueOf(e.getMessage()), e);
    }
  }

  public SslContext serverContext() {
    return PeerSslContexts.forServer(certificates.keyManager(), certificates.trustManager());
  }

  public SslContext clientContext() {
    return PeerSslContexts.forClient(certificates.keyManager(), certificates.trustManager());
  }

  public Instant notAfter() {
    return certificates.notAfter();
  }

  /** The earliest expiry among the certificates in use, including the CAs'. */
  public Instant firstExpiry() {
    return certificates.firstExpiry();
  }

  @Override
  public void close() {
    certificates.close();
  }

  /** Logs a warning if a cluster's node has no certificates. */
  public static void warnIfPlainText(@Nullable ClusterConfig cluster) {
    if (cluster != null && cluster.tls() == null) {
      LoggerFactory.getLogger(PeerTls.class)
          .warn(
              "Nodes communicate in PLAIN TEXT: anyone who can reach {} can read and change"
                  + " everything. Give every node certificates (cluster.tls).",
              cluster.address());
    }
  }
}
