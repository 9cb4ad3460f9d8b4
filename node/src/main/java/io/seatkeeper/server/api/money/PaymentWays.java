package io.seatkeeper.server.api.money;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.money.WayRequests.BankTransfer;
import io.seatkeeper.server.api.money.WayRequests.Counter;
import io.seatkeeper.server.api.money.WayRequests.Instructions;
import io.seatkeeper.server.api.money.WayRequests.OfferedWay;
import io.seatkeeper.server.api.money.WayRequests.Ways;
import io.seatkeeper.server.api.orders.OrderWords;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.shows.ShowTimes;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.auth.PageKey;
import io.seatkeeper.server.payment.HousePayment;
import io.seatkeeper.server.payment.HousePayment.Way;
import io.seatkeeper.server.payment.PageSale;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How events are paid: as their organisers want it, and as far as it is possible. */
public final class PaymentWays {
  private static final String CARD = "card";
  private static final LocalTime LAST_MINUTE = LocalTime.of(23, 59);

  private final PaperFolder<Ways> folder;
  private final ShowBook shows;
  private final PageSale sale;

  public PaymentWays(PaperFolder<Ways> folder, ShowBook shows, PageSale sale) {
    this.folder = folder;
    this.shows = shows;
    this.sale = sale;
  }

  public PaperFolder<Ways> folder() {
    return folder;
  }

  Ways of(KnownEvent event) {
    return folder.of(event.workspace(), event.key()).record();
  }

  /** The public key with which the page sells an event without cards; empty where it does not. */
  public String pageKey(KnownEvent event) {
    if (!sale.isPossible(event.mode()) || !isPaidLater(event)) {
      return "";
    }
    return event.shard().read(ShardView::workspaces).stream()
        .filter(workspace -> workspace.workspace().equals(event.workspace()))
        .map(workspace -> PageKey.of(workspace.mode(), workspace.tokenSecret().toArray()))
        .findFirst()
        .orElse("");
  }

  /** Whether the event's page can sell by one of the house's own ways. */
  boolean isPaidLater(KnownEvent event) {
    Ways ways = of(event);
    return ways.transfer() != null || ways.counter() != null;
  }

  /** What a buyer who orders now can choose from. */
  List<OfferedWay> offered(KnownEvent event, Instant now) {
    List<OfferedWay> offered = new ArrayList<>();
    if (of(event).hasCard() && sale.test(event.mode())) {
      offered.add(new OfferedWay(CARD, null));
    }
    for (Way way : List.of(Way.TRANSFER, Way.COUNTER)) {
      Instant until = until(event, way, now);
      if (until != null) {
        offered.add(new OfferedWay(way.word(), until.toString()));
      }
    }
    return offered;
  }

  /** The zone in which the venue tells times. */
  String timeZone(KnownEvent event) {
    return times(event).zone().getId();
  }

  private ShowTimes times(KnownEvent event) {
    return ShowTimes.of(shows.of(event.workspace(), event.key()).record());
  }

  /** Until when an order must be paid that way; null where it cannot be. */
  @Nullable Instant until(KnownEvent event, Way way, Instant ordered) {
    Ways ways = of(event);
    ShowTimes times = times(event);
    Instant starts = times.starts();
    Instant until = null;
    if (way == Way.TRANSFER && ways.transfer() != null) {
      until = until(ways.transfer(), times.zone(), ordered);
      until = starts != null && until.isAfter(starts) ? null : until;
    } else if (way == Way.COUNTER && ways.counter() != null) {
      until = until(ways.counter(), starts, times.zone(), ordered);
    }
    return until != null && until.isAfter(ordered) ? until : null;
  }

  private static Instant until(BankTransfer transfer, ZoneId zone, Instant ordered) {
    return endOf(transfer.days(), zone, ordered);
  }

  private static @Nullable Instant until(
      Counter counter, @Nullable Instant starts, ZoneId zone, Instant ordered) {
    Instant until = counter.days() == null ? starts : endOf(counter.days(), zone, ordered);
    if (until == null || starts == null) {
      return until;
    }
    int hours = counter.hoursBefore() == null ? 0 : counter.hoursBefore();
    Instant before = starts.minus(Duration.ofHours(hours));
    return until.isAfter(before) ? before : until;
  }

  private static Instant endOf(int days, ZoneId zone, Instant ordered) {
    return ordered
        .atZone(zone)
        .toLocalDate()
        .plusDays(days)
        .atTime(LAST_MINUTE)
        .atZone(zone)
        .toInstant();
  }

  /** Payment instructions for a reserved order. */
  public Instructions instructions(KnownEvent event, OrderView order, HousePayment payment) {
    Ways told = of(event);
    // The organiser may have taken the way back since somebody chose it.
    BankTransfer to = payment.way() == Way.TRANSFER ? told.transfer() : null;
    String counter = told.counter() == null ? null : told.counter().text();
    return new Instructions(
        payment.way().word(),
        OrderWords.time(payment.untilMillis()),
        timeZone(event),
        order.total(),
        order.currency(),
        PriceDocuments.digits(order.currency()),
        order.reference(),
        to == null ? null : to.holder(),
        to == null || to.iban() == null ? null : Iban.grouped(to.iban()),
        to == null ? null : to.bic(),
        to == null ? null : to.account(),
        to != null ? to.text() : payment.way() == Way.COUNTER ? counter : null,
        to == null ? null : GiroCodes.of(to, order.currency(), order.total(), order.reference()));
  }
}
