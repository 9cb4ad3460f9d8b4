package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.core.state.EventView;

/** An event whose audit log feeds the change feed. It may be active, deleted or purged. */
record ChangeFeedEvent(int number, String workspace, String key) {
  static ChangeFeedEvent of(EventView event) {
    return new ChangeFeedEvent(event.event(), event.workspace(), event.key());
  }
}
