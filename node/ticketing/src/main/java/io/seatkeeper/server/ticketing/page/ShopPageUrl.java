package io.seatkeeper.server.ticketing.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.exchange.AllowedOrigins;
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

  /** What comes after the host begins so that no browser takes it for a part of the host. */
  private static final Pattern FORM =
      Pattern.compile(
          "(https?://(?:[a-z0-9._-]+|\\[[0-9a-f:.]+])(?::[0-9]{1,5})?)(?:[/?#]\\P{Cntrl}*)?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern USUAL_PORT = Pattern.compile("(http:.*):80|(https:.*):443");

  /** The organiser pays for each character of a text message. */
  private static final int MAX_SENT_CHARACTERS = 200;

  /**
   * What a link that the node sends may say of an address that a visitor has given: a page of a
   * listed origin or of the node's own, or only that origin if the address is long. Empty for
   * anything else.
   *
   * @param ownOrigin the configured origin of the node's pages
   */
  public static String forLink(String text, AllowedOrigins origins, String ownOrigin) {
    String origin = of(text).origin;
    if (!origins.listed().contains(origin) && !origin.equals(of(ownOrigin).origin)) {
      return "";
    }
    return origin.isEmpty() || text.length() > MAX_SENT_CHARACTERS ? origin : text;
  }

  static ShopPageUrl of(String text) {
    Matcher form = FORM.matcher(text);
    return new ShopPageUrl(text, form.matches() ? plain(form.group(1)) : "");
  }

  private static String plain(String origin) {
    return USUAL_PORT.matcher(origin.toLowerCase(Locale.ROOT)).replaceFirst("$1$2");
  }

  /**
   * Whether people may be sent there: to the node's own site, or to one that its operator has
   * listed. That every site may embed the map is not enough: a link of anybody's could then take a
   * place away.
   */
  boolean isAllowed(AllowedOrigins origins, HttpServerRequest request) {
    return !origin.isEmpty() && (origins.listed().contains(origin) || isOwn(request.authority()));
  }

  /** Whether a proxy before the node encrypts is not known for sure. */
  private boolean isOwn(@Nullable HostAndPort asked) {
    if (asked == null) {
      return false;
    }
    String host = asked.host() + (asked.port() > 0 ? ":" + asked.port() : "");
    return origin.equals(plain("http://" + host)) || origin.equals(plain("https://" + host));
  }

  /** The address with a pass, as a header can have it. */
  String with(String pass) {
    int hash = text.indexOf('#');
    String page = hash < 0 ? text : text.substring(0, hash);
    String rest = hash < 0 ? "" : text.substring(hash);
    return ascii(page + (page.contains("?") ? '&' : '?') + PASS + '=' + pass + rest);
  }

  private static String ascii(String address) {
    StringBuilder escaped = new StringBuilder(address.length());
    for (byte each : address.getBytes(UTF_8)) {
      if (each > ' ' && each < 0x7F) {
        escaped.append((char) each);
      } else {
        escaped.append("%%%02X".formatted(each));
      }
    }
    return escaped.toString();
  }
}
