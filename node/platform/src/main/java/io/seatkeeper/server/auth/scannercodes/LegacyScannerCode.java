package io.seatkeeper.server.auth.scannercodes;

import io.seatkeeper.server.auth.scannercodes.ScannerCode.EventAccess;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads version 1 of a scanner code, which release {@code d66dcf37} issued. It has neither the
 * fingerprint of the issuing key nor the events' series, and is signed like today's version.
 */
final class LegacyScannerCode {
  static final byte VERSION = 1;

  /** The same as for a token that was issued with an unlisted key. */
  private static final long NO_ISSUER = 0;

  private LegacyScannerCode() {}

  /**
   * @param content the signed bytes that follow the expiry
   */
  static ScannerCode read(String text, Instant until, ByteBuffer content) {
    String workspace = ScannerCodeSigner.readString(content);
    String entrance = ScannerCodeSigner.readString(content);
    List<EventAccess> accesses = new ArrayList<>();
    while (content.hasRemaining()) {
      accesses.add(new EventAccess(ScannerCodeSigner.readString(content), 0));
    }
    return new ScannerCode(text, workspace, NO_ISSUER, accesses, entrance, until);
  }
}
