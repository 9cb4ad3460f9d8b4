package io.seatkeeper.server.api.admin.restore;

import static io.seatkeeper.server.api.inventory.context.CommandDispatcher.allowRejection;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SetSaleEnded;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.server.api.admin.events.DeletedEventDocuments;
import io.seatkeeper.server.api.admin.events.EventDeleter;
import io.seatkeeper.server.api.admin.restore.RestoreBodies.EventChangeConflict;
import io.seatkeeper.server.api.admin.restore.RestoreBodies.PendingEventChange;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Versioned;
import io.seatkeeper.server.api.inventory.quarantine.LaterSales;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.undecided.EventChange;
import io.seatkeeper.server.api.inventory.undecided.LaterEventChanges;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.rescheduling.EventRescheduler;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ticketing.run.RunKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    EventCancellationStore cancellations,
    EventDeleter deleter,
    DeletedEventDocuments deletedDocuments,
    NotificationService notifications) {

  /** The later times are complete, so none of them moves with the start. */
  private static final List<String> KEPT_TIMES = List.of("doors", "end", "sales-end");

  record Result(int decided, List<EventChangeConflict> conflicts) {}

  /** A workspace's pending changes, by event. */
  List<PendingEventChange> list(String workspace) {
    List<PendingEventChange> items = new ArrayList<>();
    for (Versioned<LaterEventChanges> stored : store.list(workspace).values()) {
      LaterEventChanges undecided = stored.record();
      for (EventChange change : undecided.changes()) {
        boolean ofDetails = change == EventChange.DATE || change == EventChange.VENUE;
        items.add(
            new PendingEventChange(
                stored.name(),
                change.apiName(),
                ofDetails ? undecided.restored() : null,
                ofDetails ? undecided.later() : null));
      }
    }
    return items;
  }

  /**
   * @param chosen takes an event's key and one of its changes
   */
  Result applyOrDiscard(String workspace, boolean apply, BiPredicate<String, EventChange> chosen)
      throws InterruptedException {
    int decided = 0;
    List<EventChangeConflict> conflicts = new ArrayList<>();
    List<Versioned<LaterEventChanges>> all = List.copyOf(store.list(workspace).values());
    for (Versioned<LaterEventChanges> stored : all) {
      String key = stored.name();
      for (EventChange change : stored.record().changes()) {
        if (chosen.test(key, change)) {
          String conflict =
              decide(workspace, key, change, apply, takesVacatedTime(stored, all, chosen));
          if (conflict.isEmpty()) {
            decided++;
          } else {
            conflicts.add(new EventChangeConflict(key, change.apiName(), conflict));
          }
        }
      }
    }
    return new Result(decided, conflicts);
  }

  /**
   * Whether another date of the run leaves the later start in the same decision, as when a whole
   * run was postponed or two dates were swapped.
   */
  private static boolean takesVacatedTime(
      Versioned<LaterEventChanges> date,
      List<Versioned<LaterEventChanges>> all,
      BiPredicate<String, EventChange> chosen) {
    Instant wanted = startOf(date.record().later());
    return wanted != null
        && all.stream()
            .filter(other -> wanted.equals(startOf(other.record().restored())))
            .filter(other -> !wanted.equals(startOf(other.record().later())))
            .filter(other -> other.record().changes().contains(EventChange.DATE))
            .map(Versioned::name)
            .anyMatch(
                key ->
                    RunKeys.of(key).equals(RunKeys.of(date.name()))
                        && chosen.test(key, EventChange.DATE));
  }

  private static @Nullable Instant startOf(Show show) {
    String start = show.startsAt();
    return start == null ? null : Instant.parse(start);
  }

  /** Returns why the change stays pending; empty if it does not. */
  private String decide(
      String workspace, String key, EventChange change, boolean apply, boolean allowSameTime)
      throws InterruptedException {
    EventMetadata event = events.findOrNull(WorkspaceScope.of(workspace), key);
    if (event == null) {
      // A node has died while it deleted the event.
      store.delete(workspace, key);
      return "";
    }
    LaterEventChanges undecided = store.get(workspace, key).record();
    String conflict = apply ? apply(event, change, undecided, allowSameTime) : "";
    if (!conflict.isEmpty()) {
      return conflict;
    }
    boolean deleted = apply && change == EventChange.DELETION;
    LaterEventChanges left = store.update(workspace, key, each -> each.without(change)).record();
    if (left.pending().isEmpty()) {
      store.delete(workspace, key);
    }
    if (deleted) {
      deletedDocuments.releaseKey(event);
    } else if (left.pending().isEmpty()) {
      resume(event, undecided);
    }
    return "";
  }

  private String apply(
      EventMetadata event, EventChange change, LaterEventChanges undecided, boolean allowSameTime)
      throws InterruptedException {
    try {
      return switch (change) {
        case DATE, VENUE -> changeDetails(event, change, undecided, allowSameTime);
        case CANCELLATION -> {
          var _ =
              cancellations.cancel(
                  event.workspace(), event.key(), Objects.requireNonNull(undecided.cancellation()));
          yield "";
        }
        case DELETION -> delete(event);
      };
    } catch (ProblemException rejected) {
      if (rejected.problem().status() >= 500) {
        throw rejected;
      }
      return rejected.problem().detail();
    }
  }

  private String changeDetails(
      EventMetadata event, EventChange change, LaterEventChanges undecided, boolean allowSameTime)
      throws InterruptedException {
    Show current = eventDetails.get(event.workspace(), event.key()).record();
    if (change.separates(current, undecided.restored())) {
      return change.separates(current, undecided.later())
          ? "The event's %s has been changed since the restore.".formatted(change.apiName())
          : "";
    }
    // Whoever made the change has already notified buyers or declined.
    Rescheduling asAnnounced = new Rescheduling(KEPT_TIMES, false, allowSameTime);
    var _ = rescheduler.change(event, show -> change.applyTo(show, undecided.later()), asAnnounced);
    return "";
  }

  private String delete(EventMetadata event) throws InterruptedException {
    if (laterSales
        .listPending(event.workspace())
        .anyMatch(
            sale ->
                sale.event() == event.number()
                    || sale.places().stream().anyMatch(place -> place.event() == event.number()))) {
      return "Apply or discard the event's later sales first.";
    }
    deletedDocuments.requireDeletable(event);
    var _ = deleter.delete(event, true);
    return "";
  }

  /** After a failure here, the sale stays stopped until staff resume it. */
  private void resume(EventMetadata event, LaterEventChanges decided) throws InterruptedException {
    if (cancellations.find(event.workspace(), event.key()) != null) {
      trySubmit(event, new SetSaleState(event.number(), SaleState.CLOSED));
      return;
    }
    Show current = eventDetails.get(event.workspace(), event.key()).record();
    if (Stream.of(EventChange.values())
        .anyMatch(each -> each.separates(current, decided.later()))) {
      notifications.retractAbandonedChange(event);
    }
    String before = decided.saleState();
    if (before == null) {
      return;
    }
    // A sale that its end time has closed takes no other state, but may reopen with a later date.
    boolean ended = event.read((_, seen) -> seen.sale().mayReopen());
    if (ended) {
      trySubmit(event, new SetSaleEnded(event.number(), false));
    }
    trySubmit(event, new SetSaleState(event.number(), SaleState.valueOf(before)));
    if (ended) {
      trySubmit(event, new SetSaleEnded(event.number(), true));
    }
  }

  /** If the engine rejects a state, the sale stays stopped. */
  private void trySubmit(EventMetadata event, Command command) throws InterruptedException {
    Request request = Request.unkeyed(command);
    var _ = allowRejection(() -> dispatcher.submit(event, _ -> request));
  }
}
