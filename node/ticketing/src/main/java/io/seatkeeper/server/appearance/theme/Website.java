package io.seatkeeper.server.appearance.theme;

import java.net.IDN;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The origin of a website that embeds the shop.
 *
 * @param host in lower-case ASCII, so it is safe in a header
 * @param port with its colon; empty for the scheme's default
 */
public record Website(boolean secure, String host, String port) {
  private static final Pattern ADDRESS =
      Pattern.compile("(?:(https?)://|//)?([^/?#:]{1,253}?)\\.?(?::(\\d{1,5}))?(?:[/?#].*)?");
  private static final Pattern HOST = Pattern.compile("localhost|[a-z0-9-]+(\\.[a-z0-9-]+)+");
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}");
  private static final Pattern WWW = Pattern.compile("^www\\.(?=.*\\.)");

  /** {@link IDN} maps these to another domain than browsers do. */
  private static final Pattern DEVIATIONS = Pattern.compile("[ßς\\u200c\\u200d]");

  private static final int MAX_PORT = 65_535;

  /** Reads a domain or the URL of any page. Without a scheme, only loopback means plain HTTP. */
  public static Optional<Website> parse(String input) {
    Matcher address = ADDRESS.matcher(input.strip().toLowerCase(Locale.ROOT));
    if (!address.matches() || DEVIATIONS.matcher(address.group(2)).find()) {
      return Optional.empty();
    }
    String host;
    try {
      host = IDN.toASCII(address.group(2), IDN.USE_STD3_ASCII_RULES);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
    String scheme = address.group(1);
    boolean secure = scheme == null ? !LOOPBACK.matcher(host).matches() : scheme.equals("https");
    int defaultPort = secure ? 443 : 80;
    int port = address.group(3) == null ? defaultPort : Integer.parseInt(address.group(3));
    return HOST.matcher(host).matches() && port > 0 && port <= MAX_PORT
        ? Optional.of(new Website(secure, host, port == defaultPort ? "" : ":" + port))
        : Optional.empty();
  }

  /** Whether allowing this site allows another: with or without www, or upgraded to HTTPS. */
  public boolean covers(Website other) {
    return domain().equals(other.domain()) && port.equals(other.port) && (other.secure || !secure);
  }

  /** As browsers write it. */
  public String origin() {
    return originWith(host);
  }

  /** As it is stored and shown: in Unicode, and without www. */
  public String canonical() {
    return originWith(IDN.toUnicode(domain()));
  }

  private String domain() {
    return WWW.matcher(host).replaceFirst("");
  }

  private String originWith(String name) {
    return (secure ? "https://" : "http://") + name + port;
  }
}
