package io.seatkeeper.core.state;

import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.version.VersionedFeature;
import org.jspecify.annotations.Nullable;

/** The whole state of one shard. Only the engine may change it. */
public final class ShardState {
  /** The default first event number. */
  static final int FIRST_EVENT = 1;

  /** The default last event number. */
  static final int LAST_EVENT = Integer.MAX_VALUE - 1;

  private final StateHash hash = new StateHash();
  private final CatalogueState catalogue = new CatalogueState(hash);
  private final DocumentTable documents = new DocumentTable(hash);
  private final TokenTable tokens = new TokenTable(hash);
  private final OutcomeCache requests = new OutcomeCache(hash);
  private final ShardPlacementTable placements = new ShardPlacementTable(hash);
  private final PlacementGroupMoveTable groups = new PlacementGroupMoveTable(hash);
  private final OrderTable orders = new OrderTable(hash, groups);
  private final EventTable events = new EventTable(hash, catalogue, orders);
  private final ArchiveTable archives = new ArchiveTable(hash);
  private final PlacementGroupStateTransfer moves = new PlacementGroupStateTransfer(this);
  private final ShardView view = new ShardReader(this, null);
  private long index;
  private long position;
  private long logMillis;
  private long wallMillis;
  private int featureVersion = 1;
  private int requestCapacity = OutcomeCache.DEFAULT_CAPACITY;
  private long requestWindowMillis = OutcomeCache.DEFAULT_WINDOW_MILLIS;
  private int firstEvent = FIRST_EVENT;
  private int lastEvent = LAST_EVENT;
  private int nextEvent = FIRST_EVENT;
  private int receiptSeries;
  private long clockTermNow;

  public ShardState() {
    clockTermNow = clockHashTerm();
    hash.add(clockTermNow + settingsHashTerm());
  }

  public CatalogueState catalogue() {
    return catalogue;
  }

  public DocumentTable documents() {
    return documents;
  }

  public TokenTable tokens() {
    return tokens;
  }

  public OutcomeCache outcomeCache() {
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

  public EventTable events() {
    return events;
  }

  public ArchiveTable archives() {
    return archives;
  }

  public PlacementGroupStateTransfer moves() {
    return moves;
  }

  /** The event with a number, deleted or not, or null. */
  public @Nullable EventState event(int number) {
    return events.find(number);
  }

  /** Whether the shard has an event, in memory or archived. */
  public boolean hasEvent(int number) {
    return events.contains(number) || archives.findByEvent(number) != null;
  }

  /** Whether an unused event number is left. */
  public boolean hasFreeEventNumber() {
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

  public int featureVersion() {
    return featureVersion;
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
    long before = settingsHashTerm();
    receiptSeries = series;
    hash.replace(before, settingsHashTerm());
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
    wallMillis = isWallMonotonic() ? Math.max(wallMillis, newWallMillis) : newWallMillis;
    long term = clockHashTerm();
    hash.replace(clockTermNow, term);
    clockTermNow = term;
  }

  /** Advances the wall time to another shard's, if that is later. */
  void observeWallMillis(long elsewhereWallMillis) {
    wallMillis = Math.max(wallMillis, elsewhereWallMillis);
    long term = clockHashTerm();
    hash.replace(clockTermNow, term);
    clockTermNow = term;
  }

  /** The latest wall time seen; 0 if the feature version does not track it. */
  long latestWallMillis() {
    return isWallMonotonic() ? wallMillis : 0;
  }

  /** Wall time must not fall once sales are scheduled, or an open sale could close again. */
  private boolean isWallMonotonic() {
    return VersionedFeature.SELLING.isEnabledAt(featureVersion);
  }

  public void switchFeatureVersion(int version) {
    long before = settingsHashTerm();
    featureVersion = version;
    hash.replace(before, settingsHashTerm());
  }

  public void setCacheLimits(int capacity, long windowMillis) {
    long before = settingsHashTerm();
    requestCapacity = capacity;
    requestWindowMillis = windowMillis;
    hash.replace(before, settingsHashTerm());
  }

  /** Sets the numbers of the shard's events. Once it has one, only the last may change. */
  public void setEventRange(int first, int last) {
    long before = settingsHashTerm();
    nextEvent = hasCreatedEvents() ? nextEvent : first;
    firstEvent = first;
    lastEvent = last;
    hash.replace(before, settingsHashTerm());
  }

  /** Creates an event under the next number. */
  public EventState createEvent(
      EventOrigin origin, ChartVersion chart, String name, EventSettings settings) {
    long before = settingsHashTerm();
    int number = nextFreeEvent();
    nextEvent = number + 1;
    hash.replace(before, settingsHashTerm());
    return events.create(number, origin, chart, name, settings);
  }

  /** Purges an event, including its holds and orders. */
  public void purgeEvent(EventState event) {
    events.remove(event);
    tokens.purgeEvent(event.number());
    orders.purgeEvent(event.number(), event.group(), events::contains);
  }

  /** The state hash from scratch, for checks; equal to {@link #stateHash()}. */
  public long computeStateHash() {
    return FullStateHash.compute(this);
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
    hash.set(FullStateHash.compute(this));
  }

  /** The number that the next event gets, unless it is taken. */
  public int nextEvent() {
    return nextEvent;
  }

  /** Restores a snapshot's clocks and settings into an empty state. */
  void restoreHead(ShardStateSnapshot image) {
    hash.remove(clockHashTerm() + settingsHashTerm());
    index = image.index();
    position = image.position();
    logMillis = image.logMillis();
    wallMillis = image.wallMillis();
    featureVersion = image.featureVersion();
    requestCapacity = image.requestCapacity();
    requestWindowMillis = image.requestWindowMillis();
    firstEvent = image.firstEvent();
    lastEvent = image.lastEvent();
    nextEvent = image.nextEvent();
    receiptSeries = image.receiptSeries();
    clockTermNow = clockHashTerm();
    hash.add(clockTermNow + settingsHashTerm());
  }

  long clockHashTerm() {
    return StateHashTerms.clocks(index, position, logMillis, wallMillis);
  }

  long settingsHashTerm() {
    return StateHashTerms.shardSettings(
            featureVersion, requestCapacity, requestWindowMillis, nextEvent)
        + StateHashTerms.eventRange(firstEvent, lastEvent)
        + StateHashTerms.receiptSeries(receiptSeries);
  }

  /** The next number that belongs to no local or moved event. */
  private int nextFreeEvent() {
    int number = nextEvent;
    while (number <= lastEvent && (hasEvent(number) || groups.groupOfMovedEvent(number) != null)) {
      number++;
    }
    return number;
  }
}
