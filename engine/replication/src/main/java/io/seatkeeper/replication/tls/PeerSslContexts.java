package io.seatkeeper.replication.tls;

import java.io.UncheckedIOException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2SecurityUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SupportedCipherSuiteFilter;

/** Sets up mutual TLS for the connections between nodes. */
public final class PeerSslContexts {
  private PeerSslContexts() {}

  public static SslContext forServer(KeyManager keys, TrustManager trust) {
    return build(SslContextBuilder.forServer(keys).clientAuth(ClientAuth.REQUIRE), trust);
  }

  public static SslContext forClient(KeyManager keys, TrustManager trust) {
    return build(SslContextBuilder.forClient().keyManager(keys), trust);
  }

  private static SslContext build(SslContextBuilder builder, TrustManager trust) {
    try {
      // Unlike Netty's default list, the one for HTTP/2 has only ciphers with forward secrecy.
      return builder
          .trustManager(trust)
          .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
          .build();
    } catch (SSLException e) {
      throw new UncheckedIOException(e);
    }
  }
}
