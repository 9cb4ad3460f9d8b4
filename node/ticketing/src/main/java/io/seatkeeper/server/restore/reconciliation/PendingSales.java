package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.state.commands.CommandDispatcher.allowRejection;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.ReconciliationRequest;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.ReconciliationResult;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.SaleConflict;
import io.seatkeeper.server.restore.records.EventChange;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterOrder;
import io.seatkeeper.server.restore.records.LaterSales;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides a workspace's pending later sales and then its changes of events, and records the
 * decisions. Only the raise of a capacity precedes the sales. Not for event loops.
 */
final class PendingSales {
  private static final int MAX_CONFLICTS = 1_000;
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final ShardRouter shards;
  private final EventDirectory events;
  private final Restores restores;
  private final CommandDispatcher dispatcher;
  private final LaterSales store;
  private final OrderService orders;
  private final NotificationService notifications;
  private final AbandonedMails abandonedMails;
  private final DiscardedTransfers transfers;
  private final PendingEventChanges eventChanges;

  /** Concurrent decisions would withhold the same free places, and make each other fail. */
  private final Lock deciding = new ReentrantLock(true);

  PendingSales(
      ShardRouter shards,
      EventDirectory events,
      Restores restores,
      CommandDispatcher dispatcher,
      OrderService orders,
      NotificationService notifications,
      AbandonedMails abandonedMails,
      DiscardedTransfers transfers,
      PendingEventChanges eventChanges) {
    this.transfers = transfers;
    this.eventChanges = eventChanges;
    this.shards = shards;
    this.events = events;
    this.restores = restores;
    this.dispatcher = dispatcher;
    this.orders = orders;
    this.notifications = notifications;
    this.abandonedMails = abandonedMails;
    this.store = restores.laterSales();
  }

  ReconciliationResult applyOrDiscard(String workspace, ReconciliationRequest request)
      throws InterruptedException {
    deciding.lockInterruptibly();
    try {
      return decide(workspace, request);
    } finally {
      deciding.unlock();
    }
  }

  private ReconciliationResult decide(String workspace, ReconciliationRequest request)
      throws InterruptedException {
    if (restores.latest() != null) {
      ShardReads.catchUp(shards.shards(), CATCH_UP);
    }
    String event = request.event();
    if (event != null
        && store.listPending(workspace).noneMatch(sale -> sale.eventKey().equals(event))) {
      // A mistyped key is rejected, so that nobody takes it for an event without later sales.
      var _ = events.findIncludingDeleted(WorkspaceScope.of(workspace), event);
    }
    boolean apply = request.decision().equals("apply");
    boolean all = request.orders() == null && request.changes() == null;
    Set<String> references =
        referenceSpellings(Objects.requireNonNullElse(request.orders(), List.of()));
    Set<EventChange> changes =
        Objects.requireNonNullElse(request.changes(), List.<String>of()).stream()
            .map(PendingSales::parseChange)
            .collect(Collectors.toSet());
    Predicate<LaterSale> filter =
        sale ->
            (event == null || event.equals(sale.eventKey()))
                && (all || references.contains(sale.reference()));
    BiPredicate<String, EventChange> wantedChange =
        (key, change) -> (event == null || event.equals(key)) && (all || changes.contains(change));
    if (apply) {
      eventChanges.raiseCapacities(workspace, wantedChange);
    }
    Map<String, LaterEventChanges> pendingChanges = eventChanges.byEvent(workspace);
    List<LaterSale> decidedSales = new ArrayList<>();
    List<SaleConflict> conflicts = new ArrayList<>();
    List<Reconciliation> reconciliations = new ArrayList<>();
    for (List<LaterSale> group :
        store.listPending(workspace).collect(Collectors.groupingBy(LaterSale::group)).values()) {
      List<LaterSale> chosenSales = group.stream().filter(filter).toList();
      if (chosenSales.isEmpty()) {
        continue;
      }
      Reconciliation reconciliation =
          new Reconciliation(shards, dispatcher, apply, group, pendingChanges);
      reconciliations.add(reconciliation);
      Map<String, String> reasons = reconciliation.applyOrDiscard(chosenSales);
      for (LaterSale sale : chosenSales) {
        String reason = reasons.get(sale.key());
        if (reason == null) {
          decidedSales.add(sale);
        } else if (conflicts.size() < MAX_CONFLICTS) {
          conflicts.add(new SaleConflict(sale.eventKey(), sale.reference(), reason));
        }
      }
    }
    recordDecisions(workspace, decidedSales, apply);
    Set<String> pendingKeys =
        store.listPending(workspace).map(LaterSale::key).collect(Collectors.toSet());
    for (Reconciliation reconciliation : reconciliations) {
      reconciliation.releaseLeftovers(pendingKeys);
    }
    PendingEventChanges.Result changeResult =
        eventChanges.applyOrDiscard(workspace, apply, wantedChange);
    return new ReconciliationResult(
        decidedSales.size() + changeResult.decided(),
        (long) pendingKeys.size() + eventChanges.list(workspace).size(),
        conflicts,
        changeResult.conflicts().isEmpty() ? null : changeResult.conflicts());
  }

  private static EventChange parseChange(String name) {
    return Stream.of(EventChange.values())
        .filter(change -> change.apiName().equals(name))
        .findFirst()
        .orElseThrow(() ->
            Problems.invalidValue(
                "/changes", "Use date, venue, capacity, cancellation or deletion."));
  }

  /** Returns the references both as typed and normalised. */
  private static Set<String> referenceSpellings(List<String> inputs) {
    Set<String> references = new HashSet<>(inputs);
    inputs.forEach(input -> references.add(OrderKeys.normaliseReference(input)));
    return references;
  }

  private void recordDecisions(String workspace, List<LaterSale> decidedSales, boolean apply)
      throws InterruptedException {
    for (Map.Entry<String, List<LaterSale>> document :
        decidedSales.stream()
            .collect(Collectors.groupingBy(sale -> LaterSales.documentOf(sale.reference())))
            .entrySet()) {
      List<LaterSale> discardedSales = apply ? List.of() : document.getValue();
      for (LaterSale sale : discardedSales) {
        LaterOrder order = sale.order();
        if (order != null) {
          EventMetadata event = events.findOrNull(WorkspaceScope.of(workspace), sale.eventKey());
          // This comes first, because it depends on the emails that the buyer has had.
          notifications.queueDiscardNotice(
              OrderCodec.decode(order.bytes()), event != null && event.mode() != Mode.TEST);
        }
        abandonedMails.discardMailHistory(workspace, sale);
        transfers.withdraw(workspace, sale.group(), sale.reference());
      }
      rewriteDocument(workspace, document.getKey(), document.getValue(), apply);
      for (LaterSale sale : discardedSales) {
        notifyBuyer(workspace, sale);
      }
    }
  }

  private void rewriteDocument(
      String workspace, String document, List<LaterSale> decidedSales, boolean apply)
      throws InterruptedException {
    Set<String> keys = decidedSales.stream().map(LaterSale::key).collect(Collectors.toSet());
    while (true) {
      LaterSales.VersionedSales current = store.read(workspace, document);
      List<LaterSale> keptSales = new ArrayList<>();
      for (LaterSale sale : current.sales()) {
        if (!sale.pending() || !keys.contains(sale.key())) {
          keptSales.add(sale);
        } else if (apply && sale.order() != null) {
          keptSales.add(sale.asApplied());
        }
      }
      if (keptSales.equals(current.sales())) {
        return;
      }
      Request request =
          Request.unkeyed(
              LaterSales.storeCommand(workspace, document, current.revision(), keptSales));
      if (!(allowRejection(() -> dispatcher.submit(shards.catalogue(), request)).outcome()
          instanceof Rejected outcome)) {
        return;
      }
      if (outcome.rejection() != Rejection.PAPER_CHANGED) {
        throw Problem.of(outcome).toException();
      }
    }
  }

  /** A buyer who was told of a discarded change learns how the order stands. */
  private void notifyBuyer(String workspace, LaterSale sale) throws InterruptedException {
    LaterOrder order = sale.order();
    try {
      if (order != null && order.replacesMillis() != 0) {
        notifications.queueDueMails(
            orders.find(WorkspaceScope.of(workspace), sale.eventKey(), sale.reference()));
      }
    } catch (ProblemException e) {
      if (e.problem().status() != 404) {
        throw e;
      }
    }
  }
}
