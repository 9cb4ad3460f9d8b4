package io.seatkeeper.server.route;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Supplier;

/**
 * Puts a key into a link (ADR 0080). It belongs in the fragment, which no access log gets, but the
 * pages of older nodes read only the query.
 */
public final class KeyedLinks {
  private static final ScopedValue<Boolean> FOR_OLDER_PAGE = ScopedValue.newInstance();

  private KeyedLinks() {}

  /** Whether no older node can serve a link any more; may block. */
  public static boolean isUpgraded(Shard shard) {
    return VersionedFeature.FRAGMENT_KEYS.isEnabledAt(shard.read(ShardView::featureVersion));
  }

  /** An empty key is omitted. */
  public static String withKey(String path, String key, boolean upgraded) {
    boolean inFragment = upgraded && !FOR_OLDER_PAGE.orElse(false);
    return key.isEmpty() ? path : path + (inFragment ? "#key=" : "?key=") + key;
  }

  /** Adds a {@code name=value} pair to a link's fragment. */
  public static String withFragment(String link, String pair) {
    return link + (link.contains("#") ? "&" : "#") + pair;
  }

  /**
   * Builds a response whose links its caller can take apart. A browser that sends its key in the
   * query has a page from before the upgrade, and the logs have that key already.
   */
  public static <T> T forCaller(HttpServerRequest request, Supplier<T> response) {
    boolean olderPage =
        ("&" + request.query()).contains("&key=")
            && String.valueOf(request.getHeader(HttpHeaders.USER_AGENT)).startsWith("Mozilla/");
    return ScopedValue.where(FOR_OLDER_PAGE, olderPage).call(response::get);
  }
}
