package io.seatkeeper.replication.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Trusts the peers that the newest CA file trusts. A server's certificate must also match the host
 * it was reached at; a connection without that check is rejected.
 */
final class NewestTrustManager extends X509ExtendedTrustManager {
  private static final String HOST_CHECK = "HTTPS";

  private final Supplier<TlsMaterial> newest;
  private final TlsSessionLimiter tlsSessionLimiter;
  private final RejectionLog log;

  NewestTrustManager(
      Supplier<TlsMaterial> newest, TlsSessionLimiter tlsSessionLimiter, RejectionLog log) {
    this.newest = newest;
    this.tlsSessionLimiter = tlsSessionLimiter;
    this.log = log;
  }

  private interface Check {
    void run() throws CertificateException;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check("a client", chain, () -> currentDelegate().checkClientTrusted(chain, authType, engine));
    tlsSessionLimiter.onServerHandshake(engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check("a client", chain, () -> currentDelegate().checkClientTrusted(chain, authType, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check("a client", chain, () -> currentDelegate().checkClientTrusted(chain, authType));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(
        "the server " + engine.getPeerHost() + ":" + engine.getPeerPort(),
        chain,
        () -> {
          requireHostCheck(engine.getSSLParameters());
          currentDelegate().checkServerTrusted(chain, authType, engine);
        });
    tlsSessionLimiter.onClientHandshake(engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check(
        "the server " + socket.getRemoteSocketAddress(),
        chain,
        () -> {
          requireHostCheck(socket instanceof SSLSocket tls ? tls.getSSLParameters() : null);
          currentDelegate().checkServerTrusted(chain, authType, socket);
        });
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check("a server", chain, () -> requireHostCheck(null));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return currentDelegate().getAcceptedIssuers();
  }

  private X509ExtendedTrustManager currentDelegate() {
    return newest.get().trust();
  }

  private static void requireHostCheck(@Nullable SSLParameters parameters)
      throws CertificateException {
    if (parameters == null || !HOST_CHECK.equals(parameters.getEndpointIdentificationAlgorithm())) {
      throw new CertificateException("the connection does not check the server's host");
    }
  }

  private void check(String role, X509Certificate[] chain, Check check)
      throws CertificateException {
    try {
      check.run();
    } catch (CertificateException e) {
      String subject =
          chain.length == 0
              ? ", which sent none"
              : " for "
                  + chain[0].getSubjectX500Principal()
                  + ", serial number "
                  + chain[0].getSerialNumber().toString(16);
      log.logRejection(role + subject, CertificateRejectionReason.describe(e));
      throw e;
    }
  }
}
