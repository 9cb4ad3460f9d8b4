package io.seatkeeper.core.state;

import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.hash.OutcomeHash;
import io.seatkeeper.core.hash.StateHash;

/**
 * The terms that an event and its objects add to the {@link StateHash}. An element that is absent,
 * or unchanged since the event was created, has the term 0.
 */
final class EventHashTerms {
  /** Spreads object indexes so far apart that no properties can make two collide. */
  private static final long SPREAD = 0x9FB21C651E98DF25L;

  private static final long EVENT = 0x56;
  private static final long EVENT_FACTS = 0x57;
  private static final long EVENT_VERSION = 0x58;
  private static final long BLOCK_REASONS = 0x59;
  private static final long EXTRA_DATA = 0x5A;
  private static final long ORDERS = 0x5B;
  private static final long BUYERS = 0x5C;
  private static final long STATUSES = 0x5D;
  private static final long CHANNELS = 0x5E;
  private static final long ALLOTMENT = 0x5F;
  private static final long SHARE = 0x60;
  private static final long SETTINGS = 0x67;
  private static final long SALE = 0x68;
  private static final long PRICES = 0x69;
  private static final long LONE_SEATS = 0x6B;
  private static final long DELETION = 0x72;
  private static final long TIER = 0x7A;

  private EventHashTerms() {}

  /** Distinguishes one event's terms from another's. */
  static long eventSalt(int event) {
    return StateHash.mix(StateHash.fold(EVENT, event));
  }

  static long eventIdentity(
      long salt, String key, String workspace, String chart, int chartVersion, long createdMillis) {
    long term = StateHash.fold(salt, StateHash.of(key));
    term = StateHash.fold(term, StateHash.of(workspace));
    term = StateHash.fold(term, StateHash.of(chart));
    term = StateHash.fold(term, chartVersion);
    return StateHash.mix(StateHash.fold(term, createdMillis));
  }

  static long nameAndSettings(long salt, String name, EventSettings settings) {
    long term = StateHash.fold(salt ^ EVENT_FACTS, StateHash.of(name));
    term = StateHash.fold(term, settings.purchaseLimit());
    term = StateHash.fold(term, settings.objectsPerToken());
    term = StateHash.fold(term, settings.maxHoldMillis());
    if (!settings.hasDefaultExtensions()) {
      term = StateHash.fold(term ^ SETTINGS, settings.maxExtensions());
      term = StateHash.fold(term, settings.maxExtendedMillis());
    }
    if (settings.refusesLoneSeats()) {
      term = StateHash.fold(term ^ LONE_SEATS, 1);
    }
    return StateHash.mix(term);
  }

  static long sale(long salt, EventSale sale) {
    if (sale.equals(EventSale.OPEN)) {
      return 0;
    }
    long term = StateHash.fold(salt ^ SALE, OutcomeHash.stateNumber(sale.state()));
    term = StateHash.fold(term, sale.opened() ? 1 : 0);
    term = StateHash.fold(term, sale.schedule().onSaleWallMillis());
    if (!sale.schedule().timeZone().isEmpty()) {
      term = StateHash.fold(term, StateHash.of(sale.schedule().timeZone()));
    }
    for (PresaleWindow window : sale.schedule().presales()) {
      term = StateHash.fold(term, StateHash.of(window.channel()));
      term = StateHash.fold(term, StateHash.of(window.codeHash()));
      term = StateHash.fold(term, window.fromWallMillis());
      term = StateHash.fold(term, window.untilWallMillis());
    }
    if (sale.stopped()) {
      term = StateHash.fold(term, 1);
    }
    if (sale.mayReopen()) {
      term = StateHash.fold(~term, OutcomeHash.stateNumber(sale.reopensAs()));
    }
    return StateHash.mix(term);
  }

  static long deletion(long salt, Deletion deletion) {
    if (deletion.equals(Deletion.NONE)) {
      return 0;
    }
    long term = StateHash.fold(salt ^ DELETION, deletion.wallMillis());
    return StateHash.mix(StateHash.fold(term, deletion.untilLogMillis()));
  }

  static long prices(long salt, Prices prices) {
    if (prices.equals(Prices.FREE)) {
      return 0;
    }
    long term = StateHash.fold(salt ^ PRICES, StateHash.of(prices.currency()));
    term = StateHash.fold(term, prices.feePerTicket());
    term = StateHash.fold(term, prices.feePerOrder());
    term = StateHash.fold(term, prices.ticketTypes().size());
    for (TicketType type : prices.ticketTypes()) {
      term = StateHash.fold(term, StateHash.of(type.key()));
      term = StateHash.fold(term, StateHash.of(type.name()));
      term = type.tier().isNone() ? term : foldTier(term, type.tier());
    }
    for (Price price : prices.prices()) {
      term = StateHash.fold(term, StateHash.of(price.category()));
      term = StateHash.fold(term, StateHash.of(price.ticketType()));
      term = StateHash.fold(term, price.amount());
    }
    return StateHash.mix(term);
  }

  private static long foldTier(long before, Tier tier) {
    long term = StateHash.fold(before ^ TIER, tier.quantity());
    term = StateHash.fold(StateHash.fold(term, tier.fromWallMillis()), tier.untilWallMillis());
    return StateHash.fold(term, StateHash.of(tier.after()));
  }

  static long eventVersion(long salt, long version, boolean fenced) {
    return StateHash.mix((salt ^ EVENT_VERSION) + 2 * version + (fenced ? 1 : 0));
  }

  /**
   * The term of an object.
   *
   * @param properties status, flags and channel in one word; 0 for an untouched object
   */
  static long object(long salt, int object, long properties, long ownerHash) {
    return properties == 0
        ? 0
        : StateHash.mix(
            StateHash.fold(StateHash.fold(salt + object * SPREAD, properties), ownerHash));
  }

  static long blockReason(long salt, int object, String reason) {
    return text(salt ^ BLOCK_REASONS, object, reason);
  }

  static long extraData(long salt, int object, String text) {
    return text(salt ^ EXTRA_DATA, object, text);
  }

  static long ordersSalt(long salt) {
    return StateHash.mix(salt ^ ORDERS);
  }

  static long buyersSalt(long salt) {
    return StateHash.mix(salt ^ BUYERS);
  }

  static long countedName(long salt, long nameHash, int count) {
    return count == 0 ? 0 : StateHash.mix(StateHash.fold(salt, nameHash) + count);
  }

  static long status(long salt, int code, String status) {
    return text(salt ^ STATUSES, code, status);
  }

  static long channel(long salt, int number, String channel) {
    return text(salt ^ CHANNELS, number, channel);
  }

  static long allotment(
      long salt, int object, int place, int channel, int capacity, int heldCount, int bookedCount) {
    long term = StateHash.fold(salt ^ ALLOTMENT, object);
    term = StateHash.fold(term, ((long) place << 32) | channel);
    term = StateHash.fold(term, capacity);
    return StateHash.mix(StateHash.fold(term, ((long) heldCount << 32) | bookedCount));
  }

  static long share(long salt, int object, int channel, long ownerHash, int quantity) {
    if (quantity == 0) {
      return 0;
    }
    long term = StateHash.fold(salt ^ SHARE, ((long) object << 32) | channel);
    return StateHash.mix(StateHash.fold(StateHash.fold(term, ownerHash), quantity));
  }

  static long tokenOwner(long token) {
    return token;
  }

  static long orderOwner(long orderHash, long buyerHash) {
    return StateHash.mix(StateHash.fold(orderHash, buyerHash));
  }

  private static long text(long salt, int number, String text) {
    return text.isEmpty()
        ? 0
        : StateHash.mix(StateHash.fold(StateHash.fold(salt, number), StateHash.of(text)));
  }
}
