package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.sales.codes.PromoCodeValidator;
import io.seatkeeper.server.state.auditlog.Timeline;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.pending.PendingDecisions;
import io.seatkeeper.server.state.placement.EventHomes;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives the payment state machine access to orders. */
public record PaymentOrderAdapter(
    OrderService orders,
    PendingDecisions decisions,
    Timeline timeline,
    EventHomes homes,
    PromoCodeValidator codes)
    implements PaymentOrderAccess {
  @Override
  public boolean isInAnotherCell(OrderName name) {
    return homes.isInAnotherCell(name.event());
  }

  @Override
  public @Nullable OrderContext find(OrderName name) {
    return findForPayment(() -> orders.find(WorkspaceScope.any(), name.event(), name.reference()));
  }

  @Override
  public @Nullable OrderContext findLatest(OrderName name) {
    return findForPayment(() -> orders.findLatest(findEvent(name), name.reference()));
  }

  @Override
  public boolean isOnHold(OrderName name) {
    // The order may already have changed at the destination.
    if (homes.isPaused(name.event())) {
      return true;
    }
    OrderContext context = timeline.hasBreak() ? find(name) : null;
    return context != null && (!decisions.mayContactOutside() || hasPendingSale(context.order()));
  }

  @Override
  public void requireLedger(OrderName name) {
    OrderService.requireLedger(findEvent(name));
  }

  @Override
  public boolean hasPendingSale(OrderView order) {
    return decisions.isOnHold(order);
  }

  @Override
  public boolean allowsLateBooking(OrderName name) {
    return !predatesLastBreak(name)
        && orders.hooks().allowsLateBooking(findEvent(name), name.reference());
  }

  /** In the period that is lost, its seats may have been sold, or its payment refunded. */
  private boolean predatesLastBreak(OrderName name) {

    OrderContext ordered = find(name);
    return ordered != null && timeline.predatesLastBreak(ordered.order().openedWallMillis());
  }

  @Override
  public boolean allowsRepeatedExtensions(OrderName name) {
    return VersionedFeature.REPEATED_EXTENSIONS.isEnabledAt(
        findEvent(name).shard().read(ShardView::featureVersion));
  }

  @Override
  public int promoCodeLimit(OrderName name) {
    LoadedOrder loadedOrder = orders.find(findEvent(name), name.reference());
    return codes.usageLimit(loadedOrder.event(), loadedOrder.order().annotations());
  }

  @Override
  public Outcome submit(OrderName name, Step step) throws InterruptedException {
    String reference = name.reference();
    return orders
        .submit(
            findEvent(name),
            reference,
            step.key(),
            target -> step.toCommand(target.number(), reference))
        .outcome();
  }

  /** Payment providers name an order by event and reference, without its workspace. */
  private EventMetadata findEvent(OrderName name) {
    return orders.findEvent(WorkspaceScope.any(), name.event(), name.reference());
  }

  private static @Nullable OrderContext findForPayment(Supplier<LoadedOrder> find) {
    try {
      LoadedOrder loadedOrder = find.get();
      OrderView order = loadedOrder.order();
      boolean open = order.state() == OrderState.OPEN;
      long remaining = open ? Math.max(0, order.payByLogMillis() - loadedOrder.logMillis()) : 0;
      EventMetadata event = loadedOrder.event();
      return new OrderContext(
          order,
          event.mode(),
          remaining,
          event.readOr(0L, (_, state) -> state.settings().maxHoldMillis()));
    } catch (ProblemException e) {
      if (e.problem().status() == 404) {
        return null;
      }
      throw e;
    }
  }
}
