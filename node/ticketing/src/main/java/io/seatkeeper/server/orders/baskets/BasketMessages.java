package io.seatkeeper.server.orders.baskets;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.baskets.BasketBodies.NewBasket;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The calls from the node that serves a basket's request to the cells that have its orders. */
final class BasketMessages {

  private BasketMessages() {}

  /**
   * The authenticated caller.
   *
   * @param origin for the orders' links
   */
  @Json
  record Requester(String workspace, Mode mode, String keyName, KeyRole role, String origin) {
    static Requester of(Exchange exchange) {
      Credential key = exchange.credential();
      return new Requester(
          key.workspace(), key.mode(), key.name(), key.role(), exchange.buyersOrigin());
    }

    <T> T call(CommandDispatcher.Attempt<T> work) throws InterruptedException {
      return CurrentApiKey.bind(keyName, role).call(work::run);
    }
  }

  /** The JSON form of a {@link RequestKey}. */
  @Json
  record CommandKey(long identityHigh, long identityLow, long digestHigh, long digestLow) {
    static CommandKey of(RequestKey key) {
      return new CommandKey(
          key.identityHigh(), key.identityLow(), key.digestHigh(), key.digestLow());
    }

    RequestKey toRequestKey() {
      return new RequestKey(identityHigh, identityLow, digestHigh, digestLow);
    }
  }

  /**
   * Requests the orders of baskets.
   *
   * @param token a hold token whose events are requested too
   * @param catchUp whether to wait for all acknowledged changes first
   */
  @Json
  record Query(Requester requester, List<String> baskets, @Nullable Long token, boolean catchUp) {}

  @Json
  record Found(List<Member> orders, List<HeldEvent> held) {
    /** Sorts the orders by group, free ones last. */
    static Found merge(Collection<Found> parts) {
      return new Found(
          parts.stream()
              .flatMap(part -> part.orders.stream())
              .sorted(Comparator.comparing(Member::free).thenComparing(Member::group))
              .toList(),
          parts.stream().flatMap(part -> part.held.stream()).toList());
    }
  }

  @Json
  record HeldEvent(int cell, String key) {}

  /**
   * A snapshot of one of a basket's orders.
   *
   * @param event the key of an event through which it is found
   * @param paid whether it was ever booked and paid
   */
  @Json
  record Member(
      int cell,
      String event,
      boolean free,
      boolean open,
      boolean paid,
      String idempotencyId,
      Order body) {
    String group() {
      return EventDirectory.groupOf(event);
    }
  }

  /**
   * Opens a basket's order in one placement group.
   *
   * @param body has only that group's items
   * @param seed the key from which the order's reference is derived
   * @param spansCells whether the basket has orders in another cell; only {@code 19c300ae} reads it
   */
  @Json
  record Opening(
      Requester requester,
      String basket,
      String event,
      long token,
      NewBasket body,
      CommandKey key,
      CommandKey seed,
      boolean spansCells) {}

  enum Action {
    CONFIRM,
    CAPTURE,
    ROLL_BACK,
    CANCEL,
    REFUND
  }

  /** Changes one order. A reference that the action does not need is empty. */
  @Json
  record Change(
      Requester requester,
      String event,
      String order,
      Action action,
      String payment,
      String refund,
      @Nullable CommandKey key) {}

  @Json
  record Applied(boolean value) {}
}
