package io.seatkeeper.server.state.placement;

import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;

/** Routes a request to the home of an event that it does not name. */
public record LookedUpHome(EventHomes homes, Lookup lookup) implements CellRouting.Chosen {

  /** Finds the event's key, or an empty string if there is none; may block. */
  @FunctionalInterface
  public interface Lookup {
    String findEvent(Exchange exchange) throws InterruptedException;
  }

  @Override
  public int choose(Exchange exchange) throws InterruptedException {
    return homes.homeOf(lookup.findEvent(exchange));
  }
}
