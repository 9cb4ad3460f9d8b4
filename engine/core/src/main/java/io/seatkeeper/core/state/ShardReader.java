package io.seatkeeper.core.state;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A read-only view of a shard that hides its mutators. */
final class ShardReader implements ShardView {
  private final ShardState state;
  private final ArchiveLookup archive;

  ShardReader(ShardState state, @Nullable ArchiveSource source) {
    this.state = state;
    this.archive = new ArchiveLookup(state, source);
  }

  @Override
  public long index() {
    return state.index();
  }

  @Override
  public long position() {
    return state.position();
  }

  @Override
  public long logMillis() {
    return state.logMillis();
  }

  @Override
  public long wallMillis() {
    return state.wallMillis();
  }

  @Override
  public int featureVersion() {
    return state.featureVersion();
  }

  @Override
  public long stateHash() {
    return state.stateHash();
  }

  @Override
  public long contentHash() {
    return state.contentHash();
  }

  @Override
  public long nextDeadlineLogMillis() {
    return Math.min(state.tokens().firstDeadline(), state.orders().firstDeadline());
  }

  @Override
  public long nextOpeningWallMillis() {
    return state.events().nextOpeningWallMillis();
  }

  @Override
  public List<WorkspaceView> workspaces() {
    return state.catalogue().workspaces();
  }

  @Override
  public @Nullable StoredDocument document(String workspace, String name) {
    StoredDocument document = state.documents().document(workspace, name);
    return document == null ? archive.document(workspace, name) : document;
  }

  @Override
  public long documentRevision() {
    return state.documents().highestRevision();
  }

  @Override
  public List<StoredDocument> documents(String workspace, String prefix) {
    List<StoredDocument> documents = state.documents().documents(workspace, prefix);
    if (documents.addAll(archive.documents(workspace, prefix))) {
      documents.sort(Comparator.comparing(StoredDocument::name));
    }
    return documents;
  }

  @Override
  public @Nullable ChartView chart(String workspace, String chart) {
    return chart(workspace, chart, 0);
  }

  @Override
  public @Nullable ChartView chart(String workspace, String chart, int version) {
    StoredChart storedChart = state.catalogue().storedChart(workspace, chart, version);
    return storedChart == null ? null : storedChart.view();
  }

  @Override
  public List<ChartView> chartVersions(String workspace, String chart) {
    return state.catalogue().versions(workspace, chart).stream().map(StoredChart::view).toList();
  }

  @Override
  public List<ChartView> charts(String workspace) {
    return state.catalogue().newestCharts(workspace);
  }

  @Override
  public @Nullable EventView event(int event) {
    EventState eventState = state.event(event);
    return eventState == null ? archive.event(event) : eventState.view();
  }

  @Override
  public @Nullable EventView eventByKey(String key) {
    EventState eventState = state.events().findByKey(key);
    return eventState == null ? archive.eventByKey(key) : eventState.view();
  }

  @Override
  public List<EventView> events(String workspace) {
    return events().stream().filter(event -> event.workspace().equals(workspace)).toList();
  }

  @Override
  public List<EventView> eventsWithRooms() {
    List<EventView> views = new ArrayList<>();
    for (EventState event : state.events().all()) {
      WaitingRoomState room = event.room();
      if (room != null && room.settings().on() && !event.isDeleted()) {
        views.add(event.view());
      }
    }
    return views;
  }

  @Override
  public int activeBuyers(int event) {
    EventView eventView = event(event);
    WaitingRoomView room = eventView == null ? null : eventView.room();
    int count = 0;
    if (eventView != null && room != null) {
      for (int entry = 0; entry < room.admissionCount(); entry++) {
        count += isActiveBuyer(eventView, room.admission(entry)) ? 1 : 0;
      }
    }
    return count;
  }

  /** A token that has held nothing yet may not be registered. */
  private boolean isActiveBuyer(EventView event, AdmittedVisitor entry) {
    TokenTable tokens = state.tokens();
    int slot = tokens.slotOf(entry.token());
    return slot == TokenTable.UNKNOWN
        ? entry.deadlineLogMillis() > state.logMillis()
        : !tokens.isEnded(slot) && tokens.lifecycle(slot).orders() == 0 && !hasBooked(event, slot);
  }

  /** Whether a shop has booked what a token held. */
  private boolean hasBooked(EventView event, int slot) {
    return state.tokens().holdingCount(slot) == 0
        && event.quantityOf(state.tokens().buyer(slot)) > 0;
  }

  @Override
  public List<EventView> events() {
    return Stream.concat(residentEvents().stream(), archive.events())
        .sorted(Comparator.comparingInt(EventView::event))
        .toList();
  }

  @Override
  public List<EventView> residentEvents() {
    List<EventView> views = new ArrayList<>(state.events().size());
    for (EventState event : state.events().all()) {
      if (!event.isDeleted()) {
        views.add(event.view());
      }
    }
    return views;
  }

  @Override
  public List<EventView> deletedEvents() {
    return state.events().all().stream()
        .filter(EventState::isDeleted)
        .map(EventState::view)
        .toList();
  }

  @Override
  public int eventCount() {
    return state.events().size();
  }

  @Override
  public @Nullable OrderView order(int event, String reference) {
    EventState eventState = state.event(event);
    OrderView order =
        eventState == null
            ? archive.order(state.archives().findByEvent(event), reference)
            : state.orders().find(eventState.group(), reference);
    return order != null && order.hasEvent(event) ? order : null;
  }

  @Override
  public List<OrderView> orders(int event) {
    EventState eventState = state.event(event);
    return eventState == null
        ? archive.ordersOfEvent(event)
        : state.orders().ofEvent(event, eventState.group());
  }

  @Override
  public List<OrderView> refundsDue(String workspace) {
    return state.orders().refundsDue().stream()
        .filter(order -> order.workspace().equals(workspace))
        .toList();
  }

  @Override
  public List<OrderView> openOrders(long token) {
    return List.copyOf(state.orders().openOrdersOf(token));
  }

  @Override
  public EventRevenueView revenue(int event) {
    return state.event(event) == null ? archive.revenue(event) : state.orders().revenue(event);
  }

  @Override
  public int orderCount() {
    return state.orders().size();
  }

  @Override
  public ArchiveTotals archiveTotals() {
    return state.archives().totals();
  }

  @Override
  public @Nullable ShardPlacementView placement(String group) {
    return state.placements().placement(group);
  }

  @Override
  public List<ShardPlacementView> placements() {
    return state.placements().all();
  }

  @Override
  public PlacementGroupView group(String group) {
    return state.groups().group(group).view();
  }

  @Override
  public List<PlacementGroupView> groups() {
    return state.groups().records().stream().map(PlacementGroupMoveRecord::view).toList();
  }

  @Override
  public @Nullable TokenView token(long token) {
    TokenTable tokens = state.tokens();
    int slot = tokens.slotOf(token);
    return slot == TokenTable.UNKNOWN
        ? null
        : new TokenView(
            token,
            tokens.workspace(slot),
            tokens.buyer(slot),
            tokens.deadline(slot),
            tokens.isEnded(slot),
            tokens.lifecycle(slot),
            heldSelections(slot));
  }

  @Override
  public @Nullable Outcome outcomeOf(RequestKey key) {
    OutcomeCache requests = state.outcomeCache();
    int number = requests.find(key);
    return number < 0 || !requests.hasDigestOf(number, key) ? null : requests.outcome(number);
  }

  @Override
  public int requestCount() {
    return state.outcomeCache().size();
  }

  @Override
  public int pinnedRequestCount() {
    return state.outcomeCache().pinnedCount();
  }

  @Override
  public int requestCapacity() {
    return state.requestCapacity();
  }

  @Override
  public long requestWindowMillis() {
    return state.requestWindowMillis();
  }

  @Override
  public Indexes indexes() {
    return new ShardIndexes(state, archive);
  }

  /** A token's holds, with the events in the order of their first hold. */
  private List<Selection> heldSelections(int slot) {
    TokenTable tokens = state.tokens();
    int count = tokens.holdingCount(slot);
    boolean[] listed = new boolean[count];
    List<Selection> selections = new ArrayList<>();
    for (int first = 0; first < count; first++) {
      if (!listed[first]) {
        int event = tokens.holdingEvent(slot, first);
        int[] positions = new int[count];
        int size = 0;
        for (int position = first; position < count; position++) {
          if (tokens.holdingEvent(slot, position) == event) {
            listed[position] = true;
            positions[size++] = position;
          }
        }
        selections.add(toSelection(slot, event, Arrays.copyOf(positions, size)));
      }
    }
    return selections;
  }

  private Selection toSelection(int slot, int event, int[] positions) {
    TokenTable tokens = state.tokens();
    EventState eventState = state.event(event);
    int[] objects = new int[positions.length];
    int[] quantities = new int[positions.length];
    for (int i = 0; i < positions.length; i++) {
      objects[i] = tokens.holdingObject(slot, positions[i]);
      boolean area = eventState != null && eventState.objects().isArea(objects[i]);
      quantities[i] = area ? tokens.holdingQuantity(slot, positions[i]) : 1;
    }
    return Selection.withQuantities(event, objects, quantities);
  }
}
