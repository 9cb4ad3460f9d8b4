package io.seatkeeper.server.route;

/**
 * The caching headers of responses, in the forms that large CDNs honour. Not all CDNs support
 * {@code no-store}, but all support {@code private}. Some cache an error for seconds regardless of
 * its headers, unless they may serve the last good response instead.
 */
public final class CacheHeaders {
  /** Nobody keeps it, or hands it to somebody else. */
  public static final String NEVER = "private, no-store";

  /** It is the same for everybody for a second, and better than an error for half a minute. */
  public static final String SECOND = "public, max-age=1, stale-if-error=30";

  /** The same where crowds ask: none of them waits while a cache asks again. */
  public static final String CROWDS =
      "public, max-age=1, stale-while-revalidate=1, stale-if-error=30";

  /**
   * CDNs may keep it for ten seconds. Browsers ask each time: whoever has just changed it wants to
   * see that.
   */
  public static final String MOMENT = "public, max-age=0, s-maxage=10, stale-if-error=60";

  private static final String PUBLIC = "public";
  private static final String PRIVATE = "private";

  private CacheHeaders() {}

  /** A rule that names only what browsers may do, so that CDNs understand it, too. */
  public static String inFull(String rule) {
    return rule.startsWith(PUBLIC) || rule.startsWith(PRIVATE) ? rule : PRIVATE + ", " + rule;
  }
}
