package io.seatkeeper.server.pages;

/**
 * Provides the keys and passes that lead buyers to a shop's own pages. Nothing here blocks or
 * fails.
 */
public interface ShopRedirectKeys {
  /** The public key with which a browser joins an event's queue; empty for an unknown event. */
  String queueKey(String event);

  /**
   * A pass for an event without a waiting room, so that a shop's pages can always require one.
   * Empty for an unknown event.
   */
  String freePass(String event);
}
