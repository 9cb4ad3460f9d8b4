package io.seatkeeper.server.orders.baskets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.server.auth.WorkspaceKeys;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HexFormat;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Derives a basket's name and its orders' references from the request that opens it. */
final class BasketNames {
  private static final Pattern NAME = Pattern.compile("bsk_[0-9a-f]{32}");

  private BasketNames() {}

  static boolean isValid(String name) {
    return NAME.matcher(name).matches();
  }

  /** The name for an idempotency key. */
  static String ofKey(RequestKey key) {
    return format(key.identityHigh(), key.identityLow());
  }

  /** The name that feature version 25 gave a basket, which mixed in its cell's number. */
  static String legacyOfKey(RequestKey key, int cell) {
    return format(key.identityHigh(), key.identityLow() ^ cell);
  }

  /**
   * The name in a cluster with cells. It depends on the body too, because a key that is reused in
   * another cell must not give two baskets one name.
   */
  static String ofRequest(RequestKey key) {
    return format(key.identityHigh() ^ key.digestHigh(), key.identityLow() ^ key.digestLow());
  }

  private static String format(long high, long low) {
    return "bsk_" + HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }

  /** The key from which the orders' references are derived, for a name {@link #ofKey}. */
  static RequestKey seed(String basket) {
    return new RequestKey(
        HexFormat.fromHexDigitsToLong(basket, 4, 20),
        HexFormat.fromHexDigitsToLong(basket, 20, 36),
        0,
        0);
  }

  /**
   * The same for a name {@link #ofRequest}. It is a hash of all the basket's groups, so its orders
   * show whether any is missing, wherever they have moved.
   */
  static RequestKey seed(String basket, Collection<String> groups) {
    String content = basket + "." + String.join(".", new TreeSet<>(groups));
    ByteBuffer hash = ByteBuffer.wrap(WorkspaceKeys.sha256().digest(content.getBytes(UTF_8)));
    return new RequestKey(hash.getLong(), hash.getLong(), 0, 0);
  }
}
