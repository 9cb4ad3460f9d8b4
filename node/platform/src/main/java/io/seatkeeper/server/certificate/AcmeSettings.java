package io.seatkeeper.server.certificate;

import java.net.IDN;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Settings for obtaining a certificate automatically.
 *
 * @param allowed false where the configuration forbids it
 * @param name for which the configuration wants one; empty leaves that to the owner
 * @param host the address on which both ports are opened
 * @param port where browsers come
 * @param challengePort where the authority looks for the proof, and browsers are sent on from
 * @param directory the authority's
 * @param authorities a PEM file with whom the authority's own certificate may come from; null for
 *     those that Java trusts
 */
public record AcmeSettings(
    boolean allowed,
    String name,
    String host,
    int port,
    int challengePort,
    URI directory,
    @Nullable Path authorities) {
  /** Let's Encrypt on the usual ports, once the owner asks for it. */
  public static final AcmeSettings DEFAULT =
      new AcmeSettings(
          true,
          "",
          "0.0.0.0",
          443,
          80,
          URI.create("https://acme-v02.api.letsencrypt.org/directory"),
          null);

  /** No certificate is asked for, and no port opened. */
  public static final AcmeSettings OFF =
      new AcmeSettings(
          false, "", DEFAULT.host, DEFAULT.port, DEFAULT.challengePort, DEFAULT.directory, null);

  private static final Pattern NAME =
      Pattern.compile(
          "(?=.{4,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+[a-z][a-z0-9-]{0,61}[a-z0-9]");

  /** Normalises a typed host name to its form in certificates; null if it is invalid. */
  public static @Nullable String parseHostName(String input) {
    String host = input.strip().replaceFirst("(?i)^https?://", "").replaceFirst("\\.?/?$", "");
    try {
      String name = IDN.toASCII(host).toLowerCase(Locale.ROOT);
      return NAME.matcher(name).matches() ? name : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  public String origin(String itsName) {
    return "https://" + itsName + (port == DEFAULT.port ? "" : ":" + port);
  }
}
