package io.seatkeeper.replication.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

class PeerSslContextsTest {
  @Test
  void shouldOfferOnlyCiphersWithForwardSecrecy() throws GeneralSecurityException {
    KeyManagerFactory keyFactory = KeyManagerFactory.getInstance("SunX509");
    keyFactory.init(null, null);
    KeyManager keys = keyFactory.getKeyManagers()[0];
    TrustManagerFactory trustFactory = TrustManagerFactory.getInstance("PKIX");
    trustFactory.init((KeyStore) null);
    TrustManager trust = trustFactory.getTrustManagers()[0];
    // The ciphers of TLS 1.3 name no key exchange, because all of its exchanges are ephemeral.
    String ephemeral = "TLS_(ECDHE|AES|CHACHA20)_.*";

    assertThat(PeerSslContexts.forServer(keys, trust).cipherSuites())
        .isNotEmpty()
        .allMatch(cipher -> cipher.matches(ephemeral));
    assertThat(PeerSslContexts.forClient(keys, trust).cipherSuites())
        .isNotEmpty()
        .allMatch(cipher -> cipher.matches(ephemeral));
  }
}
