package io.seatkeeper.server.orders;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides who may see an order: its workspace's secret keys, and whoever has its current link. */
public record OrderAccess(OrderService orders) {

  /** Authorises access on a route where the API key is optional. */
  public boolean authorise(
      EventMetadata event, String reference, Exchange exchange, @Nullable String linkKey) {
    return authorise(event, reference, exchange.credentialFor(event.workspace()), linkKey);
  }

  /**
   * Rejects a caller who has neither the workspace's secret key nor the order key.
   *
   * @param linkKey the presented order key; null for none
   * @return whether the caller has the secret key
   */
  public boolean authorise(
      EventMetadata event,
      String reference,
      @Nullable Credential credential,
      @Nullable String linkKey) {
    if (credential != null) {
      event.checkAccess(credential);
    }
    boolean secret = credential != null && credential.secret();
    boolean open =
        linkKey != null
            && opens(event, reference, order -> orders.keysOf(event).isOrderKey(order, linkKey));
    if (open) {
      CurrentApiKey.grantBuyerView();
    }
    if (open || (secret && linkKey == null)) {
      return secret;
    }
    throw keyNeeded();
  }

  /**
   * Whether a presented key belongs to an order's current link. If so, the request sees the order
   * only for as long as that link lasts.
   */
  public boolean opens(
      EventMetadata event, String reference, Predicate<OrderKeys.Subject> isKeyOf) {
    OrderKeys.Subject order =
        OrderKeys.Subject.of(event.group(), reference, orders.peek(event, reference));
    if (!isKeyOf.test(order)) {
      // Another node may have just reissued the order. Only a real key is worth the wait.
      if (!isKeyOf.test(order.inGeneration(order.link().generation() + 1))) {
        return false;
      }
      order = OrderKeys.Subject.of(orders.findLatest(event, reference).order());
      if (!isKeyOf.test(order)) {
        return false;
      }
    }
    CurrentApiKey.grantGeneration(event.group(), reference, order.link().generation());
    return true;
  }

  /** Rejects a request whose key was withdrawn after it was checked. */
  public static void requireGeneration(String group, String reference, int generation) {
    if (CurrentApiKey.hasEarlierGeneration(group, reference, generation)) {
      throw keyNeeded();
    }
  }

  private static ProblemException keyNeeded() {
    return Problem.of(
            ProblemCode.ORDER_KEY_NEEDED,
            "The order key is required. Take it from the order's link or from the response that"
                + " opened the order, and send it as key. A shop needs only its secret key.")
        .withField("key")
        .toException();
  }

  /**
   * An order that the caller is authorised to see.
   *
   * @param home the shard of its event; null if that was deleted
   * @param logMillis the shard's time
   * @param secret whether the caller has the secret key
   */
  public record AuthorisedOrder(
      String workspace,
      @Nullable Shard home,
      OrderView order,
      OrderKeys keys,
      OrderMapper mapper,
      long logMillis,
      boolean secret) {}

  /**
   * Authorises the caller and returns the order's response body, even if its event was deleted. Not
   * for event loops.
   */
  public Order readOrderBody(Exchange exchange, String reference) {
    AuthorisedOrder order = findAuthorised(exchange, reference);
    return order.mapper.toBody(
        order.order, order.keys, order.logMillis, order.secret, exchange.buyersOrigin());
  }

  /**
   * Authorises the caller and finds the order, even if its event was deleted. Not for event loops.
   */
  public AuthorisedOrder findAuthorised(Exchange exchange, String reference) {
    String event = exchange.param("event");
    EventMetadata metadata = orders.events().findOrNull(WorkspaceScope.any(), event);
    Credential credential =
        metadata == null
            ? exchange.credentialOrNull()
            : exchange.credentialFor(metadata.workspace());
    return findAuthorised(event, reference, credential, exchange.linkKey());
  }

  /**
   * Finds an order with a credential or the order key, even if its event was deleted.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is unknown, or access is denied
   */
  public AuthorisedOrder findAuthorised(
      String eventKey, String reference, @Nullable Credential credential, @Nullable String key) {
    try {
      EventMetadata event = orders.events().find(WorkspaceScope.any(), eventKey);
      boolean secret = authorise(event, reference, credential, key);
      LoadedOrder loadedOrder = orders.find(event, reference);
      return new AuthorisedOrder(
          event.workspace(),
          loadedOrder.event().shard(),
          loadedOrder.order(),
          loadedOrder.keys(),
          loadedOrder.mapper(),
          loadedOrder.logMillis(),
          secret);
    } catch (ProblemException e) {
      AuthorisedOrder deletedOrder = findInDeletedEvents(eventKey, reference, credential, key);
      if (deletedOrder == null) {
        throw e;
      }
      return deletedOrder;
    }
  }

  /** Finds an order for an email to its buyer, even if its event was deleted. */
  public AuthorisedOrder findForBuyer(String workspace, String eventKey, String reference) {
    LoadedOrder loadedOrder = orders.findOrNull(workspace, eventKey, reference);
    if (loadedOrder != null) {
      return new AuthorisedOrder(
          workspace,
          loadedOrder.event().shard(),
          loadedOrder.order(),
          loadedOrder.keys(),
          loadedOrder.mapper(),
          loadedOrder.logMillis(),
          false);
    }
    return orders.archive().findDeleted(WorkspaceScope.of(workspace), eventKey).stream()
        .flatMap(event -> Stream.ofNullable(event.order(reference)))
        .findFirst()
        .map(order -> ofPurgedEvent(order, false))
        .orElseThrow(() -> Problem.of(Rejection.ORDER_UNKNOWN, reference).toException());
  }

  private AuthorisedOrder ofPurgedEvent(OrderView order, boolean secret) {
    return new AuthorisedOrder(
        order.workspace(),
        null,
        order,
        orders.keysOf(order.workspace()),
        orders.mapper(null),
        order.payByLogMillis(),
        secret);
  }

  private @Nullable AuthorisedOrder findInDeletedEvents(
      String eventKey, String reference, @Nullable Credential credential, @Nullable String key) {
    for (EventArchive.PastEvent event :
        orders.archive().findDeleted(WorkspaceScope.any(), eventKey)) {
      String workspace = event.name().workspace();
      OrderKeys itsKeys = orders.keysOf(workspace);
      boolean secret =
          credential != null && credential.secret() && credential.workspace().equals(workspace);
      OrderView order = key != null || secret ? event.order(reference) : null;
      if (order != null && (key == null || itsKeys.isOrderKey(OrderKeys.Subject.of(order), key))) {
        if (key != null) {
          CurrentApiKey.grantBuyerView();
        }
        return ofPurgedEvent(order, secret);
      }
    }
    return null;
  }

  public static String pathReference(Exchange exchange) {
    return OrderKeys.normaliseReference(exchange.param("order"));
  }
}
