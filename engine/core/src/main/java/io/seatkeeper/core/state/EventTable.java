package io.seatkeeper.core.state;

import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.log.ChangeJournal;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Object2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A shard's events in memory, indexed by number, key and next timer. Any change that affects these
 * indexes must be made through this table.
 */
public final class EventTable {
  private final StateHash hash;
  private final CatalogueState catalogue;
  private final OrderTable orders;
  private final SaleAndDrawTimers saleTimes = new SaleAndDrawTimers();
  private final PurgeSchedule deletionTimes = new PurgeSchedule();
  private final Int2ObjectHashMap<EventState> eventByNumber = new Int2ObjectHashMap<>();
  private final Object2ObjectHashMap<String, EventState> eventByKey = new Object2ObjectHashMap<>();
  private final List<EventState> events = new ArrayList<>();
  private final ChangeJournal<Integer> eventJournal = new ChangeJournal<>();
  private long eventObjects;

  EventTable(StateHash hash, CatalogueState catalogue, OrderTable orders) {
    this.hash = hash;
    this.catalogue = catalogue;
    this.orders = orders;
  }

  EventState create(
      int number, EventOrigin origin, ChartVersion chart, String name, EventSettings settings) {
    EventState event = new EventState(hash, orders, number, origin, chart, name, settings);
    insert(event);
    eventJournal.add(number);
    return event;
  }

  @Nullable EventState find(int number) {
    return eventByNumber.get(number);
  }

  boolean contains(int number) {
    return eventByNumber.containsKey(number);
  }

  /** All events by number, deleted ones included. */
  public List<EventState> all() {
    return events;
  }

  /** The event with a key that is not deleted, or null. */
  public @Nullable EventState findByKey(String key) {
    return eventByKey.get(key);
  }

  /** The number of events, including deleted ones. */
  public int size() {
    return events.size();
  }

  public long objectCount() {
    return eventObjects;
  }

  ChangeJournal<Integer> journal() {
    return eventJournal;
  }

  public void updateDetails(EventState event, String name, EventSettings settings) {
    event.updateDetails(name, settings);
    eventJournal.add(event.number());
  }

  /** Switches an event to a chart version that preserves its indexes. */
  public void setChart(EventState event, ChartVersion next) {
    eventObjects -= event.objects().size();
    event.setChart(next);
    eventObjects += event.objects().size();
  }

  public void setSale(EventState event, EventSale sale) {
    saleTimes.changeAndReschedule(event, () -> event.setSale(sale));
  }

  public void setRoom(EventState event, WaitingRoomSettings plan) {
    saleTimes.changeAndReschedule(event, () -> event.getOrCreateRoom().setSettings(plan));
  }

  /** Replaces a draw of an event's waiting room, or adds one after the last. */
  public void setDraw(EventState event, int number, QueueDraw draw) {
    saleTimes.changeAndReschedule(event, () -> event.getOrCreateRoom().setDraw(number, draw));
  }

  /** A frozen event's timers are suspended. */
  void setFrozen(EventState event, boolean frozen) {
    deletionTimes.remove(event);
    saleTimes.changeAndReschedule(event, () -> event.setFrozen(frozen));
    deletionTimes.add(event);
  }

  /** Deletes an event, which loses only its key, or restores it, for which the key must be free. */
  public void setDeletion(EventState event, Deletion deletion) {
    removeFromIndexes(event);
    event.setDeletion(deletion);
    addToIndexes(event);
    eventJournal.add(event.number());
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

  /** The time of the next purge; {@link Long#MAX_VALUE} for none. */
  public long nextPurgeLogMillis() {
    return deletionTimes.nextLogMillis();
  }

  /** The event to purge next; there must be one. */
  public EventState nextToPurge() {
    return Objects.requireNonNull(eventByNumber.get(deletionTimes.nextEvent()));
  }

  /** Removes an event of which no token holds anything. */
  void remove(EventState event) {
    unload(event);
    eventJournal.add(event.number());
  }

  /** Removes an event without a journal entry: readers will find it in its archive. */
  void unload(EventState event) {
    eventByNumber.remove(event.number());
    removeFromIndexes(event);
    events.remove(event);
    eventObjects -= event.objects().size();
    hash.remove(event.sumHashTerms());
  }

  /** Restores an event from its snapshot; its chart must exist. */
  void restore(EventStateSnapshot image) {
    load(image);
    eventJournal.add(image.number());
  }

  /** Restores an event without a journal entry: readers already see it. */
  void load(EventStateSnapshot image) {
    ChartVersion chart =
        catalogue.chart(image.origin().workspace(), image.chart(), image.chartVersion());
    if (chart == null) {
      throw new InvariantBrokenException("events have their chart");
    }
    EventState event =
        new EventState(
            hash, orders, image.number(), image.origin(), chart, image.name(), image.settings());
    image.restoreInto(event);
    insert(event);
  }

  private void insert(EventState event) {
    eventByNumber.put(event.number(), event);
    int at = events.size();
    while (at > 0 && events.get(at - 1).number() > event.number()) {
      at--;
    }
    events.add(at, event);
    eventObjects += event.objects().size();
    addToIndexes(event);
  }

  private void addToIndexes(EventState event) {
    if (!event.isDeleted()) {
      eventByKey.put(event.key(), event);
    }
    saleTimes.add(event);
    deletionTimes.add(event);
  }

  private void removeFromIndexes(EventState event) {
    eventByKey.remove(event.key(), event);
    saleTimes.remove(event);
    deletionTimes.remove(event);
  }
}
