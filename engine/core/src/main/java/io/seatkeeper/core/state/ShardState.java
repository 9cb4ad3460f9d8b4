package io.seatkeeper.core.state;

import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.log.ChangeJournal;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Object2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** The whole state of one shard. Only the engine may change it. */
public final class ShardState {
  /** The default first event number. */
  static final int FIRST_EVENT = 1;

  /** The default last event number. */
  static final int LAST_EVENT = Integer.MAX_VALUE - 1;

  private final StateHash hash = new StateHash();
  private final CatalogueState catalogue = new CatalogueState(hash);
  private final DocumentTable papers = new DocumentTable(hash);
  private final TokenTable tokens = new TokenTable(hash);
  private final OutcomeCache requests = new OutcomeCache(hash);
  private final ShardPlacementTable placements = new ShardPlacementTable(hash);
  private final PlacementGroupMoveTable groups = new PlacementGroupMoveTable(hash);
  private final OrderTable orders = new OrderTable(hash, groups);
  private final ArchiveTable archives = new ArchiveTable(hash);
  private final PlacementGroupStateTransfer moves = new PlacementGroupStateTransfer(this);
  private final SaleAndDrawTimers saleTimes = new SaleAndDrawTimers();
  private final PurgeSchedule deletionTimes = new PurgeSchedule();
  private final Int2ObjectHashMap<EventState> eventByNumber = new Int2ObjectHashMap<>();
  private final Object2ObjectHashMap<String, EventState> eventByKey = new Object2ObjectHashMap<>();
  private final List<EventState> events = new ArrayList<>();
  private final ChangeJournal<Integer> eventJournal = new ChangeJournal<>();
  private final ShardView view = new ShardReader(this, null);
  private long index;
  private long position;
  private long logMillis;
  private long wallMillis;
  private int behaviourVersion = 1;
  private int requestCapacity = OutcomeCache.DEFAULT_CAPACITY;
  private long requestWindowMillis = OutcomeCache.DEFAULT_WINDOW_MILLIS;
  private int firstEvent = FIRST_EVENT;
  private int lastEvent = LAST_EVENT;
  private int nextEvent = FIRST_EVENT;
  private int receiptSeries;
  private long clockTermNow;
  private long eventObjects;

  public ShardState() {
    clockTermNow = clockTerm();
    hash.add(clockTermNow + boundsTerm());
  }

  public CatalogueState catalogue() {
    return catalogue;
  }

  public DocumentTable papers() {
    return papers;
  }

  public TokenTable tokens() {
    return tokens;
  }

  public OutcomeCache requests() {
    return requests;
  }

  public ShardPlacementTable placements() {
    return placements;
  }

  public PlacementGroupMoveTable groups() {
    return groups;
  }

  public OrderTable orders() {
    return orders;
  }

  public ArchiveTable archives() {
    return archives;
  }

  public PlacementGroupStateTransfer moves() {
    return moves;
  }

  /** The event with a number, deleted or not, or null. */
  public @Nullable EventState event(int number) {
    return eventByNumber.get(number);
  }

  /** Whether the shard has an event, in memory or archived. */
  public boolean hasEvent(int number) {
    return eventByNumber.containsKey(number) || archives.withEvent(number) != null;
  }

  /** The event with a key that is not deleted, or null. */
  public @Nullable EventState eventByKey(String key) {
    return eventByKey.get(key);
  }

  /** Whether an unused event number is left. */
  public boolean hasEventNumbers() {
    return nextFreeEvent() <= lastEvent;
  }

  public boolean hasCreatedEvents() {
    return nextEvent > firstEvent;
  }

  public int firstEvent() {
    return firstEvent;
  }

  public int lastEvent() {
    return lastEvent;
  }

  /** The number of events, including deleted ones. */
  public int eventCount() {
    return events.size();
  }

  public long eventObjectCount() {
    return eventObjects;
  }

  public long index() {
    return index;
  }

  public long position() {
    return position;
  }

  public long logMillis() {
    return logMillis;
  }

  public long wallMillis() {
    return wallMillis;
  }

  public int behaviourVersion() {
    return behaviourVersion;
  }

  public int requestCapacity() {
    return requestCapacity;
  }

  public long requestWindowMillis() {
    return requestWindowMillis;
  }

  /** The series in which receipts are numbered now. */
  public int receiptSeries() {
    return receiptSeries;
  }

  public void startReceiptSeries(int series) {
    long before = boundsTerm();
    receiptSeries = series;
    hash.replace(before, boundsTerm());
  }

  public long stateHash() {
    return hash.value();
  }

  /** The state hash without the log's clocks. */
  public long contentHash() {
    return hash.value() - clockTermNow;
  }

  public ShardView view() {
    return view;
  }

  /** A view that also has the content of archives. */
  public ShardView view(ArchiveSource source) {
    return new ShardReader(this, source);
  }

  /** Counts one more command and takes its times; index and log time never fall. */
  public void advance(long newIndex, long newLogMillis, long newWallMillis) {
    index = Math.max(index, newIndex);
    position++;
    logMillis = Math.max(logMillis, newLogMillis);
    wallMillis = isWallSteady() ? Math.max(wallMillis, newWallMillis) : newWallMillis;
    long term = clockTerm();
    hash.replace(clockTermNow, term);
    clockTermNow = term;
  }

  /** Advances the wall time to another shard's, if that is later. */
  void seeWallMillis(long elsewhereWallMillis) {
    wallMillis = Math.max(wallMillis, elsewhereWallMillis);
    long term = clockTerm();
    hash.replace(clockTermNow, term);
    clockTermNow = term;
  }

  /** The latest wall time seen; 0 if the behaviour version does not track it. */
  long latestWallMillis() {
    return isWallSteady() ? wallMillis : 0;
  }

  /** The time at which the next sale opens or draw closes; {@link Long#MAX_VALUE} for none. */
  public long nextOpeningWallMillis() {
    return saleTimes.nextWallMillis();
  }

  public boolean hasOpenings() {
    return !saleTimes.isEmpty();
  }

  /** The event whose sale opens or draw closes next; there must be one. */
  public EventState nextToOpen() {
    return Objects.requireNonNull(eventByNumber.get(saleTimes.nextEvent()));
  }

  public void describe(EventState event, String name, EventSettings settings) {
    event.describe(name, settings);
    eventJournal.add(event.number());
  }

  ChangeJournal<Integer> eventJournal() {
    return eventJournal;
  }

  public void setSale(EventState event, EventSale sale) {
    saleTimes.change(event, () -> event.setSale(sale));
  }

  public void setRoom(EventState event, WaitingRoomSettings plan) {
    saleTimes.change(event, () -> event.openRoom().setPlan(plan));
  }

  /** Replaces a draw of an event's waiting room, or adds one after the last. */
  public void setDraw(EventState event, int number, QueueDraw draw) {
    saleTimes.change(event, () -> event.openRoom().setDraw(number, draw));
  }

  /** A frozen event's timers are suspended. */
  void setFrozen(EventState event, boolean frozen) {
    deletionTimes.remove(event);
    saleTimes.change(event, () -> event.setFrozen(frozen));
    deletionTimes.add(event);
  }

  /** The time of the next purge; {@link Long#MAX_VALUE} for none. */
  public long nextForgettingLogMillis() {
    return deletionTimes.nextLogMillis();
  }

  /** The event to purge next; there must be one. */
  public EventState nextToForget() {
    return Objects.requireNonNull(eventByNumber.get(deletionTimes.nextEvent()));
  }

  /** Deletes an event, which loses only its key, or restores it, for which the key must be free. */
  public void setDeletion(EventState event, Deletion deletion) {
    leaveLists(event);
    event.setDeletion(deletion);
    enterLists(event);
    eventJournal.add(event.number());
  }

  /** Wall time must not fall once sales are scheduled, or an open sale could close again. */
  private boolean isWallSteady() {
    return VersionedFeature.SELLING.isIn(behaviourVersion);
  }

  public void switchBehaviour(int version) {
    long before = boundsTerm();
    behaviourVersion = version;
    hash.replace(before, boundsTerm());
  }

  public void boundRequests(int capacity, long windowMillis) {
    long before = boundsTerm();
    requestCapacity = capacity;
    requestWindowMillis = windowMillis;
    hash.replace(before, boundsTerm());
  }

  /** Sets the numbers of the shard's events. Once it has one, only the last may change. */
  public void numberEvents(int first, int last) {
    long before = boundsTerm();
    nextEvent = hasCreatedEvents() ? nextEvent : first;
    firstEvent = first;
    lastEvent = last;
    hash.replace(before, boundsTerm());
  }

  /** Creates an event under the next number. */
  public EventState createEvent(
      EventOrigin origin, ChartVersion chart, String name, EventSettings settings) {
    long before = boundsTerm();
    int number = nextFreeEvent();
    nextEvent = number + 1;
    hash.replace(before, boundsTerm());
    EventState event = new EventState(hash, orders, number, origin, chart, name, settings);
    enter(event);
    eventJournal.add(number);
    return event;
  }

  /** Switches an event to a chart version that preserves its indexes. */
  public void setChart(EventState event, ChartVersion next) {
    eventObjects -= event.objects().size();
    event.setChart(next);
    eventObjects += event.objects().size();
  }

  /** Purges an event, including its holds and orders. */
  public void forgetEvent(EventState event) {
    removeEvent(event);
    tokens.forgetEvent(event.number());
    orders.forgetEvent(event.number(), event.group(), eventByNumber::containsKey);
  }

  /** Removes an event of which no token holds anything. */
  void removeEvent(EventState event) {
    unloadEvent(event);
    eventJournal.add(event.number());
  }

  /** Removes an event without a journal entry: readers will find it in its archive. */
  void unloadEvent(EventState event) {
    eventByNumber.remove(event.number());
    leaveLists(event);
    events.remove(event);
    eventObjects -= event.objects().size();
    hash.remove(event.terms());
  }

  /** The state hash from scratch, for checks; equal to {@link #stateHash()}. */
  public long computeStateHash() {
    return FullStateHash.of(this);
  }

  /**
   * Checks all counts and caches against their sources. Scans the whole state.
   *
   * @throws InvariantBrokenException on a mismatch
   */
  public void verify() {
    new StateInvariants(this).run();
  }

  /** Recomputes the state hash after a command failed halfway. */
  public void rehash() {
    hash.set(FullStateHash.of(this));
  }

  /** The number that the next event gets, unless it is taken. */
  public int nextEvent() {
    return nextEvent;
  }

  /** Restores a snapshot's clocks and settings into an empty state. */
  void restoreHead(ShardStateSnapshot image) {
    hash.remove(clockTerm() + boundsTerm());
    index = image.index();
    position = image.position();
    logMillis = image.logMillis();
    wallMillis = image.wallMillis();
    behaviourVersion = image.behaviourVersion();
    requestCapacity = image.requestCapacity();
    requestWindowMillis = image.requestWindowMillis();
    firstEvent = image.firstEvent();
    lastEvent = image.lastEvent();
    nextEvent = image.nextEvent();
    receiptSeries = image.receiptSeries();
    clockTermNow = clockTerm();
    hash.add(clockTermNow + boundsTerm());
  }

  /** All events by number, deleted ones included. */
  public List<EventState> events() {
    return events;
  }

  long clockTerm() {
    return StateHashTerms.clocks(index, position, logMillis, wallMillis);
  }

  long boundsTerm() {
    return StateHashTerms.bounds(behaviourVersion, requestCapacity, requestWindowMillis, nextEvent)
        + StateHashTerms.numbering(firstEvent, lastEvent)
        + StateHashTerms.receiptSeries(receiptSeries);
  }

  /** The next number that belongs to no local or moved event. */
  private int nextFreeEvent() {
    int number = nextEvent;
    while (number <= lastEvent && (hasEvent(number) || groups.movedWith(number) != null)) {
      number++;
    }
    return number;
  }

  /** Restores an event from its snapshot; its chart must exist. */
  void restoreEvent(EventStateSnapshot image) {
    loadEvent(image);
    eventJournal.add(image.number());
  }

  /** Restores an event without a journal entry: readers already see it. */
  void loadEvent(EventStateSnapshot image) {
    ChartVersion chart =
        catalogue.chart(image.origin().workspace(), image.chart(), image.chartVersion());
    if (chart == null) {
      throw new InvariantBrokenException("events have their chart");
    }
    EventState event =
        new EventState(
            hash, orders, image.number(), image.origin(), chart, image.name(), image.settings());
    image.restoreInto(event);
    enter(event);
  }

  private void enter(EventState event) {
    eventByNumber.put(event.number(), event);
    int at = events.size();
    while (at > 0 && events.get(at - 1).number() > event.number()) {
      at--;
    }
    events.add(at, event);
    eventObjects += event.objects().size();
    enterLists(event);
  }

  private void enterLists(EventState event) {
    if (!event.isDeleted()) {
      eventByKey.put(event.key(), event);
    }
    saleTimes.add(event);
    deletionTimes.add(event);
  }

  private void leaveLists(EventState event) {
    eventByKey.remove(event.key(), event);
    saleTimes.remove(event);
    deletionTimes.remove(event);
  }
}
