package io.seatkeeper.server.api.payments;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.context.CommandDispatcher;
import io.seatkeeper.server.api.context.DocumentStore;
import io.seatkeeper.server.api.context.DocumentStore.Kept;
import io.seatkeeper.server.api.context.EventAttachedData;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.orders.PaymentMethodName;
import io.seatkeeper.server.api.orders.UnpaidOrderSearch;
import io.seatkeeper.server.api.payments.TillRequests.Collected;
import io.seatkeeper.server.api.payments.TillRequests.KeptTill;
import io.seatkeeper.server.api.payments.TillRequests.NewTill;
import io.seatkeeper.server.api.payments.TillRequests.Till;
import io.seatkeeper.server.api.payments.TillRequests.TillSums;
import io.seatkeeper.server.api.salesrules.PriceBodies;
import io.seatkeeper.server.payment.OfflinePayment;
import io.seatkeeper.server.payment.OfflinePayment.Way;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Stores the tills of workspaces, from opening to cashing up. */
public final class TillStore implements EventAttachedData {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final TimeSource time;
  private final ShardRouter shards;
  private final DocumentStore<KeptTill> tills;
  private final DocumentStore<Collected> collected;
  private final TillTotals totals;

  public TillStore(ShardRouter shards, CommandDispatcher dispatcher, TimeSource time) {
    this.time = time;
    this.shards = shards;
    Shard catalogue = shards.catalogue();
    this.tills = new DocumentStore<>(catalogue, dispatcher, "till/", KeptTill.class, KeptTill.NONE);
    this.collected =
        new DocumentStore<>(catalogue, dispatcher, "collected/", Collected.class, Collected.NONE);
    this.totals = new TillTotals(shards, collected);
  }

  /** All tills, the latest first. */
  public List<Till> all(String workspace) {
    Map<String, TillSums> sums = totals.of(workspace);
    return tills.all(workspace).entrySet().stream()
        .map(till -> document(till.getKey(), till.getValue().record(), sums))
        .sorted(Comparator.comparing(Till::openedAt).reversed())
        .toList();
  }

  /**
   * How an order's own payment came, in a word of the API: also where it was paid later, at a till.
   */
  public String paidBy(OrderView order) {
    Kept<Collected> claim =
        OfflinePayment.later(order) == null
            ? null
            : collected.of(order.workspace(), TillTotals.name(order));
    return claim == null || claim.revision() == 0
        ? PaymentMethodName.of(order)
        : claim.record().way();
  }

  private static Till document(String id, KeptTill till, Map<String, TillSums> living) {
    TillSums sums = till.sums() == null ? living.getOrDefault(id, TillSums.NONE) : till.sums();
    long expected = till.change() + sums.cash() - sums.cashReturned();
    boolean closed = till.closedAt() != null;
    return new Till(
        id,
        till.name(),
        till.currency(),
        PriceBodies.digits(till.currency()),
        till.openedAt(),
        till.closedAt(),
        till.change(),
        sums,
        expected,
        closed ? till.counted() : null,
        closed ? till.counted() - expected : null);
  }

  /** Opens a till; who asks again under the same id gets the same. */
  Till open(String workspace, String id, NewTill wanted) throws InterruptedException {
    KeptTill till =
        new KeptTill(wanted.name(), wanted.currency(), wanted.change(), now(), null, 0, null);
    try {
      tills.store(workspace, id, 0, till);
    } catch (ProblemException refused) {
      if (!refused.problem().is(Rejection.PAPER_CHANGED)) {
        throw refused;
      }
      till = tills.of(workspace, id).record();
    }
    return document(id, till, Map.of());
  }

  private String now() {
    return time.instant().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /**
   * A till that can take money of a currency.
   *
   * @throws ProblemException when there is none
   */
  void requireOpen(String workspace, String id, String currency) {
    Kept<KeptTill> kept = tills.of(workspace, id);
    if (kept.revision() == 0) {
      throw unknown(id);
    }
    if (kept.record().closedAt() != null) {
      throw Problem.of(
              ProblemCode.TILL_CLOSED,
              "The till " + kept.record().name() + " was closed. Open another one.")
          .thrown();
    }
    if (!currency.isEmpty() && !currency.equals(kept.record().currency())) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "The till takes "
                  + kept.record().currency()
                  + ", but the order is in "
                  + currency
                  + ". Open a till in that currency.")
          .thrown();
    }
  }

  private static RuntimeException unknown(String id) {
    return Problem.of(ProblemCode.TILL_UNKNOWN, "There is no till " + id + ".").thrown();
  }

  /**
   * Notes at which till an order from elsewhere is paid, before it is: so two tills cannot both
   * count its money.
   *
   * @param order the order's place among the workspace's
   */
  void collect(String workspace, String order, String till, Way way) throws InterruptedException {
    Collected wanted = new Collected(till, way.word());
    try {
      collected.store(workspace, order, 0, wanted);
    } catch (ProblemException refused) {
      if (!refused.problem().is(Rejection.PAPER_CHANGED)) {
        throw refused;
      }
      Kept<Collected> first = collected.of(workspace, order);
      if (!first.record().till().equals(till)) {
        throw Problem.of(
                ProblemCode.PAYMENT_ELSEWHERE,
                "This order is being paid at the till "
                    + tills.of(workspace, first.record().till()).record().name()
                    + ". Do not take payment for it here.")
            .thrown();
      }
      collected.store(workspace, order, first.revision(), wanted);
    }
  }

  /**
   * Closes a till with what was counted in it; one that is closed stays as it is.
   *
   * @throws ProblemException when there is none
   */
  Till close(String workspace, String id, long counted) throws InterruptedException {
    Kept<KeptTill> kept = tills.of(workspace, id);
    if (kept.revision() == 0) {
      throw unknown(id);
    }
    KeptTill till = kept.record();
    if (till.closedAt() == null) {
      KeptTill closed =
          new KeptTill(
              till.name(), till.currency(), till.change(), till.openedAt(), now(), counted, null);
      tills.store(workspace, id, kept.revision(), closed);
      settle(workspace, id);
    }
    return document(id, tills.of(workspace, id).record(), Map.of());
  }

  /**
   * Writes down the sums of a closed till. Whoever took money while it was closed does so again, so
   * that nothing is left out.
   */
  void settle(String workspace, String id) throws InterruptedException {
    KeptTill till = tills.of(workspace, id).record();
    if (till.closedAt() == null) {
      return;
    }
    CommandDispatcher.catchUp(shards.ofEvents(), CATCH_UP);
    TillSums sums = totals.of(workspace).getOrDefault(id, TillSums.NONE);
    tills.store(
        workspace,
        id,
        PaperCommand.ANY_REVISION,
        new KeptTill(
            till.name(),
            till.currency(),
            till.change(),
            till.openedAt(),
            till.closedAt(),
            till.counted(),
            sums));
  }

  /**
   * Refuses to delete an event with whose orders an open till is counted.
   *
   * @throws ProblemException when there is one
   */
  @Override
  public void requireDone(EventMetadata metadata) {
    Map<String, Kept<KeptTill>> all = tills.all(metadata.workspace());
    if (all.values().stream().allMatch(till -> till.record().closedAt() != null)) {
      return;
    }
    for (String till : totals.of(metadata).keySet()) {
      Kept<KeptTill> kept = all.get(till);
      if (kept != null && kept.record().closedAt() == null) {
        throw Problem.of(
                ProblemCode.TILL_OPEN,
                "The till "
                    + kept.record().name()
                    + " holds money from this event. Count and close it first.")
            .thrown();
      }
    }
  }

  /** By orders: they can still be paid back. */
  @Override
  public String folder() {
    return "";
  }

  /** Forgets where the orders of an event were paid that is forgotten, and counted before. */
  @Override
  public void forget(EventMetadata metadata) throws InterruptedException {
    String place = metadata.group() + ".";
    Set<String> left = new HashSet<>();
    for (int other : UnpaidOrderSearch.events(metadata.shard(), metadata.workspace())) {
      metadata.shard().read(view -> view.orders(other)).stream()
          .filter(order -> order.group().equals(metadata.group()))
          .forEach(order -> left.add(TillTotals.name(order)));
    }
    for (String order : collected.all(metadata.workspace()).keySet()) {
      if (order.startsWith(place) && !left.contains(order)) {
        collected.forget(metadata.workspace(), order);
      }
    }
  }
}
