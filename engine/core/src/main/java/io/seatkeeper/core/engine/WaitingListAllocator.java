package io.seatkeeper.core.engine;

import io.seatkeeper.core.chart.BestAvailableSeatIndex;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.state.EventInventoryTable;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.waitinglist.AvailablePlaces;
import io.seatkeeper.core.waitinglist.AvailablePlaces.Group;
import io.seatkeeper.core.waitinglist.AvailablePlaces.Match;
import io.seatkeeper.core.waitinglist.WaitingList;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Offers places to a waiting list, and sets aside those that nobody can be offered yet. Both are
 * ordinary holds: an offer under a token of its own, the rest under the list's token.
 *
 * <p>The list takes seats and standing places that are for sale, not accessible and in no channel.
 * A seat offered for return may be in a channel.
 */
final class WaitingListAllocator {
  private static final PurchaseScope GENERAL = PurchaseScope.of(ChannelAccess.GENERAL);

  private final ShardState state;
  private final TokenTable tokens;
  private final OwnershipChanges transfers;
  private final ChangeLog changes;

  WaitingListAllocator(ShardState state, OwnershipChanges transfers, ChangeLog changes) {
    this.state = state;
    this.tokens = state.tokens();
    this.transfers = transfers;
    this.changes = changes;
  }

  /** Whether a party could buy its tickets without the list. */
  boolean isOnPublicSale(EventState event, Demand demand) {
    List<Category> categories = event.venue().categories();
    return IntStream.range(0, categories.size())
        .filter(
            category ->
                demand.categories().isEmpty()
                    || demand.categories().contains(categories.get(category).key()))
        .anyMatch(
            category -> available(event, category, event.objects().openSeats(), 0).fits(demand));
  }

  /** Stores an entry's new status, and publishes it. */
  void announce(EventState event, WaitingListEntry entry) {
    event.waitingList().put(entry);
    changes.event(event, EventFact.WAITING_LIST_ENTRY, entry.detail());
  }

  /** Moves an entry to a status without an offer, and returns how many objects that released. */
  int end(EventState event, WaitingListEntry entry, Status next) {
    Map<Integer, Integer> held = heldBy(event, entry.token());
    held.forEach((object, quantity) -> release(event, object, quantity, entry.token()));
    announce(event, entry.in(next));
    return held.size();
  }

  /** Whether the list may take a token's places away: none of them is being paid for. */
  boolean isRevocable(long token) {
    return token != 0 && state.orders().openOf(token).isEmpty();
  }

  /**
   * Makes every possible offer, then sets aside as many of the other places as are wanted.
   *
   * @param returned the objects that may have become available just now
   */
  void allocate(EventState event, Collection<Integer> returned) {
    WaitingList list = event.waitingList();
    forgetUnusableToken(event);
    SaleState sale = event.sale().state();
    boolean closed =
        list.header().mode() == Mode.CLOSED || sale == SaleState.CLOSED || event.isDeleted();
    if (closed) {
      list.offers().stream()
          .filter(entry -> isRevocable(entry.token()))
          .forEach(entry -> end(event, entry, Status.WAITING));
    } else if (list.header().mode() == Mode.OPEN && sale == SaleState.ON_SALE) {
      offer(event);
    }
    int[] wanted =
        event.venue().categories().stream()
            .mapToInt(category -> closed ? 0 : list.ticketsWanted(category.key()))
            .toArray();
    setAside(event, returned, wanted);
    forgetUnusableToken(event);
  }

  /** A token that holds nothing stays behind when its event moves, so it is not used again. */
  private void forgetUnusableToken(EventState event) {
    WaitingList list = event.waitingList();
    long token = list.header().holdToken();
    if (!isRevocable(token) || !holdsAny(event, token)) {
      list.setHeader(list.header().holdingWith(0));
    }
  }

  boolean holdsAny(EventState event, long token) {
    int slot = tokens.slotOf(token);
    return slot != TokenTable.UNKNOWN && tokens.peopleIn(slot, event.number()) > 0;
  }

  private void offer(EventState event) {
    WaitingList list = event.waitingList();
    List<Category> categories = event.venue().categories();
    long[] seats = seatsWithSetAside(event);
    TreeMap<Integer, AvailablePlaces> places = new TreeMap<>();
    for (int category = 0; category < categories.size(); category++) {
      if (list.ticketsWanted(categories.get(category).key()) > 0) {
        places.put(category, available(event, category, seats, list.header().holdToken()));
      }
    }
    while (true) {
      Match next = null;
      int nextCategory = 0;
      for (Map.Entry<Integer, AvailablePlaces> each : places.entrySet()) {
        Match match = each.getValue().match(list.firstInLine(categories.get(each.getKey()).key()));
        if (match != null
            && (next == null || WaitingListEntry.compareTurns(match.entry(), next.entry()) < 0)) {
          next = match;
          nextCategory = each.getKey();
        }
      }
      if (next == null) {
        return;
      }
      for (WaitingListEntry earlier : list.firstInLine(categories.get(nextCategory).key())) {
        if (WaitingListEntry.compareTurns(earlier, next.entry()) < 0) {
          list.put(earlier.passedOnce());
        }
      }
      hold(event, next.entry(), Objects.requireNonNull(places.get(nextCategory)).take(next));
    }
  }

  private void hold(EventState event, WaitingListEntry entry, List<Group> groups) {
    long setAside = event.waitingList().header().holdToken();
    long token = issueToken(event);
    for (Group group : groups) {
      int quantity = group.area() ? group.size() : 1;
      for (int spot = group.spot(); spot < group.spot() + group.size() / quantity; spot++) {
        int object = event.venue().objectAt(spot);
        release(event, object, Math.min(quantity, heldBy(event, object, setAside)), setAside);
        transfers.hold(event, object, quantity, GENERAL, tokens.slotOf(token));
      }
    }
    announce(event, entry.allocated(token));
  }

  /**
   * Places that were on public sale before are left there.
   *
   * @param wanted by category; counted down
   */
  private void setAside(EventState event, Collection<Integer> returned, int[] wanted) {
    WaitingList list = event.waitingList();
    heldBy(event, list.header().holdToken())
        .forEach(
            (object, held) ->
                release(
                    event,
                    object,
                    held - claim(event, object, held, wanted),
                    list.header().holdToken()));
    for (int object : returned) {
      int quantity = claim(event, object, room(event, object), wanted);
      if (quantity > 0) {
        if (list.header().holdToken() == 0) {
          long token = issueToken(event);
          list.setHeader(list.header().holdingWith(token));
        }
        transfers.hold(event, object, quantity, GENERAL, tokens.slotOf(list.header().holdToken()));
      }
    }
  }

  private int claim(EventState event, int object, int most, int[] wanted) {
    if (!isEligible(event, object)) {
      return 0;
    }
    int category = event.venue().object(object).category();
    int quantity = Math.min(most, wanted[category]);
    wanted[category] -= quantity;
    return quantity;
  }

  /** The token lasts as long as any may; {@code StartOffer} shortens an offer's. */
  private long issueToken(EventState event) {
    WaitingList list = event.waitingList();
    long token;
    do {
      list.setHeader(list.header().issuedToken());
      token = list.header().latestToken(event.number(), state.wallMillis());
    } while (tokens.slotOf(token) != TokenTable.UNKNOWN);
    tokens.learn(
        token,
        event.origin().workspace(),
        TokenLease.UNNAMED + Long.toHexString(token),
        state.logMillis() + Limits.LONGEST_HOLD_MILLIS);
    return token;
  }

  private long[] seatsWithSetAside(EventState event) {
    long[] seats = event.objects().openSeats().clone();
    for (int object : heldBy(event, event.waitingList().header().holdToken()).keySet()) {
      int spot = event.venue().spotOf(object);
      seats[spot >>> 6] |= 1L << spot;
    }
    return seats;
  }

  /**
   * @param seats a bit for each spot that may be taken if it is eligible
   * @param token its standing places may be taken too; 0 for none
   */
  private AvailablePlaces available(EventState event, int category, long[] seats, long token) {
    Venue venue = event.venue();
    AvailablePlaces places = new AvailablePlaces();
    BestAvailableSeatIndex.Stretches rows = event.chart().seatIndex().stretches(category);
    for (int row = 0; row < rows.size(); row++) {
      int first = 0;
      int size = 0;
      for (int from = rows.start(row); from < rows.end(row); from += Long.SIZE) {
        long bits =
            BestAvailableSeatIndex.bits(seats, from, Math.min(Long.SIZE, rows.end(row) - from));
        for (; bits != 0; bits &= bits - 1) {
          int spot = from + Long.numberOfTrailingZeros(bits);
          if (isEligible(event, venue.objectAt(spot))) {
            if (spot != first + size) {
              places.add(new Group(first, size, false));
              first = spot;
              size = 0;
            }
            size++;
          }
        }
      }
      places.add(new Group(first, size, false));
    }
    for (int area = 0; area < venue.areaCount(); area++) {
      int object = venue.objectOfArea(area);
      if (venue.object(object).category() == category && isEligible(event, object)) {
        places.add(
            new Group(
                venue.spotOf(object), room(event, object) + heldBy(event, object, token), true));
      }
    }
    return places;
  }

  private boolean isEligible(EventState event, int object) {
    EventInventoryTable objects = event.objects();
    VenueObject drawn = event.venue().object(object);
    if (!objects.isForSale(object)
        || objects.isBlocked(object)
        || drawn.accessible()
        || drawn.companion()) {
      return false;
    }
    return objects.isArea(object)
        || (drawn.kind() == ObjectKind.SEAT
            && (objects.channel(object) == 0
                || state.orders().returns().of(event.number(), object) != null));
  }

  /** The available places of an object; of an area, those in its general allotment. */
  static int room(EventState event, int object) {
    if (event.objects().isArea(object)) {
      return GENERAL.room(event, event.area(object));
    }
    return event.objects().status(object) == EventView.FREE ? 1 : 0;
  }

  static int heldBy(EventState event, int object, long token) {
    if (event.objects().isArea(object)) {
      return event.area(object).heldBy(token);
    }
    return token != 0 && event.tokenOf(object) == token ? 1 : 0;
  }

  /** A token's quantities by object, in the order in which it took them. */
  private Map<Integer, Integer> heldBy(EventState event, long token) {
    Map<Integer, Integer> held = new LinkedHashMap<>();
    int slot = tokens.slotOf(token);
    for (int at = 0; slot != TokenTable.UNKNOWN && at < tokens.holdings(slot); at++) {
      if (tokens.event(slot, at) == event.number()) {
        held.put(tokens.object(slot, at), heldBy(event, tokens.object(slot, at), token));
      }
    }
    return held;
  }

  void release(EventState event, int object, int quantity, long token) {
    if (quantity > 0) {
      transfers.releaseHeld(event, object, quantity, tokens.slotOf(token), Reason.RELEASED);
    }
  }
}
