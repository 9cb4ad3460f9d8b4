package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Versioned;
import io.seatkeeper.server.api.inventory.documents.DocumentStores;
import io.seatkeeper.server.api.inventory.index.OrderIndex;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import io.seatkeeper.server.api.shop.orders.PaymentMethodName;
import io.seatkeeper.server.api.shop.payments.TillRequests.Collected;
import io.seatkeeper.server.api.shop.payments.TillRequests.KeptTill;
import io.seatkeeper.server.api.shop.payments.TillRequests.NewTill;
import io.seatkeeper.server.api.shop.payments.TillRequests.Till;
import io.seatkeeper.server.api.shop.payments.TillRequests.TillPage;
import io.seatkeeper.server.api.shop.payments.TillRequests.TillSums;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.payment.OfflinePayment.Way;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stores the tills of workspaces, from opening to cashing up. */
public final class TillStore {

  public static final DocumentKind<KeptTill> TILLS =
      new DocumentKind<>(
          "till/",
          KeptTill.class,
          KeptTill.NONE,
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.SKIP_TILLS,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  public static final DocumentKind<Collected> COLLECTED =
      new DocumentKind<>(
          "collected/",
          Collected.class,
          Collected.NONE,
          DocumentOwner.Group.IN_NAME,
          Location.CELL,
          OnGoLive.SKIP_TILLS,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

  private final TimeSource time;
  private final ShardRouter shards;
  private final DocumentStore<KeptTill> tills;
  private final DocumentStore<Collected> collected;
  private final TillTotals totals;
  private final TillIndex index;

  TillStore(ShardRouter shards, OrderIndex orderIndex, DocumentStores stores, TimeSource time) {
    this.shards = shards;
    this.time = time;
    this.tills = stores.of(TILLS);
    this.collected = stores.of(COLLECTED);
    this.totals = new TillTotals(orderIndex, collected);
    this.index = new TillIndex(orderIndex, tills);
  }

  /** All tills, the latest first. */
  List<Till> listAll(String workspace) {
    return tills.list(workspace).values().stream()
        .map(this::toBody)
        .sorted(Comparator.comparing(Till::openedAt).reversed())
        .toList();
  }

  /** See {@link TillIndex#listPage}. */
  TillPage listPage(String workspace, boolean open, @Nullable String after, int limit) {
    List<String> ids = index.listPage(workspace, open, after, limit + 1);
    List<Till> items = loadTills(workspace, ids.stream().limit(limit).toList());
    String next =
        ids.size() > limit
            ? TillIndex.sortKey(items.getLast().openedAt(), items.getLast().till())
            : null;
    return new TillPage(items, next);
  }

  /** The tills that were open at some time between two others, the earliest first. */
  public List<Till> openBetween(String workspace, Instant from, Instant until) {
    return loadTills(workspace, index.openBetween(workspace, from, until));
  }

  private List<Till> loadTills(String workspace, List<String> ids) {
    return ids.stream().map(id -> toBody(tills.get(workspace, id))).toList();
  }

  /**
   * Returns the API name of an order's payment method, or of the till's if it was paid there later.
   */
  public String paymentMethodOf(OrderView order) {
    Collected collection = totals.claimOf(order);
    return collection == null ? PaymentMethodName.of(order) : collection.way();
  }

  private Till toBody(Versioned<KeptTill> kept) {
    TillSums settled = kept.record().sums();
    return toBody(
        kept.name(),
        kept.record(),
        settled == null ? totals.sumForTill(kept.workspace(), kept.name()) : settled);
  }

  private static Till toBody(String id, KeptTill till, TillSums sums) {
    long expected = till.change() + sums.cash() - sums.cashReturned();
    boolean closed = till.closedAt() != null;
    return new Till(
        id,
        till.name(),
        till.currency(),
        PriceBodies.currencyDecimals(till.currency()),
        till.openedAt(),
        till.closedAt(),
        till.change(),
        sums,
        expected,
        closed ? till.counted() : null,
        closed ? till.counted() - expected : null);
  }

  /** Opens a till; a repeated id returns the existing one. */
  Till open(String workspace, String id, NewTill wanted) throws InterruptedException {
    KeptTill till =
        new KeptTill(wanted.name(), wanted.currency(), wanted.change(), now(), null, 0, null);
    try {
      tills.store(workspace, id, 0, till);
    } catch (ProblemException rejected) {
      if (!rejected.problem().is(Rejection.PAPER_CHANGED)) {
        throw rejected;
      }
      till = tills.get(workspace, id).record();
    }
    return toBody(id, till, Objects.requireNonNullElse(till.sums(), TillSums.NONE));
  }

  private String now() {
    return time.instant().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /**
   * Checks that a till is open and uses a currency.
   *
   * @throws ProblemException otherwise
   */
  void requireOpen(String workspace, String id, String currency) {
    Versioned<KeptTill> kept = tills.get(workspace, id);
    if (kept.revision() == 0) {
      throw unknownTill(id);
    }
    if (kept.record().closedAt() != null) {
      throw Problem.of(
              ProblemCode.TILL_CLOSED,
              "The till " + kept.record().name() + " was closed. Open another one.")
          .toException();
    }
    if (!currency.isEmpty() && !currency.equals(kept.record().currency())) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "The till takes "
                  + kept.record().currency()
                  + ", but the order is in "
                  + currency
                  + ". Open a till in that currency.")
          .toException();
    }
  }

  private static RuntimeException unknownTill(String id) {
    return Problem.of(ProblemCode.TILL_UNKNOWN, "There is no till " + id + ".").toException();
  }

  /**
   * Claims an order for a till before it is paid, so that two tills cannot both count its payment.
   *
   * @param order from {@link TillTotals#claimName}
   */
  void claimOrder(String workspace, String order, String till, Way way)
      throws InterruptedException {
    Collected wanted = new Collected(till, way.apiName());
    try {
      collected.store(workspace, order, 0, wanted);
    } catch (ProblemException rejected) {
      if (!rejected.problem().is(Rejection.PAPER_CHANGED)) {
        throw rejected;
      }
      Versioned<Collected> first = collected.get(workspace, order);
      if (!first.record().till().equals(till)) {
        throw Problem.of(
                ProblemCode.PAYMENT_ELSEWHERE,
                "This order is being paid at the till "
                    + tills.get(workspace, first.record().till()).record().name()
                    + ". Do not take payment for it here.")
            .toException();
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
    Versioned<KeptTill> kept = tills.get(workspace, id);
    if (kept.revision() == 0) {
      throw unknownTill(id);
    }
    KeptTill till = kept.record();
    if (till.closedAt() == null) {
      KeptTill closed =
          new KeptTill(
              till.name(), till.currency(), till.change(), till.openedAt(), now(), counted, null);
      tills.store(workspace, id, kept.revision(), closed);
    }
    if (till.sums() == null) {
      storeTotalsIfClosed(workspace, id);
    }
    return toBody(tills.get(workspace, id));
  }

  /**
   * Stores the sums of a closed till. A transaction that raced with the closing calls this again,
   * so that nothing is missed.
   */
  void storeTotalsIfClosed(String workspace, String id) throws InterruptedException {
    KeptTill till = tills.get(workspace, id).record();
    if (till.closedAt() == null) {
      return;
    }
    CommandDispatcher.catchUp(shards.eventShards(), CATCH_UP_TIMEOUT);
    TillSums sums = totals.sumForTill(workspace, id);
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
   * Rejects the deletion of an event whose orders count towards an open till.
   *
   * @throws ProblemException when there is one
   */
  public void requireClosed(EventMetadata metadata) {
    for (String till : totals.sumByTill(metadata).keySet()) {
      Versioned<KeptTill> kept = tills.get(metadata.workspace(), till);
      if (kept.revision() != 0 && kept.record().closedAt() == null) {
        throw Problem.of(
                ProblemCode.TILL_OPEN,
                "The till "
                    + kept.record().name()
                    + " holds money from this event. Count and close it first.")
            .toException();
      }
    }
  }

  /** Removes the tills' claims on the orders of a purged event, which were already counted. */
  public void removeCollectedOrders(EventMetadata metadata) throws InterruptedException {
    for (String order : collected.listNames(metadata.workspace(), metadata.group() + ".")) {
      if (metadata.shard().read(view -> !hasOrder(view, metadata.workspace(), order))) {
        collected.delete(metadata.workspace(), order);
      }
    }
  }

  private static boolean hasOrder(ShardView view, String workspace, String name) {
    OrderView order = view.indexes().order(TillTotals.parseClaimName(name));
    return order != null && order.workspace().equals(workspace);
  }
}
