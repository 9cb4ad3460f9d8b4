package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleEnded;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.PricesSet;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.SaleScheduled;
import io.seatkeeper.core.outcome.Outcome.SaleStateSet;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.WaitingRoomState;
import io.seatkeeper.core.version.VersionedFeature;
import org.jspecify.annotations.Nullable;

/** Sets an event's ticket prices and when it is on sale. */
final class SaleSettingsHandler {
  private final ShardState state;
  private final ChangeLog changes;
  private final SelectionCheck selectionCheck;
  private final WaitingRoomDraws draws;

  SaleSettingsHandler(
      ShardState state, ChangeLog changes, SelectionCheck selectionCheck, WaitingRoomDraws draws) {
    this.state = state;
    this.changes = changes;
    this.selectionCheck = selectionCheck;
    this.draws = draws;
  }

  /** Replaces an event's prices. */
  final class Price implements Handler<SetPrices> {
    @Override
    public @Nullable Outcome check(SetPrices command) {
      Rejected rejection =
          command.prices().hasTiers()
              ? selectionCheck.checkFeature(VersionedFeature.PRICE_TIERS)
              : null;
      rejection = rejection == null ? checkEvent(command.event()) : rejection;
      if (rejection != null) {
        return rejection;
      }
      EventState event = selectionCheck.checkedEvent(command.event());
      String fault = PriceCheck.findError(command.prices(), event.venue());
      if (fault != null) {
        return new Rejected(Rejection.PRICES_NOT_POSSIBLE, fault);
      }
      return command.prices().equals(event.prices()) ? new PricesSet(event.number()) : null;
    }

    @Override
    public Outcome apply(SetPrices command) {
      EventState event = selectionCheck.checkedEvent(command.event());
      event.setPrices(command.prices());
      changes.addEventChange(event, EventFact.PRICED, event.key());
      return new PricesSet(event.number());
    }
  }

  /** Schedules an event's sale. Once it has opened, only its presales can change. */
  final class Schedule implements Handler<ScheduleSale> {
    @Override
    public @Nullable Outcome check(ScheduleSale command) {
      Rejected rejection = checkEvent(command.event());
      if (rejection != null) {
        return rejection;
      }
      String fault = ScheduleCheck.findError(command.schedule());
      if (fault != null) {
        return new Rejected(Rejection.SCHEDULE_NOT_POSSIBLE, fault);
      }
      EventSale sale = selectionCheck.checkedEvent(command.event()).sale();
      boolean tooLate = sale.opened() && command.schedule().onSaleWallMillis() > state.wallMillis();
      if (sale.state() == SaleState.CLOSED || tooLate) {
        return new Rejected(Rejection.SALE_STEP_NOT_POSSIBLE, sale.state().name());
      }
      EventSale newSale = sale.withSchedule(command.schedule());
      return newSale.equals(sale) ? new SaleScheduled(command.event(), sale.state()) : null;
    }

    @Override
    public Outcome apply(ScheduleSale command) {
      EventState event = selectionCheck.checkedEvent(command.event());
      updateSale(event, event.sale().withSchedule(command.schedule()));
      return new SaleScheduled(command.event(), event.sale().state());
    }
  }

  /** Takes an event's sale from one state to the next. */
  final class Transition implements Handler<SetSaleState> {
    @Override
    public @Nullable Outcome check(SetSaleState command) {
      Rejected rejection = checkEvent(command.event());
      if (rejection != null) {
        return rejection;
      }
      EventSale sale = selectionCheck.checkedEvent(command.event()).sale();
      if (sale.state() == command.state()) {
        return sale.stopped() || sale.mayReopen()
            ? null
            : new SaleStateSet(command.event(), sale.state());
      }
      return isAllowed(sale, command.state())
          ? null
          : new Rejected(Rejection.SALE_STEP_NOT_POSSIBLE, sale.state().name());
    }

    @Override
    public Outcome apply(SetSaleState command) {
      EventState event = selectionCheck.checkedEvent(command.event());
      boolean takenBack = command.state() == SaleState.DRAFT;
      updateSale(event, takenBack ? EventSale.DRAFT : event.sale().withState(command.state()));
      return new SaleStateSet(command.event(), command.state());
    }

    private static boolean isAllowed(EventSale from, SaleState to) {
      SaleState now = from.state();
      return switch (to) {
        case DRAFT -> now == SaleState.SCHEDULED;
        case SCHEDULED -> now == SaleState.PAUSED && !from.opened();
        case ON_SALE -> now != SaleState.CLOSED;
        case PAUSED -> now == SaleState.SCHEDULED || now == SaleState.ON_SALE;
        case CLOSED -> true;
      };
    }
  }

  /** Stops an event's sale for everybody. */
  final class Stop implements Handler<StopSale> {
    @Override
    public @Nullable Outcome check(StopSale command) {
      Rejected rejection = selectionCheck.checkFeature(VersionedFeature.STOPPING);
      if (rejection == null) {
        rejection = selectionCheck.checkEvent(command.event(), null);
      }
      if (rejection != null) {
        return rejection;
      }
      EventSale sale = selectionCheck.checkedEvent(command.event()).sale();
      return sale.stopped() ? new SaleStateSet(command.event(), sale.state()) : null;
    }

    @Override
    public Outcome apply(StopSale command) {
      EventState event = selectionCheck.checkedEvent(command.event());
      updateSale(event, event.sale().stop());
      return new SaleStateSet(command.event(), event.sale().state());
    }
  }

  /** Closes an event's sale at its end time, and reopens it when that time has moved. */
  final class End implements Handler<SetSaleEnded> {
    @Override
    public @Nullable Outcome check(SetSaleEnded command) {
      Rejected rejection = selectionCheck.checkFeature(VersionedFeature.SAFE_CHANGES);
      if (rejection == null) {
        rejection = selectionCheck.checkEvent(command.event(), null);
      }
      if (rejection != null) {
        return rejection;
      }
      EventSale sale = selectionCheck.checkedEvent(command.event()).sale();
      return sale.withEnded(command.ended()).equals(sale)
          ? new SaleStateSet(command.event(), sale.state())
          : null;
    }

    @Override
    public Outcome apply(SetSaleEnded command) {
      EventState event = selectionCheck.checkedEvent(command.event());
      updateSale(event, event.sale().withEnded(command.ended()));
      return new SaleStateSet(command.event(), event.sale().state());
    }
  }

  /** Opens the sales whose announced time has come, and closes draws that end before. */
  void openDueSales() {
    while (state.events().hasOpenings()
        && state.events().nextOpeningWallMillis() <= state.wallMillis()) {
      EventState event = state.events().nextToOpen();
      WaitingRoomState room = event.room();
      if (room != null && event.drawClosesAtWallMillis() <= state.wallMillis()) {
        draws.close(event, room);
      } else {
        state.events().setSale(event, event.sale().withState(SaleState.ON_SALE));
        changes.addEventChange(event, EventFact.SALE_OPENED, event.key());
      }
    }
  }

  private void updateSale(EventState event, EventSale sale) {
    state.events().setSale(event, sale);
    String detail = sale.stopped() ? "STOPPED" : sale.state().name();
    changes.addEventChange(event, EventFact.SALE_CHANGED, detail);
    draws.onSaleChanged(event);
  }

  private @Nullable Rejected checkEvent(int number) {
    Rejected rejection = selectionCheck.checkFeature(VersionedFeature.SELLING);
    return rejection == null ? selectionCheck.checkEvent(number, null) : rejection;
  }
}
