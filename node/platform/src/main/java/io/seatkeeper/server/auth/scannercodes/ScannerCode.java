package io.seatkeeper.server.auth.scannercodes;

import java.time.Instant;
import java.util.List;

/**
 * The token that staff phones present to open an entrance's check-in page. It grants no other
 * access.
 *
 * @param text as it stands in the page's link
 * @param issuer the {@link ScannerCodeSigner#issuerFingerprint mark} of the key with which it was
 *     made
 * @param accesses the events whose tickets are scanned there
 * @param entrance what people call it
 * @param until when it ends
 */
public record ScannerCode(
    String text,
    String workspace,
    long issuer,
    List<EventAccess> accesses,
    String entrance,
    Instant until) {
  public ScannerCode {
    accesses = List.copyOf(accesses);
  }

  /**
   * Access to one event's check-in.
   *
   * @param series the generation of the event's scanner codes; a new one revokes the earlier ones
   */
  public record EventAccess(String event, int series) {}

  /** The keys of the events whose tickets are scanned there. */
  public List<String> events() {
    return accesses.stream().map(EventAccess::event).toList();
  }
}
