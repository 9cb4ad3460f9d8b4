package io.seatkeeper.server.state.watch;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.personaldata.store.PersonalDataJournal;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns one shard's changes into due events and orders. For one thread, except as a listener. */
final class ShardWatch<S> implements ChangeListener {
  private final Shard shard;
  private final Shard catalogue;
  private final @Nullable PersonalDataJournal records;
  private final TimeSource time;
  private final Triggers triggers;
  private final DeadlineQueue<EventVisit.Key> queue = new DeadlineQueue<>();
  private final Map<Integer, Following<S>> followed = new HashMap<>();
  private final Map<String, Set<Integer>> followedByGroup = new HashMap<>();

  /** From the listener: no journal has the changes of seats, sales and waiting lists. */
  private final Set<Integer> changedEvents = ConcurrentHashMap.newKeySet();

  private Shard.@Nullable Subscription subscription;
  private volatile boolean replaced;
  private @Nullable Cursor documentCursor;
  private @Nullable Cursor orderCursor;
  private @Nullable Cursor recordCursor;
  private int featureVersion;
  private int archivedEvents;
  private long nowMillis;

  private record Following<S>(String group, S state) {}

  ShardWatch(
      Shard shard,
      Shard catalogue,
      @Nullable PersonalDataJournal records,
      TimeSource time,
      Triggers triggers) {
    this.shard = shard;
    this.catalogue = catalogue;
    this.records = records;
    this.time = time;
    this.triggers = triggers;
  }

  Shard shard() {
    return shard;
  }

  @Override
  public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    int last = -1;
    for (Change change : changes) {
      if (change.event() != last) {
        last = change.event();
        changedEvents.add(last);
      }
    }
  }

  @Override
  public void onReplaced(long index) {
    replaced = true;
  }

  /** Costs nothing until the next {@link #takeDue}, which starts afresh. */
  void stop() {
    if (subscription != null) {
      subscription.close();
      subscription = null;
      documentCursor = null;
      changedEvents.clear();
      queue.clear();
      followed.clear();
      followedByGroup.clear();
    }
  }

  void follow(EventVisit.Summary event, S state) {
    followed.put(event.number(), new Following<>(event.group(), state));
    followedByGroup.computeIfAbsent(event.group(), _ -> new HashSet<>()).add(event.number());
  }

  /** Returns the event's state; null if it was not followed. */
  @Nullable S unfollow(int event) {
    Following<S> before = followed.remove(event);
    if (before == null) {
      return null;
    }
    followedByGroup.computeIfPresent(
        before.group, (_, events) -> events.remove(event) && events.isEmpty() ? null : events);
    return before.state;
  }

  void markDirty(int event) {
    queue.add(new EventVisit.Key(event, null), EventVisit.NEXT_ROUND);
  }

  EventVisit newVisit(EventVisit.Summary event, Set<String> orders) {
    return new EventVisit(shard, event, orders, queue);
  }

  /** Removes the due events from the queue, each with the references of its due orders. */
  Map<Integer, Set<String>> takeDue() {
    try {
      collectChanges();
    } catch (RuntimeException e) {
      // A cursor may have passed changes that were not queued.
      stop();
      throw e;
    }
    Map<Integer, Set<String>> dueOrders = new LinkedHashMap<>();
    for (EventVisit.Key key : queue.removeDue(nowMillis)) {
      Set<String> orders = dueOrders.computeIfAbsent(key.event(), _ -> new LinkedHashSet<>());
      if (key.order() != null) {
        orders.add(key.order());
      }
    }
    return dueOrders;
  }

  private void collectChanges() {
    Changes<DocumentKey> documents =
        catalogue.read(view -> view.indexes().changedDocuments(documentCursor));
    List<DocumentKey> changedKeys = documents.keys();
    if (!shard.read(this::advance) || changedKeys == null) {
      restart();
    } else {
      changedKeys.forEach(this::onDocumentChanged);
    }
    documentCursor = documents.next();
    for (Iterator<Integer> events = changedEvents.iterator(); events.hasNext(); ) {
      int event = events.next();
      events.remove();
      shard.read(view -> eventsAffectedBy(view, event)).forEach(this::markDirty);
    }
    // Without a cursor, a journal copies nothing.
    if (triggers.orders()) {
      Changes<OrderKey> orders =
          shard.read(view -> view.indexes().changedOrders(followed.isEmpty() ? null : orderCursor));
      orderCursor = orders.next();
      onOrdersChanged(keysOrRevisit(orders));
    }
    if (records != null) {
      Changes<PersonalDataRecord.Name> names =
          records.changesAfter(followed.isEmpty() ? null : recordCursor);
      recordCursor = names.next();
      onRecordsChanged(keysOrRevisit(names));
    }
  }

  /**
   * Notes what changes without being published. Returns whether states and deadlines still hold.
   */
  private boolean advance(ShardView view) {
    // Tasks go by this node's clock or by the log's, and either may be ahead.
    long now = Math.max(time.millis(), view.wallMillis());
    boolean valid = !replaced && now >= nowMillis && view.featureVersion() == featureVersion;
    nowMillis = now;
    featureVersion = view.featureVersion();
    if (archivedEvents != view.archiveTotals().events()) {
      archivedEvents = view.archiveTotals().events();
      Set<Integer> archivedNumbers = new HashSet<>(followed.keySet());
      for (int event : residentEvents(view)) {
        // It may have come back from the archive.
        if (!archivedNumbers.remove(event)) {
          markDirty(event);
        }
      }
      archivedNumbers.forEach(this::unfollow);
    }
    return valid;
  }

  private void restart() {
    stop();
    replaced = false;
    subscription = shard.subscribe(this);
    shard.read(ShardWatch::residentEvents).forEach(this::markDirty);
    // An archived event may have a document in memory, such as its cancellation.
    for (DocumentKind<?> kind : triggers.documents()) {
      if (kind.owner() instanceof DocumentOwner.EventKey) {
        DocumentMirror.listResident(catalogue, kind.prefix())
            .forEach(document -> markOwnerDirty(DocumentKey.of(document)));
      }
    }
  }

  private static List<Integer> residentEvents(ShardView view) {
    return view.residentEvents().stream().map(EventView::event).toList();
  }

  /** An order of several dates is published in its first event, even if that is deleted. */
  private static List<Integer> eventsAffectedBy(ShardView view, int number) {
    EventView event = view.event(number);
    return event == null || !event.deleted()
        ? List.of(number)
        : Stream.concat(Stream.of(event), view.residentEvents().stream())
            .filter(other -> other.group().equals(event.group()))
            .map(EventView::event)
            .toList();
  }

  /** If the journal has lost changes, the followed events are visited without their states. */
  private <K> List<K> keysOrRevisit(Changes<K> changes) {
    List<K> keys = changes.keys();
    if (keys != null) {
      return keys;
    }
    followed.keySet().forEach(this::markDirty);
    followed.clear();
    followedByGroup.clear();
    return List.of();
  }

  private void onDocumentChanged(DocumentKey key) {
    for (DocumentKind<?> kind : triggers.documents()) {
      if (!kind.matches(key.name())) {
        continue;
      }
      if (kind.owner() instanceof DocumentOwner.Group owner) {
        StoredDocument document =
            catalogue.read(view -> view.indexes().residentDocument(key.workspace(), key.name()));
        markGroupDirty(document == null ? null : owner.groupOf().apply(document));
      } else {
        markOwnerDirty(key);
      }
    }
  }

  private void markOwnerDirty(DocumentKey document) {
    String key = ArchiveCommand.ArchiveDocuments.subjectOf(document.name());
    int event = shard.read(view -> WorkspaceScope.of(document.workspace()).eventNumber(view, key));
    if (event != 0) {
      markDirty(event);
    }
  }

  private void markGroupDirty(@Nullable String group) {
    followedByGroup.getOrDefault(group, Set.of()).forEach(this::markDirty);
  }

  private void onRecordsChanged(List<PersonalDataRecord.Name> names) {
    List<OrderKey> orders = new ArrayList<>();
    Set<String> groups = new HashSet<>();
    for (PersonalDataRecord.Name name : names) {
      for (PersonalDataKind<?> kind : triggers.records()) {
        if (kind.name().equals(name.kind())) {
          OrderKey order = PersonalDataJournal.orderOf(name);
          if (order != null) {
            orders.add(order);
          } else {
            Optional.ofNullable(kind.group().of(name.key(), Bytes.EMPTY)).ifPresent(groups::add);
          }
        }
      }
    }
    groups.forEach(this::markGroupDirty);
    onOrdersChanged(orders);
  }

  private void onOrdersChanged(List<OrderKey> keys) {
    Set<OrderKey> seenKeys = new HashSet<>();
    for (OrderKey key : keys) {
      OrderView order =
          followedByGroup.containsKey(key.group()) && seenKeys.add(key)
              ? shard.read(view -> view.indexes().order(key))
              : null;
      for (int event : order == null ? List.<Integer>of() : order.events()) {
        queue.add(new EventVisit.Key(event, key.reference()), EventVisit.NEXT_ROUND);
      }
    }
  }
}
