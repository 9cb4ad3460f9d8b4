package io.seatkeeper.server.ticketing.page;

/**
 * Provides the keys and passes that lead buyers to a shop's own pages. Nothing here blocks or
 * fails.
 */
public interface ShopRedirectKeys {
  /** The public key with which a browser joins an event's line; empty for an unknown event. */
  String lineKey(String event);

  /**
   * A pass for somebody who need not wait, because the event has no waiting room. The shop's pages
   * can so ask for one whether there is a line or not. Empty for an unknown event.
   */
  String freePass(String event);
}
