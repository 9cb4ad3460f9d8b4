package io.seatkeeper.server.auth;

import io.seatkeeper.server.auth.ScannerToken.EventAccess;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads version 1 of a scanner token, which release {@code d66dcf37} issued. It has neither the
 * fingerprint of the issuing key nor the events' series, and is signed like today's version.
 */
final class LegacyScannerToken {
  static final byte VERSION = 1;

  /** The same as for a token that was issued with an unlisted key. */
  private static final long NO_ISSUER = 0;

  private LegacyScannerToken() {}

  /**
   * @param content the signed bytes that follow the expiry
   */
  static ScannerToken read(String text, Instant until, ByteBuffer content) {
    String workspace = ScannerTokenSigner.readString(content);
    String entrance = ScannerTokenSigner.readString(content);
    List<EventAccess> accesses = new ArrayList<>();
    while (content.hasRemaining()) {
      accesses.add(new EventAccess(ScannerTokenSigner.readString(content), 0));
    }
    return new ScannerToken(text, workspace, NO_ISSUER, accesses, entrance, until);
  }
}
