package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.EventDeleted;
import io.seatkeeper.core.outcome.Outcome.EventUpdated;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.core.state.Deletion;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.InventoryCounts;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Deletes, restores and purges events.
 *
 * <p>A deleted event sells nothing and has no key, but keeps everything else: payments and refunds
 * of its orders continue. Before {@link VersionedFeature#SOFT_DELETION} an event was purged
 * immediately.
 */
final class DeletionHandler {
  private final ShardState state;
  private final ChangeLog changes;
  private final SelectionCheck selectionCheck;
  private final List<DeletedEvent> purged = new ArrayList<>();

  DeletionHandler(ShardState state, ChangeLog changes, SelectionCheck selectionCheck) {
    this.state = state;
    this.changes = changes;
    this.selectionCheck = selectionCheck;
  }

  /** Deletes an event, fenced or not. */
  final class Delete implements Handler<DeleteEvent> {
    @Override
    public @Nullable Outcome check(DeleteEvent command) {
      Rejected tooOld = selectionCheck.checkFeature(VersionedFeature.ORDER_LEDGERS);
      Rejected rejection =
          command.over() && tooOld != null ? tooOld : selectionCheck.checkPresent(command.event());
      if (rejection != null) {
        return rejection;
      }
      EventState event = selectionCheck.checkedEvent(command.event());
      if (event.isDeleted()) {
        return new EventDeleted(event.number());
      }
      if (hasOrder(event, OrderView::isUnsettled)) {
        return new Rejected(Rejection.ORDERS_UNSETTLED, event.key());
      }
      boolean hasPaidOrders =
          tooOld == null && !command.over() && hasOrder(event, OrderView::isPaid);
      if (hasPaidOrders) {
        return new Rejected(Rejection.ORDERS_PAID, event.key());
      }
      return retainsDeleted() && !event.isFenced() ? checkNotSelling(event) : null;
    }

    @Override
    public Outcome apply(DeleteEvent command) {
      EventState event = selectionCheck.checkedEvent(command.event());
      if (retainsDeleted()) {
        purgeExcessUnsold(event);
        if (isSelling(event)) {
          state.events().setSale(event, event.sale().withState(SaleState.PAUSED));
        }
        long until = state.logMillis() + Limits.DELETED_MILLIS;
        state.events().setDeletion(event, new Deletion(state.wallMillis(), until));
        changes.addEventChange(event, EventFact.DELETED, event.key());
      } else {
        purge(event, EventFact.DELETED);
      }
      return new EventDeleted(command.event());
    }
  }

  /** Restores a deleted event, unless another one has its key. */
  final class Restore implements Handler<BringEventBack> {
    @Override
    public @Nullable Outcome check(BringEventBack command) {
      Rejected rejection = checkRetained(command.event());
      if (rejection != null) {
        return rejection;
      }
      EventState event = selectionCheck.checkedEvent(command.event());
      if (!event.isDeleted()) {
        return new EventUpdated(event.number());
      }
      return state.events().findByKey(event.key()) == null
          ? null
          : new Rejected(Rejection.EVENT_KEY_TAKEN, event.key());
    }

    @Override
    public Outcome apply(BringEventBack command) {
      EventState event = selectionCheck.checkedEvent(command.event());
      state.events().setDeletion(event, Deletion.NONE);
      changes.addEventChange(event, EventFact.BROUGHT_BACK, event.key());
      return new EventUpdated(event.number());
    }
  }

  /** Purges a deleted event ahead of schedule. */
  final class Purge implements Handler<ForgetEvent> {
    @Override
    public @Nullable Outcome check(ForgetEvent command) {
      Rejected rejection = checkRetained(command.event());
      if (rejection != null) {
        return rejection;
      }
      EventState event = selectionCheck.checkedEvent(command.event());
      if (!event.isDeleted()) {
        return new Rejected(Rejection.EVENT_NOT_DELETED, event.key());
      }
      return hasOrder(event, OrderView::isUnsettled)
          ? new Rejected(Rejection.ORDERS_UNSETTLED, event.key())
          : null;
    }

    @Override
    public Outcome apply(ForgetEvent command) {
      purge(selectionCheck.checkedEvent(command.event()), EventFact.FORGOTTEN);
      return new EventDeleted(command.event());
    }
  }

  /** Purges deleted events whose retention has ended, unless they have unsettled orders. */
  void purgeDueEvents() {
    purged.clear();
    while (state.events().nextPurgeLogMillis() <= state.logMillis()) {
      EventState event = state.events().nextToPurge();
      if (hasOrder(event, OrderView::isUnsettled)) {
        long retryMillis = state.logMillis() + Limits.UNSETTLED_MILLIS;
        state.events().setDeletion(event, new Deletion(event.deletion().wallMillis(), retryMillis));
      } else {
        purge(event, EventFact.FORGOTTEN);
      }
    }
  }

  /** The events with orders that were purged while the latest request was applied. */
  List<DeletedEvent> purgedEvents() {
    return purged.isEmpty() ? List.of() : List.copyOf(purged);
  }

  private boolean retainsDeleted() {
    return VersionedFeature.SOFT_DELETION.isEnabledAt(state.featureVersion());
  }

  private @Nullable Rejected checkRetained(int event) {
    Rejected rejection = selectionCheck.checkFeature(VersionedFeature.SOFT_DELETION);
    return rejection == null ? selectionCheck.checkPresent(event) : rejection;
  }

  /** Rejects deletion while places are held, or while an event with bookings is on sale. */
  private @Nullable Rejected checkNotSelling(EventState event) {
    InventoryCounts counts = event.view().counts();
    WorkspaceView workspace = state.catalogue().workspace(event.origin().workspace());
    // Holds and plain bookings do not block deletion in test mode.
    boolean live = workspace == null || workspace.mode() == Mode.LIVE;
    if (live && counts.held() > 0) {
      return new Rejected(Rejection.PLACES_HELD, event.key());
    }
    boolean sold =
        (live && counts.booked() > 0) || hasOrder(event, order -> order.state().isBooked());
    return sold && isSelling(event) ? new Rejected(Rejection.EVENT_SELLS, event.key()) : null;
  }

  private static boolean isSelling(EventState event) {
    SaleState sale = event.sale().state();
    return sale == SaleState.ON_SALE || sale == SaleState.SCHEDULED;
  }

  /** A workspace retains only the most recently deleted of its events without sales. */
  private void purgeExcessUnsold(EventState event) {
    if (!isUnsold(event)) {
      return;
    }
    List<EventState> keptEvents = new ArrayList<>();
    long objects = event.objects().size();
    for (EventState other : state.events().all()) {
      boolean near = other.origin().workspace().equals(event.origin().workspace());
      if (near && other.isDeleted() && !other.isFrozen() && isUnsold(other)) {
        keptEvents.add(other);
        objects += other.objects().size();
      }
    }
    keptEvents.sort(
        Comparator.comparingLong((EventState other) -> other.deletion().untilLogMillis())
            .thenComparingInt(EventState::number));
    int first = 0;
    while (first < keptEvents.size()
        && (keptEvents.size() - first >= Limits.DELETED_UNSOLD
            || objects > Limits.DELETED_UNSOLD_OBJECTS)) {
      EventState oldest = keptEvents.get(first++);
      objects -= oldest.objects().size();
      purge(oldest, EventFact.FORGOTTEN);
    }
  }

  private boolean isUnsold(EventState event) {
    return !hasOrder(event, order -> true) && event.view().counts().booked() == 0;
  }

  private boolean hasOrder(EventState event, Predicate<OrderView> kind) {
    return state.orders().anyMatch(event.number(), event.group(), kind);
  }

  private void purge(EventState event, EventFact fact) {
    DeletedEvent last = DeletedEvent.of(state, event.number());
    if (last != null) {
      purged.add(last);
    }
    changes.addEventChange(event, fact, event.key());
    state.purgeEvent(event);
  }
}
