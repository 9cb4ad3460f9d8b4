package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.keys.Hmac;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The public keys of the built-in pages, derived from the workspace's salt: every node derives the
 * same ones, and none has to store them. They are not secret themselves.
 */
public final class PagePublicApiKey {
  private static final int KEY_BYTES = 16;

  private PagePublicApiKey() {}

  /**
   * The key with which the page sells on a workspace.
   *
   * @param tokenSecret the workspace's
   */
  public static String of(Mode mode, byte[] tokenSecret) {
    return (mode == Mode.TEST ? "pk_test_" : "pk_live_") + deriveKey("page-key", tokenSecret);
  }

  /**
   * The key with which the queue page joins the queue and is admitted. In a live workspace it can
   * do nothing else; in a test workspace it is the event page's key.
   *
   * @param tokenSecret the workspace's
   */
  public static String forQueuePage(Mode mode, byte[] tokenSecret) {
    return mode == Mode.TEST
        ? of(mode, tokenSecret)
        : "pk_live_" + deriveKey("line-key", tokenSecret);
  }

  private static String deriveKey(String purpose, byte[] tokenSecret) {
    byte[] digest = Hmac.sign(Hmac.key(tokenSecret), purpose.getBytes(US_ASCII));
    return HexFormat.of().formatHex(Arrays.copyOf(digest, KEY_BYTES));
  }
}
