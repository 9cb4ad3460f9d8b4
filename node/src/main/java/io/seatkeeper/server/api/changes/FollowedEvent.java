package io.seatkeeper.server.api.changes;

import io.seatkeeper.core.state.EventView;

/** An event whose trail is read: one that lives, is deleted, or is forgotten. */
record FollowedEvent(int number, String workspace, String key) {
  static FollowedEvent of(EventView event) {
    return new FollowedEvent(event.event(), event.workspace(), event.key());
  }
}
