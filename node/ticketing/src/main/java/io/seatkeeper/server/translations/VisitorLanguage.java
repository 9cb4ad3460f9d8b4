package io.seatkeeper.server.translations;

import io.seatkeeper.server.text.Languages;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Locale.LanguageRange;
import org.jspecify.annotations.Nullable;

/**
 * Determines a visitor's language: from the link ({@code ?lang=de}), an earlier choice or the
 * browser's preference; otherwise English.
 */
public final class VisitorLanguage {
  private static final String FIELD = "lang=";
  private static final String COOKIE = "seatkeeper-language";
  private static final Duration COOKIE_MAX_AGE = Duration.ofDays(365);

  private VisitorLanguage() {}

  /** Returns the response's language. One that the link names is saved in a cookie. */
  public static String of(HttpServerRequest request) {
    String queryLanguage = fromQuery(request.query());
    if (queryLanguage != null) {
      request
          .response()
          .addCookie(
              Cookie.cookie(COOKIE, queryLanguage)
                  .setPath("/")
                  .setMaxAge(COOKIE_MAX_AGE.toSeconds())
                  .setSameSite(CookieSameSite.LAX));
      return queryLanguage;
    }
    String cookieLanguage = fromCookie(request);
    return cookieLanguage == null
        ? fromAcceptLanguage(request.getHeader(HttpHeaders.ACCEPT_LANGUAGE))
        : cookieLanguage;
  }

  /** The language of a page that neither reads nor sets cookies. */
  public static String withoutCookies(HttpServerRequest request) {
    String queryLanguage = fromQuery(request.query());
    return queryLanguage == null
        ? fromAcceptLanguage(request.getHeader(HttpHeaders.ACCEPT_LANGUAGE))
        : queryLanguage;
  }

  /** Whether a link or cookie overrides the browser's language preference. */
  public static boolean isChosen(HttpServerRequest request) {
    return fromQuery(request.query()) != null || fromCookie(request) != null;
  }

  private static @Nullable String fromCookie(HttpServerRequest request) {
    Cookie cookie = request.getCookie(COOKIE);
    return cookie != null && Languages.SUPPORTED.contains(cookie.getValue())
        ? cookie.getValue()
        : null;
  }

  private static @Nullable String fromQuery(@Nullable String query) {
    if (query != null) {
      for (String field : query.split("&", -1)) {
        if (field.startsWith(FIELD)
            && Languages.SUPPORTED.contains(field.substring(FIELD.length()))) {
          return field.substring(FIELD.length());
        }
      }
    }
    return null;
  }

  private static String fromAcceptLanguage(@Nullable String header) {
    String language = null;
    if (header != null) {
      try {
        List<LanguageRange> ranges = LanguageRange.parse(header);
        language = Locale.lookupTag(ranges, Languages.SUPPORTED);
      } catch (IllegalArgumentException _) {
        // A header that nobody can read asks for nothing.
      }
    }
    return language == null ? Languages.DEFAULT : language;
  }
}
