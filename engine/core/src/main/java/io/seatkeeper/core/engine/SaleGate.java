package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.WaitingRoomState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets buyers take what is on sale to them, and the organiser anything unless the sale is stopped.
 *
 * <p>Before the general sale a presale code unlocks only its window's channel; afterwards it
 * unlocks that channel in addition to what is on general sale.
 */
final class SaleGate {
  private final ShardState state;

  SaleGate(ShardState state) {
    this.state = state;
  }

  @Nullable Rejected checkOnSale(List<Selection> selections, SelectionCheck check, Caller caller) {
    Rejected rejection = null;
    for (int i = 0; rejection == null && i < selections.size(); i++) {
      rejection = checkOnSale(check.checkedEvent(selections.get(i)), caller);
    }
    return rejection;
  }

  @Nullable Rejected checkOnSale(EventState event, Caller caller) {
    if (!(caller instanceof Caller.Buyer buyer)) {
      return event.sale().stopped() ? new Rejected(Rejection.SALE_STOPPED, event.key()) : null;
    }
    Rejection rejection =
        switch (event.sale().state()) {
          case ON_SALE -> null;
          case DRAFT -> Rejection.NOT_ON_SALE_YET;
          case SCHEDULED -> checkPresale(event, buyer);
          case PAUSED -> Rejection.SALE_PAUSED;
          case CLOSED -> Rejection.SALE_CLOSED;
        };
    return rejection == null ? null : new Rejected(rejection, event.key());
  }

  /**
   * Checks that a buyer was admitted by the event's waiting room. The organiser and buyers with a
   * current presale code bypass it.
   *
   * @param token the hold token; 0 for none
   */
  @Nullable Rejected checkAdmitted(EventState event, Caller caller, long token) {
    WaitingRoomState room = event.room();
    if (room == null
        || !room.settings().on()
        || !(caller instanceof Caller.Buyer buyer)
        || room.admissionOf(token) != null
        || hasPresaleCode(event, buyer)) {
      return null;
    }
    return new Rejected(Rejection.ROOM_FIRST, event.key());
  }

  private boolean hasPresaleCode(EventState event, Caller.Buyer buyer) {
    for (PresaleWindow window : event.sale().schedule().presales()) {
      if (isWindowOpen(window) && window.codeHash().equals(buyer.codeHash())) {
        return true;
      }
    }
    return false;
  }

  /** The objects that a caller may take, given that the event is on sale to that caller. */
  PurchaseScope scope(EventState event, ChannelAccess access) {
    if (!(access.caller() instanceof Caller.Buyer buyer)) {
      return PurchaseScope.of(access);
    }
    boolean onSale = event.sale().state() == SaleState.ON_SALE;
    if (onSale && (buyer.codeHash().isEmpty() || event.sale().schedule().presales().isEmpty())) {
      return PurchaseScope.of(access);
    }
    boolean general = onSale && access.includesGeneral();
    List<String> channels = onSale ? new ArrayList<>(access.channels()) : new ArrayList<>();
    for (PresaleWindow window : event.sale().schedule().presales()) {
      if (isWindowOpen(window) && window.codeHash().equals(buyer.codeHash())) {
        general |= window.channel().isEmpty();
        channels.add(window.channel());
      }
    }
    return new PurchaseScope(general, onSale && access.everyChannel(), channels);
  }

  /**
   * Checks the sale for a buyer who has ordered before. Orders do not keep their presale code, so
   * any running presale will do.
   */
  @Nullable Rejected checkOnSaleLate(EventState event) {
    Rejected outcome = checkOnSale(event, new Caller.Buyer(""));
    return outcome != null && outcome.rejection() == Rejection.PRESALE_CODE_NEEDED ? null : outcome;
  }

  /**
   * What such a buyer may take: the general places, or until they are on sale, those of the running
   * presales.
   */
  PurchaseScope lateScope(EventState event) {
    if (event.sale().state() == SaleState.ON_SALE) {
      return PurchaseScope.of(ChannelAccess.GENERAL);
    }
    List<String> channels =
        event.sale().schedule().presales().stream()
            .filter(this::isWindowOpen)
            .map(PresaleWindow::channel)
            .toList();
    return new PurchaseScope(channels.contains(""), false, channels);
  }

  private @Nullable Rejection checkPresale(EventState event, Caller.Buyer buyer) {
    boolean running = false;
    for (PresaleWindow window : event.sale().schedule().presales()) {
      if (isWindowOpen(window)) {
        if (window.codeHash().equals(buyer.codeHash())) {
          return null;
        }
        running = true;
      }
    }
    return running ? Rejection.PRESALE_CODE_NEEDED : Rejection.NOT_ON_SALE_YET;
  }

  private boolean isWindowOpen(PresaleWindow window) {
    return window.fromWallMillis() <= state.wallMillis()
        && state.wallMillis() < window.untilWallMillis();
  }
}
