package io.seatkeeper.server.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.requests.AllowedOrigins;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The URL of a shop's page, to which an event's waiting room sends people.
 *
 * @param text as the link has it
 * @param origin as browsers write it; empty when the text is no web address
 */
public record ShopPageUrl(String text, String origin) {
  /** The query field that carries the pass. */
  static final String PASS = "seatkeeper_pass";

  /** Requires a delimiter after the host, so that no browser reads the rest as part of it. */
  private static final Pattern FORM =
      Pattern.compile(
          "(https?://(?:[a-z0-9._-]+|\\[[0-9a-f:.]+])(?::[0-9]{1,5})?)(?:[/?#]\\P{Cntrl}*)?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern USUAL_PORT = Pattern.compile("(http:.*):80|(https:.*):443");

  /** The organiser pays for each character of a text message. */
  private static final int MAX_SENT_CHARACTERS = 200;

  /**
   * Sanitises a visitor's URL for a link that the node sends. Returns a page of a listed origin or
   * the node's own, or only its origin if the URL is long; otherwise an empty string.
   *
   * @param ownOrigin the configured origin of the node's pages
   */
  public static String sanitiseForLink(String text, AllowedOrigins origins, String ownOrigin) {
    String origin = of(text).origin;
    if (!origins.listed().contains(origin) && !origin.equals(of(ownOrigin).origin)) {
      return "";
    }
    return origin.isEmpty() || text.length() > MAX_SENT_CHARACTERS ? origin : text;
  }

  static ShopPageUrl of(String text) {
    Matcher form = FORM.matcher(text);
    return new ShopPageUrl(text, form.matches() ? normaliseOrigin(form.group(1)) : "");
  }

  private static String normaliseOrigin(String origin) {
    return USUAL_PORT.matcher(origin.toLowerCase(Locale.ROOT)).replaceFirst("$1$2");
  }

  /**
   * Whether visitors may be redirected there: only to the node's own origin or a listed one.
   * Letting every site embed the map is not enough, because anyone's link could then steal a place
   * in the queue.
   */
  boolean isAllowed(AllowedOrigins origins, HttpServerRequest request) {
    return !origin.isEmpty()
        && (origins.listed().contains(origin) || isOwnOrigin(request.authority()));
  }

  /** Accepts either scheme, because a proxy may terminate TLS. */
  private boolean isOwnOrigin(@Nullable HostAndPort authority) {
    if (authority == null) {
      return false;
    }
    String host = authority.host() + (authority.port() > 0 ? ":" + authority.port() : "");
    return origin.equals(normaliseOrigin("http://" + host))
        || origin.equals(normaliseOrigin("https://" + host));
  }

  /** The URL with a pass, escaped for a header. */
  String withPass(String pass) {
    int hash = text.indexOf('#');
    String page = hash < 0 ? text : text.substring(0, hash);
    String rest = hash < 0 ? "" : text.substring(hash);
    return escapeNonAscii(page + (page.contains("?") ? '&' : '?') + PASS + '=' + pass + rest);
  }

  private static String escapeNonAscii(String address) {
    StringBuilder result = new StringBuilder(address.length());
    for (byte b : address.getBytes(UTF_8)) {
      if (b > ' ' && b < 0x7F) {
        result.append((char) b);
      } else {
        result.append("%%%02X".formatted(b));
      }
    }
    return result.toString();
  }
}
