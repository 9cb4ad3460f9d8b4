package io.seatkeeper.server;

import java.security.Security;

/**
 * Makes every outbound client follow a changed address within a second. Pods and managed services
 * change theirs routinely, and the system's resolver has its own cache.
 */
final class NameResolution {
  private static final String CACHE_SECONDS = "1";
  private static final String POSITIVE = "networkaddress.cache.ttl";
  private static final String NEGATIVE = "networkaddress.cache.negative.ttl";
  private static final String JDK_DEFAULT_NEGATIVE = "10";
  private static final String VERTX_USES_JDK = "vertx.disableDnsResolver";

  private NameResolution() {}

  /** Must run before the first lookup. Keeps whatever the operator has configured. */
  static void configure() {
    if (Security.getProperty(POSITIVE) == null
        && System.getProperty("sun.net.inetaddr.ttl") == null) {
      Security.setProperty(POSITIVE, CACHE_SECONDS);
    }
    if (JDK_DEFAULT_NEGATIVE.equals(Security.getProperty(NEGATIVE))) {
      Security.setProperty(NEGATIVE, CACHE_SECONDS);
    }
    // Vert.x's own resolver reads /etc/hosts only once.
    System.getProperties().putIfAbsent(VERTX_USES_JDK, "true");
  }
}
