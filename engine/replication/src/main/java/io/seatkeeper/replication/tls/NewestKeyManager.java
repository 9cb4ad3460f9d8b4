package io.seatkeeper.replication.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the newest certificate. A handshake asks for an alias, then for its chain and key; each
 * reload has its own alias, so that both come from the same reload.
 */
final class NewestKeyManager extends X509ExtendedKeyManager {
  private final Supplier<String> newestAlias;
  private final Function<String, @Nullable TlsMaterial> byAlias;

  /**
   * @param newestAlias the alias of the latest reload
   * @param byAlias returns null for an alias that is too old
   */
  NewestKeyManager(Supplier<String> newestAlias, Function<String, @Nullable TlsMaterial> byAlias) {
    this.newestAlias = newestAlias;
    this.byAlias = byAlias;
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return chooseAlias(keyTypes);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return chooseAlias(keyType);
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return chooseAlias(keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return chooseAlias(keyType);
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    String alias = chooseAlias(keyType);
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return getClientAliases(keyType, issuers);
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    TlsMaterial material = byAlias.apply(alias);
    return material == null ? null : material.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    TlsMaterial material = byAlias.apply(alias);
    return material == null ? null : material.key();
  }

  /** Offers the one certificate whatever CAs the peer names: a rejection is easier to diagnose. */
  private @Nullable String chooseAlias(String... keyTypes) {
    String alias = newestAlias.get();
    TlsMaterial material = byAlias.apply(alias);
    if (material == null) {
      return null;
    }
    String algorithm = material.key().getAlgorithm();
    for (String keyType : keyTypes) {
      if (keyType.equals(algorithm) || keyType.startsWith(algorithm + "_")) {
        return alias;
      }
    }
    return null;
  }
}
