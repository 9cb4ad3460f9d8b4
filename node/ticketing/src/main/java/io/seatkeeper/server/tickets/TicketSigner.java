package io.seatkeeper.server.tickets;

import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.cache.BoundedMap;
import java.util.Collections;
import java.util.Map;

/**
 * Signs tickets, and caches the latest codes: the order page, the email and the PDF all need the
 * same code soon after the purchase. Thread-safe.
 */
public final class TicketSigner {
  /** An arena's tickets. Behind a longer email backlog, each ticket is signed twice. */
  private static final int CACHED_CODES = 20_000;

  /**
   * Not a {@code BoundedCache}, which evicts by frequency: once full, it loses three of four new
   * codes behind a backlog of 2,000 emails. Signing them again costs over 3 % of a purchase.
   */
  private final Map<CacheKey, String> codes =
      Collections.synchronizedMap(BoundedMap.lru(CACHED_CODES));

  private record CacheKey(TicketCode content, SigningKey key) {}

  /** The same as {@link TicketCode#signed}. */
  public String sign(TicketCode content, SigningKey key) {
    CacheKey cacheKey = new CacheKey(content, key);
    String code = codes.get(cacheKey);
    if (code == null) {
      // Outside the cache's lock, so that several threads can sign at once.
      code = content.signed(key);
      codes.put(cacheKey, code);
    }
    return code;
  }
}
