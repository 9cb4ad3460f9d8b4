package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of an order that its buyer was last notified of. Any later change still needs a
 * notification.
 *
 * @param places a fingerprint of the order's seats
 * @param moneyBack the amount refunded or due for refund, in minor units
 * @param starts the start time of each event, by its key; null if no email has named them
 */
@Json
public record NotifiedState(int places, long moneyBack, @Nullable Map<String, String> starts) {
  public NotifiedState(int places, long moneyBack) {
    this(places, moneyBack, null);
  }

  public NotifiedState withStarts(@Nullable Map<String, String> newStarts) {
    return new NotifiedState(places, moneyBack, newStarts);
  }

  /** This state, keeping the start times of an earlier one unless it has its own. */
  NotifiedState inheritStarts(@Nullable NotifiedState previous) {
    return starts == null && previous != null ? withStarts(previous.starts) : this;
  }
}
