package io.seatkeeper.core.state;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.log.ChangeJournal;
import io.seatkeeper.core.order.ClaimedTickets;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketCounts;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The orders opened on a shard, kept until their events are deleted. Indexed by group and
 * reference, and open orders also by token and deadline.
 *
 * <p>Time is suspended for the orders of a frozen group: none is listed as open for a token, and
 * none expires.
 */
public final class OrderTable {
  private static final int RECENT_SLOTS = 1024;

  private final Comparator<OrderView> byReference =
      Comparator.comparing(OrderView::group).thenComparing(OrderView::reference);
  private final StateHash hash;
  private final PlacementGroupMoveTable groups;
  private final TreeMap<String, PlacementGroupOrders> orders = new TreeMap<>();
  private final Long2ObjectHashMap<List<OrderView>> openByToken = new Long2ObjectHashMap<>();
  private final TreeSet<OrderView> deadlines =
      new TreeSet<>(Comparator.comparingLong(OrderView::payByLogMillis).thenComparing(byReference));
  private final TreeSet<OrderView> refundsDue = new TreeSet<>(byReference);
  private final TreeSet<OrderView> unconverted = new TreeSet<>(byReference);
  private final Int2ObjectHashMap<EventRevenueView> money = new Int2ObjectHashMap<>();
  private final PromoCodeUsageTable codes = new PromoCodeUsageTable();
  private final TicketCounts tickets = new TicketCounts();
  private final TicketCounts offered = new TicketCounts();
  private final ClaimedTickets claimed = new ClaimedTickets(this::tieredLinesOf);
  private final ReturnIndex returns = new ReturnIndex();
  private final Receipts receipts = new Receipts();
  private final TreeMap<String, TreeSet<OrderView>> baskets = new TreeMap<>();
  private final ChangeJournal<OrderKey> journal = new ChangeJournal<>();

  /** The last stored order of each slot. A purchase looks its order up some twenty times. */
  private final @Nullable OrderView[] recent = new OrderView[RECENT_SLOTS];

  private int size;

  OrderTable(StateHash hash, PlacementGroupMoveTable groups) {
    this.hash = hash;
    this.groups = groups;
  }

  public int size() {
    return size;
  }

  public @Nullable OrderView find(String group, String reference) {
    OrderView last = recent[slotOf(reference)];
    if (last != null && last.reference().equals(reference) && last.group().equals(group)) {
      return last;
    }
    PlacementGroupOrders ofGroup = orders.get(group);
    return ofGroup == null ? null : ofGroup.find(reference);
  }

  /** The open orders of a token, by group; those of frozen groups are not among them. */
  public List<OrderView> openOrdersOf(long token) {
    List<OrderView> openOrders = openByToken.get(token);
    return openOrders == null ? List.of() : openOrders;
  }

  /** The quantity of an object in a token's open orders. */
  public int quantityInOpenOrders(long token, int event, int object) {
    int total = 0;
    if (!openByToken.isEmpty()) {
      for (OrderView order : openOrdersOf(token)) {
        total += order.quantityOf(event, object);
      }
    }
    return total;
  }

  /** The earliest deadline of an open order; {@link Long#MAX_VALUE} for none. */
  public long firstDeadline() {
    return deadlines.isEmpty() ? Long.MAX_VALUE : deadlines.first().payByLogMillis();
  }

  /** The open order that ends first; there must be one. */
  public OrderView nextToExpire() {
    return deadlines.first();
  }

  public void put(OrderView order) {
    load(order);
    journal.add(OrderKey.of(order));
  }

  /** Like {@link #put}, without a journal entry: readers already see the order. */
  void load(OrderView order) {
    OrderView before = replace(order);
    if (before == null) {
      size++;
    } else {
      removeFromIndexes(before);
    }
    addToIndexes(order);
  }

  ChangeJournal<OrderKey> journal() {
    return journal;
  }

  List<String> groups() {
    return List.copyOf(orders.keySet());
  }

  long hashOf(String group) {
    PlacementGroupOrders ofGroup = orders.get(group);
    return ofGroup == null ? 0 : ofGroup.hash();
  }

  List<OrderView> ofBasket(String basket) {
    TreeSet<OrderView> basketOrders = baskets.get(basket);
    return basketOrders == null ? List.of() : List.copyOf(basketOrders);
  }

  /** The orders of an event, by reference. */
  List<OrderView> ofEvent(int event, String group) {
    List<OrderView> result = new ArrayList<>();
    for (OrderView order : ofGroup(group)) {
      if (order.hasEvent(event)) {
        result.add(order);
      }
    }
    return result;
  }

  /** The orders with a refund due, by group and reference. */
  List<OrderView> refundsDue() {
    return List.copyOf(refundsDue);
  }

  /** The orders that await their conversion, by group and reference. */
  List<OrderView> unconverted() {
    return List.copyOf(unconverted);
  }

  public int codeUses(int event, String code) {
    return codes.usesOf(event, code);
  }

  /** The codes of an event that orders use, by name. */
  List<PromoCodeUsage> codesUsed(int event) {
    return codes.usageIn(event);
  }

  /** The tickets of an event and type that count towards its tier. */
  public int ticketsOrdered(int event, String ticketType) {
    return tickets.count(event, ticketType) - claimed.count(event, ticketType);
  }

  /** The same by the rules of a feature version: earlier ones leave out offered tickets. */
  public int ticketsOrdered(int event, String ticketType, int version) {
    return tickets.count(event, ticketType)
        - (VersionedFeature.RETURN_CLAIMS.isEnabledAt(version)
            ? claimed.count(event, ticketType)
            : offered.count(event, ticketType));
  }

  private void countOffered(OrderView order, int sign) {
    for (TicketChange ticket :
        tieredLines(order).isEmpty()
            ? List.<TicketChange>of()
            : order.annotations().tickets().offeredTickets()) {
      offered.add(ticket.event(), ticket.ticketType(), sign);
      claimed.update(order.group(), ticket, sign > 0);
    }
  }

  private List<OrderLine> tieredLinesOf(String group, String reference) {
    OrderView order = find(group, reference);
    return order == null ? List.of() : tieredLines(order);
  }

  /** The lines that count towards their tiers. */
  public static List<OrderLine> tieredLines(OrderView order) {
    boolean active = order.state() == OrderState.OPEN || order.state().isBooked();
    return active && !order.code().equals(OrderCode.COMPLIMENTARY.code())
        ? order.lines()
        : List.of();
  }

  public ReturnIndex returns() {
    return returns;
  }

  public Receipts receipts() {
    return receipts;
  }

  EventRevenueView revenue(int event) {
    EventRevenueView previous = money.get(event);
    return previous == null ? EventRevenueView.NONE : previous;
  }

  public boolean anyMatch(int event, String group, Predicate<OrderView> kind) {
    for (OrderView order : ofGroup(group)) {
      if (kind.test(order) && order.hasEvent(event)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Removes the orders that have no other event left.
   *
   * @param left whether an event still exists
   */
  void purgeEvent(int event, String group, IntPredicate left) {
    for (OrderView order : ofEvent(event, group)) {
      if (order.events().stream().noneMatch(number -> number != event && left.test(number))) {
        remove(order);
        journal.add(OrderKey.of(order));
      }
    }
    money.remove(event);
    codes.purgeEvent(event);
    receipts.purgeEvent(event);
  }

  /** Suspends the deadlines of a group's orders; the group must already be frozen. */
  void freeze(String group) {
    for (OrderView order : ofGroup(group)) {
      if (order.state() == OrderState.OPEN) {
        untrackOpen(order);
      }
    }
  }

  /** Resumes the deadlines of a group's orders; the group must already be unfrozen. */
  void unfreeze(String group, long stoodMillis) {
    for (OrderView order : ofGroup(group)) {
      if (order.state() == OrderState.OPEN) {
        OrderView extendedOrder = order.withDeadline(order.payByLogMillis() + stoodMillis);
        put(extendedOrder);
      }
    }
  }

  /** A group's orders by reference, with deadlines relative to a log time. */
  List<OrderView> exportGroup(String group, long sinceLogMillis) {
    return ofGroup(group).stream()
        .map(order -> order.withDeadline(order.payByLogMillis() - sinceLogMillis))
        .toList();
  }

  /** Removes a group that has moved away. */
  void removeGroup(String group) {
    ofGroup(group).forEach(order -> journal.add(OrderKey.of(order)));
    unloadGroup(group);
  }

  /** Drops a group that readers will find in its archive. */
  void unloadGroup(String group) {
    ofGroup(group)
        .forEach(order -> {
          remove(order);
          order.events().forEach(event -> money.remove(event));
          receipts.purgeEvent(order.event());
        });
  }

  /** All orders, by group and reference. */
  List<OrderView> all() {
    List<OrderView> result = new ArrayList<>(size);
    orders.values().forEach(ofGroup -> result.addAll(ofGroup.list()));
    return result;
  }

  long sumHashTerms() {
    return all().stream().mapToLong(OrderHashTerms::order).sum();
  }

  List<OrderView> ofGroup(String group) {
    PlacementGroupOrders ofGroup = orders.get(group);
    return ofGroup == null ? List.of() : ofGroup.list();
  }

  private static int slotOf(String reference) {
    return reference.hashCode() & (RECENT_SLOTS - 1);
  }

  private @Nullable OrderView replace(OrderView order) {
    recent[slotOf(order.reference())] = order;
    return orders.computeIfAbsent(order.group(), unknown -> new PlacementGroupOrders()).put(order);
  }

  private void remove(OrderView order) {
    recent[slotOf(order.reference())] = null;
    PlacementGroupOrders ofGroup = orders.get(order.group());
    if (ofGroup != null) {
      ofGroup.remove(order);
      if (ofGroup.isEmpty()) {
        orders.remove(order.group());
      }
    }
    size--;
    removeFromIndexes(order);
  }

  private void addToIndexes(OrderView order) {
    long term = OrderHashTerms.order(order);
    hash.add(term);
    addToGroupHash(order, term);
    String basket = order.annotations().note().basket();
    if (!basket.isEmpty()) {
      baskets.computeIfAbsent(basket, _ -> new TreeSet<>(byReference)).add(order);
    }
    for (int event : order.events()) {
      money.put(event, revenue(event).plus(order, event));
    }
    codes.addOrder(order);
    tickets.add(tieredLines(order));
    claimed.recount(order.group(), order.reference());
    if (order.state().isBooked()) {
      countOffered(order, 1);
      returns.add(order.reference(), order.buyer(), order.annotations().tickets());
    }
    receipts.add(order);
    if (order.refundDue() > 0) {
      refundsDue.add(order);
    }
    if (order.awaitsConversion()) {
      unconverted.add(order);
    }
    if (order.state() == OrderState.OPEN
        && groups.group(order.group()).state() != GroupState.FROZEN) {
      trackOpen(order);
    }
  }

  private void removeFromIndexes(OrderView order) {
    long term = OrderHashTerms.order(order);
    hash.remove(term);
    addToGroupHash(order, -term);
    String basket = order.annotations().note().basket();
    TreeSet<OrderView> ofBasket = basket.isEmpty() ? null : baskets.get(basket);
    if (ofBasket != null && ofBasket.remove(order) && ofBasket.isEmpty()) {
      baskets.remove(basket);
    }
    for (int event : order.events()) {
      money.put(event, revenue(event).minus(order, event));
    }
    codes.removeOrder(order);
    tickets.subtract(tieredLines(order));
    if (order.state().isBooked()) {
      countOffered(order, -1);
      returns.remove(order.reference(), order.buyer(), order.annotations().tickets());
    }
    refundsDue.remove(order);
    if (order.awaitsConversion()) {
      unconverted.remove(order);
    }
    untrackOpen(order);
  }

  private void addToGroupHash(OrderView order, long term) {
    PlacementGroupOrders ofGroup = orders.get(order.group());
    if (ofGroup != null) {
      ofGroup.addToHash(term);
    }
  }

  private void trackOpen(OrderView order) {
    deadlines.add(order);
    List<OrderView> openOrders = new ArrayList<>(openOrdersOf(order.token()));
    openOrders.add(order);
    openOrders.sort(byReference);
    openByToken.put(order.token(), openOrders);
  }

  private void untrackOpen(OrderView order) {
    if (deadlines.remove(order)) {
      List<OrderView> openOrders = new ArrayList<>(openOrdersOf(order.token()));
      openOrders.remove(order);
      if (openOrders.isEmpty()) {
        openByToken.remove(order.token());
      } else {
        openByToken.put(order.token(), openOrders);
      }
    }
  }

  /** The receipt numbers in use, by event and series. Derived from the orders. */
  public static final class Receipts {
    private final Int2ObjectHashMap<Int2ObjectHashMap<Series>> events = new Int2ObjectHashMap<>();

    private static final class Series {
      final IntHashSet numbers = new IntHashSet();
      int last;
    }

    Receipts() {}

    /** The highest number of a series; 0 when it has none. */
    public int lastNumber(int event, int series) {
      Series counter = find(event, series);
      return counter == null ? 0 : counter.last;
    }

    /** Whether any order has the number of this order's receipt. */
    public boolean isUsed(OrderView order) {
      Series counter = find(order.event(), order.annotations().receiptSeries());
      return counter != null && counter.numbers.contains(order.receipt());
    }

    /** An order keeps its number for as long as its event exists. */
    void add(OrderView order) {
      if (order.receipt() > 0) {
        Series series =
            events
                .computeIfAbsent(order.event(), _ -> new Int2ObjectHashMap<>())
                .computeIfAbsent(order.annotations().receiptSeries(), _ -> new Series());
        series.numbers.add(order.receipt());
        series.last = Math.max(series.last, order.receipt());
      }
    }

    void purgeEvent(int event) {
      events.remove(event);
    }

    private @Nullable Series find(int event, int series) {
      Int2ObjectHashMap<Series> ofEvent = events.get(event);
      return ofEvent == null ? null : ofEvent.get(series);
    }
  }
}
