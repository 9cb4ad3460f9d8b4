package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.state.commands.CommandDispatcher.allowRejection;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SetSaleEnded;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.deletion.DeletedEventDocuments;
import io.seatkeeper.server.events.deletion.EventDeleter;
import io.seatkeeper.server.events.details.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.rescheduling.EventRescheduler;
import io.seatkeeper.server.events.seatingcharts.CapacityOverrides;
import io.seatkeeper.server.events.seatingcharts.EventChartUpdater;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.EventChangeConflict;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.PendingEventChange;
import io.seatkeeper.server.restore.records.EventChange;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.LaterEventChanges.LaterCapacity;
import io.seatkeeper.server.restore.records.LaterSales;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the changes of events that followed a restore point, and resumes their sales. A decision
 * takes effect before it is recorded, so it is safe to repeat. Not for event loops.
 */
record PendingEventChanges(
    DocumentStore<LaterEventChanges> store,
    EventDirectory events,
    CommandDispatcher dispatcher,
    LaterSales laterSales,
    EventDetailsStore eventDetails,
    EventRescheduler rescheduler,
    LaterStarts starts,
    EventChartUpdater charts,
    EventCancellationStore cancellations,
    EventDeleter deleter,
    DeletedEventDocuments deletedDocuments,
    AbandonedMails abandonedMails,
    NotificationService notifications) {

  /** The later times are complete, so none of them moves with the start. */
  private static final List<String> KEPT_TIMES = List.of("doors", "end", "sales-end");

  record Result(int decided, List<EventChangeConflict> conflicts) {}

  /** A workspace's pending changes, by event. */
  List<PendingEventChange> list(String workspace) {
    List<PendingEventChange> items = new ArrayList<>();
    for (Versioned<LaterEventChanges> document : store.list(workspace).values()) {
      LaterEventChanges changes = document.record();
      for (EventChange change : changes.changes()) {
        boolean ofDetails = change == EventChange.DATE || change == EventChange.VENUE;
        items.add(
            new PendingEventChange(
                document.name(),
                change.apiName(),
                ofDetails ? changes.restored() : null,
                ofDetails ? changes.later() : null,
                change == EventChange.CAPACITY ? changes.capacities() : null));
      }
    }
    return items;
  }

  /** A workspace's pending changes, by the key of their event. */
  Map<String, LaterEventChanges> byEvent(String workspace) {
    return store.list(workspace).values().stream()
        .collect(Collectors.toMap(Versioned::name, Versioned::record));
  }

  /**
   * Raises capacities ahead of the later sales that need the places. The changes stay pending until
   * {@link #applyOrDiscard}, which also reduces capacities and reports conflicts.
   */
  void raiseCapacities(String workspace, BiPredicate<String, EventChange> filter)
      throws InterruptedException {
    for (Versioned<LaterEventChanges> entry : store.list(workspace).values()) {
      if (entry.record().changes().contains(EventChange.CAPACITY)
          && filter.test(entry.name(), EventChange.CAPACITY)) {
        EventMetadata event = events.findOrNull(WorkspaceScope.of(workspace), entry.name());
        if (event != null) {
          var _ = changeCapacities(event, entry.record(), area -> area.later() > area.restored());
        }
      }
    }
  }

  /**
   * @param filter takes an event's key and one of its changes
   */
  Result applyOrDiscard(String workspace, boolean apply, BiPredicate<String, EventChange> filter)
      throws InterruptedException {
    Result first = decideAll(workspace, apply, filter);
    if (!apply || first.decided == 0 || first.conflicts.isEmpty()) {
      return first;
    }
    // A cancellation or deletion may have freed the time that another date needs.
    Result second = decideAll(workspace, true, filter);
    return new Result(first.decided + second.decided, second.conflicts);
  }

  private Result decideAll(String workspace, boolean apply, BiPredicate<String, EventChange> filter)
      throws InterruptedException {
    int count = 0;
    List<EventChangeConflict> conflicts = new ArrayList<>();
    for (Versioned<LaterEventChanges> document : store.list(workspace).values()) {
      String key = document.name();
      if (document.record().pending().isEmpty()) {
        // An earlier request failed after it had recorded the last decision.
        finish(workspace, key, document.record());
      }
      for (EventChange change : document.record().changes()) {
        if (filter.test(key, change)) {
          String conflict =
              decide(workspace, key, change, apply, date -> filter.test(date, EventChange.DATE));
          if (conflict.isEmpty()) {
            count++;
          } else {
            conflicts.add(new EventChangeConflict(key, change.apiName(), conflict));
          }
        }
      }
    }
    return new Result(count, conflicts);
  }

  /** Returns why the change stays pending; empty if it does not. */
  private String decide(
      String workspace,
      String key,
      EventChange change,
      boolean apply,
      Predicate<String> chosenDates)
      throws InterruptedException {
    EventMetadata event = events.findOrNull(WorkspaceScope.of(workspace), key);
    if (event == null) {
      // A node has died while it deleted the event.
      store.delete(workspace, key);
      return "";
    }
    LaterEventChanges changes = store.get(workspace, key).record();
    String conflict =
        apply ? apply(event, change, changes, chosenDates) : discard(event, change, changes);
    if (!conflict.isEmpty()) {
      return conflict;
    }
    if (change != EventChange.CAPACITY
        && !(apply && change == EventChange.DELETION)
        && !changes.without(change).leavesEventInDoubt()) {
      // Recording this decision releases the announcements that are still queued.
      retractAnnouncements(event, changes);
    }
    LaterEventChanges left =
        store.update(workspace, key, current -> current.without(change)).record();
    if (apply && change == EventChange.DELETION) {
      if (left.pending().isEmpty()) {
        store.delete(workspace, key);
      }
      deletedDocuments.releaseKey(event);
    } else if (left.pending().isEmpty()) {
      finish(workspace, key, changes);
    }
    return "";
  }

  private String discard(EventMetadata event, EventChange change, LaterEventChanges changes)
      throws InterruptedException {
    return switch (change) {
      case DATE, CANCELLATION, DELETION ->
          starts.findDiscardConflict(event.workspace(), event.key(), change);
      case CAPACITY -> restoreCapacities(event, changes);
      case VENUE -> "";
    };
  }

  private void retractAnnouncements(EventMetadata event, LaterEventChanges changes)
      throws InterruptedException {
    Show current = eventDetails.get(event.workspace(), event.key()).record();
    if (cancellations.find(event.workspace(), event.key()) == null
        && Stream.of(EventChange.values())
            .anyMatch(change -> change.separates(current, changes.later()))) {
      abandonedMails.retractChange(event, changes, current, notifications.forEvents());
    }
  }

  /** The document is removed last, so that the next request resumes the sale after a failure. */
  private void finish(String workspace, String key, LaterEventChanges changes)
      throws InterruptedException {
    EventMetadata event = events.findOrNull(WorkspaceScope.of(workspace), key);
    if (event != null) {
      resume(event, changes);
    }
    store.delete(workspace, key);
  }

  private String apply(
      EventMetadata event,
      EventChange change,
      LaterEventChanges changes,
      Predicate<String> chosenDates)
      throws InterruptedException {
    try {
      return switch (change) {
        case DATE, VENUE -> changeDetails(event, change, changes, chosenDates);
        case CAPACITY -> changeCapacities(event, changes, _ -> true);
        case CANCELLATION -> {
          var _ =
              cancellations.cancel(
                  event.workspace(), event.key(), Objects.requireNonNull(changes.cancellation()));
          yield "";
        }
        case DELETION -> delete(event);
      };
    } catch (ProblemException e) {
      if (e.problem().status() >= 500) {
        throw e;
      }
      return e.problem().detail();
    }
  }

  private String changeDetails(
      EventMetadata event,
      EventChange change,
      LaterEventChanges changes,
      Predicate<String> chosenDates)
      throws InterruptedException {
    Show current = eventDetails.get(event.workspace(), event.key()).record();
    if (change.separates(current, changes.restored())) {
      return change.separates(current, changes.later())
          ? "The event's %s has been changed since the restore.".formatted(change.apiName())
          : "";
    }
    String conflict =
        change == EventChange.DATE
            ? starts.findApplyConflict(event.workspace(), event.key(), chosenDates)
            : "";
    if (!conflict.isEmpty()) {
      return conflict;
    }
    Show laterShow = changes.later();
    // Whoever made the change has already notified buyers or declined.
    if (change == EventChange.DATE && laterShow.startsAt() == null && current.startsAt() != null) {
      // Withdrawn with the start, the other times come back with the next one.
      var _ =
          rescheduler.change(
              event,
              show ->
                  show.withTimes(
                      null, show.endsAt(), show.doorsAt(), show.timeZone(), show.saleEndsAt()),
              new Rescheduling(List.of(), false, true));
    }
    Rescheduling asAnnounced = new Rescheduling(KEPT_TIMES, false, true);
    var _ = rescheduler.change(event, show -> change.applyTo(show, laterShow), asAnnounced);
    return "";
  }

  private String changeCapacities(
      EventMetadata event, LaterEventChanges changes, Predicate<LaterCapacity> filter)
      throws InterruptedException {
    Venue venue = event.read((_, view) -> view.venue());
    Map<String, Integer> capacities = new HashMap<>();
    for (LaterCapacity area : changes.capacities()) {
      int current = CapacityOverrides.capacityOf(venue, area.label());
      if (current != area.restored() && current != area.later()) {
        return "The capacity of %s has been changed since the restore.".formatted(area.label());
      }
      if (current != area.later() && filter.test(area)) {
        capacities.put(area.label(), area.later());
      }
    }
    return setCapacities(event, capacities, "discard");
  }

  /** Takes back a raise that preceded a failed apply. Any other new capacity is the organiser's. */
  private String restoreCapacities(EventMetadata event, LaterEventChanges changes)
      throws InterruptedException {
    Venue venue = event.read((_, view) -> view.venue());
    Map<String, Integer> capacities =
        changes.capacities().stream()
            .filter(area -> area.later() > area.restored())
            .filter(area -> CapacityOverrides.capacityOf(venue, area.label()) == area.later())
            .collect(Collectors.toMap(LaterCapacity::label, LaterCapacity::restored));
    return setCapacities(event, capacities, "apply");
  }

  /**
   * @param alternative the other decision, which the message of a conflict suggests
   */
  private String setCapacities(
      EventMetadata event, Map<String, Integer> capacities, String alternative)
      throws InterruptedException {
    try {
      if (!capacities.isEmpty()) {
        var _ = charts.setCapacities(event, capacities);
      }
      return "";
    } catch (ProblemException e) {
      // Only the primary cell numbers chart versions. Its absence must not hold up other decisions.
      return e.problem().is(Rejection.PLACES_IN_USE)
          ? "%s would have fewer places than are sold, held or allocated to channels. Free some, reduce an allocation, or %s this change."
              .formatted(
                  String.join(
                      ", ", Objects.requireNonNullElse(e.problem().objects(), capacities.keySet())),
                  alternative)
          : e.problem().detail();
    }
  }

  private String delete(EventMetadata event) throws InterruptedException {
    if (laterSales
        .listPending(event.workspace())
        .anyMatch(sale ->
            sale.event() == event.number()
                || sale.places().stream().anyMatch(place -> place.event() == event.number()))) {
      return "Apply or discard the event's later sales first.";
    }
    deletedDocuments.requireDeletable(event);
    var _ = deleter.delete(event, true);
    return "";
  }

  private void resume(EventMetadata event, LaterEventChanges changes) throws InterruptedException {
    if (cancellations.find(event.workspace(), event.key()) != null) {
      trySubmit(event, new SetSaleState(event.number(), SaleState.CLOSED));
      return;
    }
    String before = changes.saleState();
    if (before == null) {
      return;
    }
    EventSale sale = event.read((_, view) -> view.sale());
    if (!sale.stopped()) {
      return;
    }
    SaleState state = SaleState.valueOf(before);
    if (state == SaleState.DRAFT && sale.withEnded(false).state() == SaleState.PAUSED) {
      // The draft has been given a schedule meanwhile, which only the stop has kept from applying.
      state = SaleState.SCHEDULED;
    }
    // A sale that its end time has closed takes no other state, but may reopen with a later date.
    if (sale.mayReopen()) {
      trySubmit(event, new SetSaleEnded(event.number(), false));
    }
    trySubmit(event, new SetSaleState(event.number(), state));
    if (sale.mayReopen()) {
      trySubmit(event, new SetSaleEnded(event.number(), true));
    }
  }

  /** If the engine rejects a state, the sale stays stopped. */
  private void trySubmit(EventMetadata event, Command command) throws InterruptedException {
    Request request = Request.unkeyed(command);
    var _ = allowRejection(() -> dispatcher.submit(event, _ -> request));
  }
}
