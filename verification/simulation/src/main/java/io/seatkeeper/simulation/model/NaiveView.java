package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.simulation.money.BalanceRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The state of the model's shard, and its read-only view. */
abstract sealed class NaiveView implements ShardView permits NaiveShard {
  private static final Comparator<OrderView> BY_REFERENCE =
      Comparator.comparing(OrderView::group).thenComparing(OrderView::reference);

  final SortedMap<String, WorkspaceView> workspaces = new TreeMap<>();
  final List<StoredDocument> documents = new ArrayList<>();
  final SortedMap<Integer, NaiveEvent> events = new TreeMap<>();
  final List<NaiveToken> tokens = new ArrayList<>();
  final List<OrderView> orders = new ArrayList<>();
  final List<CachedResponse> requestLog = new ArrayList<>();

  /** The content hash of each archive, by name. */
  final SortedMap<String, Long> archives = new TreeMap<>();

  long index;
  long position;
  long now;
  long wallMillis;
  int featureVersion = 1;
  int requestCapacity = 2_000_000;
  long requestWindowMillis = 24L * 60 * 60 * 1000;

  /** An entry of the idempotency cache. */
  record CachedResponse(RequestKey key, Outcome outcome, long logMillis, boolean evictable) {}

  /** Returns the cached response with the same identity, whatever its digest. */
  @Nullable CachedResponse findCachedResponse(RequestKey key) {
    for (CachedResponse old : requestLog) {
      if (old.key().identityHigh() == key.identityHigh()
          && old.key().identityLow() == key.identityLow()) {
        return old;
      }
    }
    return null;
  }

  /** All events that are not deleted, in the order of their creation. */
  public List<NaiveEvent> allEvents() {
    return events.values().stream().filter(event -> !event.deleted()).toList();
  }

  boolean isArchived(String group) {
    return archives.containsKey("group/" + group);
  }

  @Nullable NaiveToken knownToken(long token) {
    for (NaiveToken naiveToken : tokens) {
      if (naiveToken.token == token) {
        return naiveToken;
      }
    }
    return null;
  }

  @Override
  public long index() {
    return index;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public long logMillis() {
    return now;
  }

  @Override
  public long wallMillis() {
    return wallMillis;
  }

  @Override
  public int featureVersion() {
    return featureVersion;
  }

  /** The model keeps no hash: always 0. */
  @Override
  public long stateHash() {
    return 0;
  }

  /** The model keeps no hash: always 0. */
  @Override
  public long contentHash() {
    return 0;
  }

  @Override
  public long nextDeadlineLogMillis() {
    return LongStream.concat(
            tokens.stream().mapToLong(token -> token.deadlineLogMillis),
            orders.stream()
                .filter(order -> order.state() == OrderState.OPEN)
                .mapToLong(OrderView::payByLogMillis))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  @Override
  public long nextOpeningWallMillis() {
    return allEvents().stream()
        .mapToLong(QueueDrawRules::nextDueWallMillis)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  @Override
  public @Nullable StoredDocument document(String workspace, String name) {
    return documents(workspace, name).stream()
        .filter(document -> document.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  @Override
  public List<StoredDocument> documents(String workspace, String prefix) {
    return documents.stream()
        .filter(document ->
            document.workspace().equals(workspace) && document.name().startsWith(prefix))
        .sorted(Comparator.comparing(StoredDocument::name))
        .toList();
  }

  @Override
  public List<WorkspaceView> workspaces() {
    return List.copyOf(workspaces.values());
  }

  @Override
  public @Nullable NaiveEvent event(int event) {
    return events.get(event);
  }

  @Override
  public @Nullable NaiveEvent eventByKey(String key) {
    return allEvents().stream().filter(event -> event.key.equals(key)).findFirst().orElse(null);
  }

  @Override
  public List<EventView> events(String workspace) {
    return allEvents().stream()
        .filter(event -> event.workspace.equals(workspace))
        .<EventView>map(event -> event)
        .toList();
  }

  @Override
  public List<EventView> eventsWithRooms() {
    return residentEvents().stream().filter(event -> isWaitingRoomEnabled(event.room())).toList();
  }

  private static boolean isWaitingRoomEnabled(@Nullable WaitingRoomView room) {
    return room != null && room.settings().on();
  }

  @Override
  public int activeBuyers(int event) {
    NaiveEvent naiveEvent = event(event);
    return naiveEvent == null || naiveEvent.room == null
        ? 0
        : (int)
            naiveEvent.room.entries.stream()
                .filter(visitor -> isChoosing(naiveEvent, visitor))
                .count();
  }

  private boolean isChoosing(NaiveEvent event, AdmittedVisitor visitor) {
    TokenView token = token(visitor.token());
    if (token == null) {
      return visitor.deadlineLogMillis() > now;
    }
    boolean booked = token.selections().isEmpty() && event.quantityOf(token.buyer()) > 0;
    return !token.ended() && token.lifecycle().orders() == 0 && !booked;
  }

  @Override
  public List<EventView> events() {
    return List.copyOf(allEvents());
  }

  @Override
  public List<EventView> residentEvents() {
    return events().stream().filter(event -> !event.archived()).toList();
  }

  @Override
  public List<EventView> deletedEvents() {
    return events.values().stream()
        .filter(EventView::deleted)
        .<EventView>map(event -> event)
        .toList();
  }

  @Override
  public int eventCount() {
    return events.size() - archiveTotals().events();
  }

  @Override
  public @Nullable OrderView order(int event, String reference) {
    for (OrderView order : orders(event)) {
      if (order.reference().equals(reference)) {
        return order;
      }
    }
    return null;
  }

  @Override
  public List<OrderView> orders(int event) {
    List<OrderView> result = new ArrayList<>();
    if (events.containsKey(event)) {
      for (OrderView order : orders) {
        if (order.hasEvent(event)) {
          result.add(order);
        }
      }
    }
    result.sort(BY_REFERENCE);
    return result;
  }

  @Override
  public List<OrderView> refundsDue(String workspace) {
    return orders.stream()
        .filter(order -> order.workspace().equals(workspace))
        .filter(order -> BalanceRules.refundDue(order) > 0)
        .sorted(BY_REFERENCE)
        .toList();
  }

  @Override
  public List<OrderView> openOrders(long token) {
    return orders.stream()
        .filter(order -> order.token() == token && order.state() == OrderState.OPEN)
        .sorted(BY_REFERENCE)
        .toList();
  }

  @Override
  public EventRevenueView revenue(int event) {
    EventRevenueView money = EventRevenueView.NONE;
    for (OrderView order : orders(event)) {
      money = money.plus(order, event);
    }
    return money;
  }

  @Override
  public int orderCount() {
    return orders.size() - (int) archiveTotals().orders();
  }

  @Override
  public ArchiveTotals archiveTotals() {
    return new ArchiveTotals(
        archives.size(),
        (int) events.values().stream().filter(NaiveEvent::archived).count(),
        orders.stream().filter(order -> isArchived(order.group())).count());
  }

  @Override
  public PlacementGroupView group(String group) {
    return new PlacementGroupView(group, 1, GroupState.ACTIVE, null);
  }

  @Override
  public List<PlacementGroupView> groups() {
    return List.of();
  }

  @Override
  public @Nullable TokenView token(long token) {
    NaiveToken naiveToken = knownToken(token);
    return naiveToken == null ? null : naiveToken.view();
  }

  @Override
  public @Nullable Outcome outcomeOf(RequestKey key) {
    CachedResponse response = findCachedResponse(key);
    return response != null && response.key().equals(key) ? response.outcome() : null;
  }

  @Override
  public int requestCount() {
    return requestLog.size();
  }

  @Override
  public int pinnedRequestCount() {
    return (int) requestLog.stream().filter(old -> !old.evictable()).count();
  }

  @Override
  public int requestCapacity() {
    return requestCapacity;
  }

  @Override
  public long requestWindowMillis() {
    return requestWindowMillis;
  }
}
