package io.seatkeeper.replication.tls;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import javax.net.ssl.SSLEngine;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSslSessionContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSslSessionTicketKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits TLS session resumption to one second, and never across a reload of the files.
 *
 * <p>A resumed session presents no certificate, so it would outlive its CA. Connections between
 * nodes are few and long-lived, so full handshakes cost next to nothing. Safe for concurrent use.
 */
final class TlsSessionLimiter {
  private static final Logger LOGGER = LoggerFactory.getLogger(TlsSessionLimiter.class);
  private static final int SHORTEST_SECONDS = 1;

  private final SecureRandom random = new SecureRandom();
  private final Set<OpenSslSessionContext> servers = Collections.newSetFromMap(new WeakHashMap<>());

  /** A client has shown its certificate to this server in a full handshake. */
  synchronized void onServerHandshake(SSLEngine engine) {
    if (engine.getSession().getSessionContext() instanceof OpenSslSessionContext context
        && servers.add(context)) {
      context.setSessionCacheEnabled(false);
      context.setSessionTimeout(SHORTEST_SECONDS);
      context.setTicketKeys(freshKey());
    }
  }

  /** A server has shown its certificate to this client in a full handshake. */
  void onClientHandshake(SSLEngine engine) {
    if (engine.getSession().getSessionContext() instanceof OpenSslSessionContext context
        && context.isSessionCacheEnabled()) {
      context.setSessionCacheEnabled(false);
    }
  }

  /** Invalidates all session tickets issued so far. */
  synchronized void invalidateSessions() {
    for (OpenSslSessionContext context : servers) {
      try {
        context.setTicketKeys(freshKey());
      } catch (RuntimeException e) {
        LOGGER.debug("A TLS context was already released", e);
      }
    }
  }

  private OpenSslSessionTicketKey freshKey() {
    return new OpenSslSessionTicketKey(
        randomBytes(OpenSslSessionTicketKey.NAME_SIZE),
        randomBytes(OpenSslSessionTicketKey.HMAC_KEY_SIZE),
        randomBytes(OpenSslSessionTicketKey.AES_KEY_SIZE));
  }

  private byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }
}
