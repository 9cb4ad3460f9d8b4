package io.seatkeeper.simulation.model;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleEnded;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Model rules for ticket prices and sale schedules. */
final class SaleRules {
  private static final long MAX_AMOUNT = 1_000_000_000_000L;
  private static final String KEY = "[A-Za-z0-9_-]{1,64}";

  private final NaiveShard shard;
  private final SelectionRules selectionRules;
  private final QueueDrawRules drawRules;

  SaleRules(NaiveShard shard) {
    this.shard = shard;
    this.selectionRules = new SelectionRules(shard);
    this.drawRules = new QueueDrawRules(shard);
  }

  /** A buyer may take something of an event now; the organiser may unless the sale is stopped. */
  void checkOpen(NaiveEvent event, Caller caller) {
    if (!(caller instanceof Caller.Buyer buyer)) {
      ModelRejection.throwIf(event.sale.stopped(), Rejection.SALE_STOPPED, event.key);
      return;
    }
    SaleState state = event.sale.state();
    ModelRejection.throwIf(state == SaleState.DRAFT, Rejection.NOT_ON_SALE_YET, event.key);
    ModelRejection.throwIf(state == SaleState.PAUSED, Rejection.SALE_PAUSED, event.key);
    ModelRejection.throwIf(state == SaleState.CLOSED, Rejection.SALE_CLOSED, event.key);
    if (state == SaleState.SCHEDULED
        && NaiveSale.presalesForCode(event, shard.wallMillis, buyer.codeHash()).isEmpty()) {
      boolean presale = !NaiveSale.activePresales(event, shard.wallMillis).isEmpty();
      throw ModelRejection.of(
          presale ? Rejection.PRESALE_CODE_NEEDED : Rejection.NOT_ON_SALE_YET, event.key);
    }
  }

  /**
   * What an expired order may take: the general sale's places, or else those of running presales.
   */
  ChannelAccess requireLateAccess(NaiveEvent event) {
    List<String> presales =
        NaiveSale.activePresales(event, shard.wallMillis).stream()
            .map(PresaleWindow::channel)
            .toList();
    if (event.sale.state() == SaleState.SCHEDULED && !presales.isEmpty()) {
      return new ChannelAccess(
          false,
          presales.stream().filter(channel -> !channel.isEmpty()).toList(),
          Caller.ORGANISER,
          !presales.contains(""));
    }
    checkOpen(event, new Caller.Buyer(""));
    return ChannelAccess.GENERAL;
  }

  /** With a waiting room, a buyer must have been admitted or have a presale code. */
  void checkAdmitted(NaiveEvent event, Caller caller, long token) {
    if (event.room != null && event.room.plan.on() && caller instanceof Caller.Buyer buyer) {
      boolean code =
          !NaiveSale.presalesForCode(event, shard.wallMillis, buyer.codeHash()).isEmpty();
      ModelRejection.throwIf(
          !code && event.room.admissionOf(token) == null, Rejection.ROOM_FIRST, event.key);
    }
  }

  Outcome setPrices(SetPrices command) {
    boolean tiered =
        command.prices().ticketTypes().stream().anyMatch(type -> !type.tier().equals(Tier.NONE));
    shard.checkFeatureVersion(tiered ? TierRules.FEATURE_VERSION : 3);
    NaiveEvent event = selectionRules.event(command.event());
    Prices prices = command.prices();
    if (!prices.equals(Prices.FREE)) {
      checkPrices(prices, event.venue);
    }
    if (prices.equals(event.prices)) {
      return new Outcome.PricesSet(event.number);
    }

    shard.beginChange();
    event.prices = prices;
    shard.recordChange(event.eventChanged(EventFact.PRICED));
    return new Outcome.PricesSet(event.number);
  }

  static void checkPrices(Prices prices, Venue venue) {
    requireValidPrices(
        prices.currency().matches("[A-Z]{3}"), "a currency that is not three capital letters");
    requireValidPrices(
        isValidAmount(prices.feePerTicket()) && isValidAmount(prices.feePerOrder()),
        "a fee below 0 or above " + MAX_AMOUNT);
    int types = prices.ticketTypes().size();
    requireValidPrices(types >= 1 && types <= 32, "no ticket types, or more than 32");
    Set<String> keys = new LinkedHashSet<>();
    for (TicketType type : prices.ticketTypes()) {
      requireValidPrices(
          type.key().matches(KEY) && type.name().length() <= 128 && keys.add(type.key()),
          "the ticket type " + type.key());
      Tier tier = type.tier();
      boolean followsEarlier = keys.contains(tier.after()) && !tier.after().equals(type.key());
      requireValidPrices(
          tier.quantity() >= 0
              && tier.fromWallMillis() >= 0
              && (tier.untilWallMillis() == 0 || tier.fromWallMillis() < tier.untilWallMillis())
              && (tier.after().isEmpty() || followsEarlier),
          "the tier of " + type.key());
    }
    requireValidPrices(prices.prices().size() <= 1024, "more than 1024 prices");
    List<String> categories = venue.categories().stream().map(Category::key).toList();
    Set<List<String>> seenKeys = new LinkedHashSet<>();
    boolean twice = false;
    for (Price price : prices.prices()) {
      boolean again = !seenKeys.add(List.of(price.category(), price.ticketType()));
      boolean sameAgain = again && price.equals(prices.price(price.category(), price.ticketType()));
      twice |= sameAgain;
      requireValidPrices(
          isValidAmount(price.amount())
              && keys.contains(price.ticketType())
              && categories.contains(price.category())
              && (!again || sameAgain),
          "the price of " + price.ticketType() + " in category " + price.category());
    }
    requireValidPrices(!twice, "a price that is named twice");
  }

  private static void requireValidPrices(boolean possible, String subject) {
    ModelRejection.throwIf(!possible, Rejection.PRICES_NOT_POSSIBLE, subject);
  }

  private static boolean isValidAmount(long amount) {
    return amount >= 0 && amount <= MAX_AMOUNT;
  }

  Outcome schedule(ScheduleSale command) {
    shard.checkFeatureVersion(3);
    NaiveEvent event = selectionRules.event(command.event());
    SaleSchedule schedule = command.schedule();
    checkSchedule(schedule);
    EventSale sale = event.sale;
    boolean announcedAfterwards = sale.opened() && schedule.onSaleWallMillis() > shard.wallMillis;
    ModelRejection.throwIf(
        sale.state() == SaleState.CLOSED || announcedAfterwards,
        Rejection.SALE_STEP_NOT_POSSIBLE,
        sale.state());
    SaleState next = sale.state();
    if (next == SaleState.DRAFT) {
      next = sale.stopped() ? SaleState.PAUSED : SaleState.SCHEDULED;
    }
    EventSale newSale = new EventSale(next, sale.opened(), schedule, sale.stopped());
    if (!newSale.equals(sale)) {
      updateSale(event, newSale);
    }
    return new Outcome.SaleScheduled(event.number, next);
  }

  private static void checkSchedule(SaleSchedule schedule) {
    requireValidSchedule(schedule.onSaleWallMillis() >= 0, "a time before 1970");
    requireValidSchedule(
        schedule.onSaleWallMillis() > 0 || !schedule.presales().isEmpty(),
        "neither a time nor a presale");
    requireValidSchedule(
        schedule.timeZone().matches("[A-Za-z0-9_+/-]{0,64}"), "the name of the time zone");
    requireValidSchedule(schedule.presales().size() <= 32, "more than 32 presales");
    for (PresaleWindow window : schedule.presales()) {
      requireValidSchedule(
          window.channel().matches("[A-Za-z0-9_-]{0,64}"), "the channel of a presale");
      requireValidSchedule(
          window.codeHash().matches("[0-9a-f]{64}"),
          "a code's hash that is not 64 hexadecimal digits");
      requireValidSchedule(
          window.fromWallMillis() >= 0 && window.fromWallMillis() < window.untilWallMillis(),
          "a presale that ends before it begins");
    }
  }

  private static void requireValidSchedule(boolean possible, String subject) {
    ModelRejection.throwIf(!possible, Rejection.SCHEDULE_NOT_POSSIBLE, subject);
  }

  Outcome setState(SetSaleState command) {
    shard.checkFeatureVersion(3);
    NaiveEvent event = selectionRules.event(command.event());
    SaleState next = command.state();
    SaleState now = event.sale.state();
    if (next != now) {
      boolean possible =
          switch (now) {
            case DRAFT -> next == SaleState.ON_SALE || next == SaleState.CLOSED;
            case SCHEDULED -> true;
            case ON_SALE -> next == SaleState.PAUSED || next == SaleState.CLOSED;
            case PAUSED ->
                next == SaleState.ON_SALE
                    || next == SaleState.CLOSED
                    || (next == SaleState.SCHEDULED && !event.sale.opened());
            case CLOSED -> false;
          };
      ModelRejection.throwIf(!possible, Rejection.SALE_STEP_NOT_POSSIBLE, now);
    }
    if (next == now && event.sale.stopped()) {
      EventSale sale = event.sale;
      updateSale(
          event,
          next == SaleState.DRAFT
              ? EventSale.DRAFT
              : new EventSale(now, sale.opened(), sale.schedule(), false, sale.reopensAs()));
    } else if (next != now || event.sale.reopensAs() != SaleState.CLOSED) {
      boolean opened = event.sale.opened() || next == SaleState.ON_SALE;
      updateSale(
          event,
          next == SaleState.DRAFT
              ? new EventSale(next, false, SaleSchedule.NONE, false)
              : new EventSale(next, opened, event.sale.schedule(), false));
    }
    return new Outcome.SaleStateSet(event.number, next);
  }

  Outcome stop(StopSale command) {
    shard.checkFeatureVersion(5);
    NaiveEvent event = selectionRules.event(command.event());
    EventSale sale = event.sale;
    List<SaleState> buying = List.of(SaleState.ON_SALE, SaleState.SCHEDULED);
    SaleState next = buying.contains(sale.state()) ? SaleState.PAUSED : sale.state();
    SaleState reopenState = buying.contains(sale.reopensAs()) ? SaleState.PAUSED : sale.reopensAs();
    if (!sale.stopped()) {
      updateSale(event, new EventSale(next, sale.opened(), sale.schedule(), true, reopenState));
    }
    return new Outcome.SaleStateSet(event.number, next);
  }

  Outcome setEnded(SetSaleEnded command) {
    shard.checkFeatureVersion(32);
    NaiveEvent event = selectionRules.event(command.event());
    EventSale sale = event.sale;
    SaleState openState = command.ended() ? sale.state() : sale.reopensAs();
    if (openState != SaleState.CLOSED) {
      SaleState state = command.ended() ? SaleState.CLOSED : openState;
      SaleState reopensAs = command.ended() ? openState : SaleState.CLOSED;
      updateSale(
          event, new EventSale(state, sale.opened(), sale.schedule(), sale.stopped(), reopensAs));
    }
    return new Outcome.SaleStateSet(event.number, event.sale.state());
  }

  private void updateSale(NaiveEvent event, EventSale sale) {
    shard.beginChange();
    event.sale = sale;
    String stateName = sale.stopped() ? "STOPPED" : sale.state().name();
    shard.recordChange(event.eventChanged(EventFact.SALE_CHANGED, stateName));
    drawRules.onSaleChanged(event);
  }

  /** Opens sales and closes draws whose time has come, the earliest first. */
  void openDueSales() {
    while (true) {
      NaiveEvent next = null;
      for (NaiveEvent event : shard.allEvents()) {
        if (next == null
            || QueueDrawRules.nextDueWallMillis(event) < QueueDrawRules.nextDueWallMillis(next)) {
          next = event;
        }
      }
      if (next == null || QueueDrawRules.nextDueWallMillis(next) > shard.wallMillis) {
        return;
      }
      if (next.room != null && QueueDrawRules.closingWallMillis(next) <= shard.wallMillis) {
        drawRules.close(next, next.room);
      } else {
        next.sale = new EventSale(SaleState.ON_SALE, true, next.sale.schedule(), false);
        shard.recordChange(next.eventChanged(EventFact.SALE_OPENED));
      }
    }
  }

  /** Returns the scheduled opening; {@code Long.MAX_VALUE} if there is none. */
  static long openingWallMillis(NaiveEvent event) {
    long opening = event.sale.schedule().onSaleWallMillis();
    return event.sale.state() == SaleState.SCHEDULED && opening > 0 ? opening : Long.MAX_VALUE;
  }

  /** The parts of an event that are on sale to a caller at a given wall time. */
  record NaiveSale(boolean general, boolean everyChannel, List<String> channels) {
    /** The windows that are open to a code. */
    static List<PresaleWindow> presalesForCode(NaiveEvent event, long wallMillis, String codeHash) {
      return activePresales(event, wallMillis).stream()
          .filter(window -> window.codeHash().equals(codeHash))
          .toList();
    }

    static List<PresaleWindow> activePresales(NaiveEvent event, long wallMillis) {
      return event.sale.schedule().presales().stream()
          .filter(window ->
              wallMillis >= window.fromWallMillis() && wallMillis < window.untilWallMillis())
          .toList();
    }

    static NaiveSale of(NaiveEvent event, ChannelAccess access, long wallMillis) {
      boolean everybody = event.sale.state() == SaleState.ON_SALE;
      boolean unassigned = access.everyChannel() || !access.channelsOnly();
      if (!(access.caller() instanceof Caller.Buyer buyer)) {
        return new NaiveSale(unassigned, access.everyChannel(), access.channels());
      }
      boolean general = everybody && unassigned;
      List<String> channels = new ArrayList<>(everybody ? access.channels() : List.of());
      for (PresaleWindow window : presalesForCode(event, wallMillis, buyer.codeHash())) {
        if (window.channel().isEmpty()) {
          general = true;
        } else {
          channels.add(window.channel());
        }
      }
      return new NaiveSale(general, everybody && access.everyChannel(), channels);
    }

    /** Whether a seat, table or booth of a channel may be taken; the empty one is none. */
    boolean allowsChannel(String channel) {
      return channel.isEmpty() ? general : everyChannel || channels.contains(channel);
    }
  }
}
