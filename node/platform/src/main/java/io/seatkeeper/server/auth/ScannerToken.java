package io.seatkeeper.server.auth;

import java.time.Instant;
import java.util.List;

/**
 * The token that staff phones present to open an entrance's check-in page. It grants no other
 * access.
 *
 * @param text as it stands in the page's link
 * @param maker the {@link ScannerTokenSigner#maker mark} of the key with which it was made
 * @param doors the events whose tickets are scanned there
 * @param entrance what people call it
 * @param until when it ends
 */
public record ScannerToken(
    String text, String workspace, long maker, List<Door> doors, String entrance, Instant until) {
  public ScannerToken {
    doors = List.copyOf(doors);
  }

  /**
   * Access to one event's check-in.
   *
   * @param series the generation of the event's scanner tokens; a new one revokes the earlier ones
   */
  public record Door(String event, int series) {}

  /** The keys of the events whose tickets are scanned there. */
  public List<String> events() {
    return doors.stream().map(Door::event).toList();
  }
}
