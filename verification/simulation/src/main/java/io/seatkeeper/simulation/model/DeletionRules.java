package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.Deletion;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.money.BalanceRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Model rules for deleting and restoring events. */
final class DeletionRules {
  private static final long DAY_MILLIS = 24L * 60 * 60 * 1000;
  private static final int KEEPING_FEATURE_VERSION = 11;

  private final NaiveShard shard;

  DeletionRules(NaiveShard shard) {
    this.shard = shard;
  }

  Outcome delete(DeleteEvent command) {
    if (command.over()) {
      shard.checkFeatureVersion(5);
    }
    NaiveEvent event = event(command.event());
    if (event.deleted()) {
      return new Outcome.EventDeleted(event.number);
    }
    List<OrderView> orders = shard.orders(event.number);
    checkSettled(event);
    ModelRejection.throwIf(
        shard.featureVersion >= 5
            && !command.over()
            && orders.stream().anyMatch(order -> order.state() == OrderState.CAPTURED),
        Rejection.ORDERS_PAID,
        event.key);
    if (shard.featureVersion < KEEPING_FEATURE_VERSION) {
      shard.beginChange();
      purge(event, EventFact.DELETED);
      return new Outcome.EventDeleted(event.number);
    }
    boolean live =
        Objects.requireNonNull(shard.workspaces.get(event.workspace)).mode() == Mode.LIVE;
    ModelRejection.throwIf(live && event.counts().held() > 0, Rejection.PLACES_HELD, event.key);
    boolean ordered =
        orders.stream()
            .map(OrderView::state)
            .anyMatch(state -> state == OrderState.CONFIRMED || state == OrderState.CAPTURED);
    boolean sold = ordered || (live && event.counts().booked() > 0);
    boolean sells = List.of(SaleState.ON_SALE, SaleState.SCHEDULED).contains(event.sale.state());
    ModelRejection.throwIf(sold && sells, Rejection.EVENT_SELLS, event.key);

    shard.beginChange();
    purgeOldestIfFull(event);
    if (sells) {
      event.sale = event.sale.withState(SaleState.PAUSED);
    }
    event.deletion = new Deletion(shard.wallMillis, shard.now + 30 * DAY_MILLIS);
    shard.recordChange(event.eventChanged(EventFact.DELETED));
    return new Outcome.EventDeleted(event.number);
  }

  Outcome restore(BringEventBack command) {
    shard.checkFeatureVersion(KEEPING_FEATURE_VERSION);
    NaiveEvent event = event(command.event());
    if (event.deleted()) {
      ModelRejection.throwIf(
          shard.eventByKey(event.key) != null, Rejection.EVENT_KEY_TAKEN, event.key);

      shard.beginChange();
      event.deletion = Deletion.NONE;
      shard.recordChange(event.eventChanged(EventFact.BROUGHT_BACK));
    }
    return new Outcome.EventUpdated(event.number);
  }

  Outcome purge(ForgetEvent command) {
    shard.checkFeatureVersion(KEEPING_FEATURE_VERSION);
    NaiveEvent event = event(command.event());
    ModelRejection.throwIf(!event.deleted(), Rejection.EVENT_NOT_DELETED, event.key);
    checkSettled(event);

    shard.beginChange();
    purge(event, EventFact.FORGOTTEN);
    return new Outcome.EventDeleted(event.number);
  }

  /** An event is purged thirty days after its deletion, or later once its payments are settled. */
  void purgeExpired() {
    for (NaiveEvent event : deletedEventsByExpiry()) {
      if (event.deletion.untilLogMillis() <= shard.now) {
        if (isUnsettled(event)) {
          event.deletion = new Deletion(event.deletion.wallMillis(), shard.now + DAY_MILLIS);
        } else {
          purge(event, EventFact.FORGOTTEN);
        }
      }
    }
  }

  private List<NaiveEvent> deletedEventsByExpiry() {
    return shard.events.values().stream()
        .filter(NaiveEvent::deleted)
        .sorted(
            Comparator.comparingLong((NaiveEvent event) -> event.deletion.untilLogMillis())
                .thenComparingInt(event -> event.number))
        .toList();
  }

  /** A workspace keeps a hundred deleted events of which nothing was ever sold. */
  private void purgeOldestIfFull(NaiveEvent event) {
    List<NaiveEvent> unsoldEvents =
        deletedEventsByExpiry().stream()
            .filter(other -> other.workspace.equals(event.workspace) && isUnsold(other))
            .toList();
    if (isUnsold(event) && unsoldEvents.size() == 100) {
      purge(unsoldEvents.getFirst(), EventFact.FORGOTTEN);
    }
  }

  private boolean isUnsold(NaiveEvent event) {
    return shard.orders(event.number).isEmpty() && event.counts().booked() == 0;
  }

  private void purge(NaiveEvent event, EventFact fact) {
    shard.orders.removeIf(order ->
        order.events().contains(event.number)
            && order.events().stream()
                .noneMatch(other -> other != event.number && shard.events.containsKey(other)));
    for (NaiveToken token : shard.tokens) {
      token.held.removeIf(object -> object.event == event);
    }
    shard.events.remove(event.number);
    shard.recordChange(event.eventChanged(fact));
  }

  private void checkSettled(NaiveEvent event) {
    ModelRejection.throwIf(isUnsettled(event), Rejection.ORDERS_UNSETTLED, event.key);
  }

  private boolean isUnsettled(NaiveEvent event) {
    return shard.orders(event.number).stream().anyMatch(DeletionRules::isUnsettled);
  }

  static boolean isUnsettled(OrderView order) {
    return order.state() == OrderState.OPEN
        || (order.state() == OrderState.CONFIRMED && order.total() > 0)
        || (BalanceRules.isCorrected(order) && BalanceRules.netBalance(order) != 0)
        || BalanceRules.refundDue(order) > 0;
  }

  private NaiveEvent event(int number) {
    return shard.requireEvent(number);
  }
}
