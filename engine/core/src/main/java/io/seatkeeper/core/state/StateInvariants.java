package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.command.GroupState;
import org.agrona.collections.Object2IntHashMap;

/**
 * Checks an event's counts and caches against its objects, areas and tokens. A full scan, for
 * tests, simulations and restored snapshots.
 */
final class StateInvariants {
  private final ShardState state;

  StateInvariants(ShardState state) {
    this.state = state;
  }

  /**
   * Checks all events that are not fenced.
   *
   * @throws InvariantBrokenException naming the first invariant that does not hold
   */
  void run() {
    checkGroups();
    checkArchives();
    new OrderInvariants(state).run();
    for (EventState event : state.events().all()) {
      if (!event.isFenced()) {
        checkEvent(event);
      }
    }
    TokenTable tokens = state.tokens();
    tokens.forEach(slot -> {
      int[] holdings = tokens.copyHoldings(slot);
      checkHoldings(tokens.token(slot), holdings, false);
    });
  }

  /** Looks up holds in the token table or, for a frozen event, among the parked tokens. */
  private interface Holders {
    /** The buyer of a token, which must list this holding. */
    String buyer(long token, int event, int object, int people);
  }

  private void checkGroups() {
    int frozenCount = 0;
    int parkedCount = 0;
    for (PlacementGroupMoveRecord group : state.groups().records()) {
      if (group.state() == GroupState.FROZEN) {
        frozenCount += state.moves().events(group.group()).size();
        parkedCount += group.parked().size();
        long before = 0;
        for (ParkedToken token : group.parked()) {
          require(Long.compareUnsigned(before, token.token()) < 0, "parked tokens are in order");
          before = token.token();
          require(token.remainingMillis() > 0, "parked tokens have time left");
          checkHoldings(token.token(), token.holdings(), true);
        }
      }
      for (int event : group.movedEvents()) {
        require(state.event(event) == null, "events that left are not here");
        require(group.group().equals(state.groups().groupOfMovedEvent(event)), "events that left");
      }
    }
    require(parkedCount == state.groups().parkedTokens(), "parked tokens are counted");
    for (EventState event : state.events().all()) {
      boolean stopped = state.groups().group(event.group()).state() == GroupState.FROZEN;
      require(event.isFrozen() == stopped, "events are frozen with their group");
      frozenCount -= event.isFrozen() ? 1 : 0;
    }
    require(frozenCount == 0, "groups have their events");
  }

  private void checkArchives() {
    for (EventState event : state.events().all()) {
      require(state.archives().group(event.group()) == null, "groups are archived as a whole");
      require(state.archives().findByEvent(event.number()) == null, "archived events are not here");
    }
    for (ArchivedGroup group : state.archives().groups()) {
      require(state.orders().ofGroup(group.group()).isEmpty(), "archived orders are not here");
      require(
          state.groups().group(group.group()).state() == GroupState.ACTIVE,
          "archived groups do not move");
      for (ArchivedGroup.Event event : group.events()) {
        require(
            state.catalogue().storedChart(event.workspace(), event.chart(), event.chartVersion())
                != null,
            "events have their chart");
      }
    }
  }

  private Holders holdersOf(EventState event) {
    if (!event.isFrozen()) {
      TokenTable tokens = state.tokens();
      return (token, number, object, people) -> {
        int slot = tokens.slotOf(token);
        require(slot != TokenTable.UNKNOWN, "held objects have a token");
        require(tokens.holds(slot, number, object, people), "token's list");
        return tokens.buyer(slot);
      };
    }
    PlacementGroupMoveRecord group = state.groups().group(event.group());
    return (token, number, object, people) -> {
      ParkedToken parkedToken = group.findParkedToken(token);
      if (parkedToken == null) {
        throw new InvariantBrokenException("held objects have a token");
      }
      boolean listed = false;
      int[] holdings = parkedToken.holdings();
      for (int i = 0; i < holdings.length; i += 3) {
        listed |= holdings[i] == number && holdings[i + 1] == object && holdings[i + 2] == people;
      }
      require(listed, "token's list");
      return parkedToken.buyer();
    };
  }

  private void checkEvent(EventState event) {
    EventInventoryTable objects = event.objects();
    Holders holders = holdersOf(event);
    Object2IntHashMap<String> orders = new Object2IntHashMap<>(0);
    Object2IntHashMap<String> buyers = new Object2IntHashMap<>(0);
    int[] statuses = new int[EventView.BOOKED + 1 + EventState.MAX_STATUS];
    for (int object = 0; object < objects.size(); object++) {
      if (objects.isRemoved(object)) {
        require(objects.hashTerm(object) == 0, "nothing becomes of what is gone");
        continue;
      }
      int spot = event.venue().spotOf(object);
      boolean seat = event.venue().object(object).kind() == ObjectKind.SEAT;
      require(
          isBitSet(objects.openSeats(), spot) == (seat && objects.isOpen(object)), "open seats");
      require(
          isBitSet(objects.spotsInChannels(), spot) == (objects.channel(object) != 0), "channels");
      require(objects.isBlocked(object) != event.blockReason(object).isEmpty(), "block reasons");
      if (objects.isArea(object)) {
        countArea(event, object, holders, orders, buyers);
      } else {
        statuses[objects.status(object)]++;
        countObject(event, object, holders, orders, buyers);
      }
    }
    for (int status = 0; status <= EventState.MAX_STATUS; status++) {
      require(statuses[status] == objects.countInStatus(status), "status counts");
    }
    require(event.orders().hasSameCounts(orders), "order counts");
    require(event.buyers().hasSameCounts(buyers), "buyer counts");
  }

  private void countObject(
      EventState event,
      int object,
      Holders holders,
      Object2IntHashMap<String> orders,
      Object2IntHashMap<String> buyers) {
    int people = event.quantityFor(object);
    long owner = event.objects().owner(object);
    switch (event.objects().status(object)) {
      case EventView.HELD -> {
        addCount(buyers, holders.buyer(owner, event.number(), object, people), people);
      }
      case EventView.BOOKED -> {
        addCount(orders, event.orders().name(EventInventoryTable.orderOf(owner)), people);
        addCount(buyers, event.buyers().name(EventInventoryTable.buyerOf(owner)), people);
      }
      default -> require(owner == 0, "only held and booked objects have owners");
    }
  }

  private void countArea(
      EventState event,
      int object,
      Holders holders,
      Object2IntHashMap<String> orders,
      Object2IntHashMap<String> buyers) {
    AreaState area = event.area(object);
    require(area.isConsistent(), "area shares");
    area.forEachHold((token, quantity) ->
        addCount(buyers, holders.buyer(token, event.number(), object, quantity), quantity));
    area.forEachBooking((order, buyer, quantity) -> {
      addCount(orders, event.orders().name(order), quantity);
      addCount(buyers, event.buyers().name(buyer), quantity);
    });
  }

  private void checkHoldings(long token, int[] holdings, boolean parked) {
    for (int i = 0; i < holdings.length; i += 3) {
      EventState event = state.event(holdings[i]);
      if (event == null) {
        throw new InvariantBrokenException("tokens hold in events that exist");
      }
      require(event.isFrozen() == parked, "only what is held of frozen events is parked");
      if (!event.isFenced()) {
        int object = holdings[i + 1];
        int people = holdings[i + 2];
        boolean held =
            event.objects().isArea(object)
                ? event.area(object).heldBy(token) == people
                : event.tokenOf(object) == token;
        require(held && people > 0, "tokens hold what they list");
      }
    }
  }

  private static void addCount(Object2IntHashMap<String> counts, String name, int people) {
    if (!name.isEmpty()) {
      counts.put(name, counts.getValue(name) + people);
    }
  }

  private static boolean isBitSet(long[] bits, int spot) {
    return (bits[spot >>> 6] >>> spot & 1) != 0;
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new InvariantBrokenException(message);
    }
  }
}
