package io.seatkeeper.server.payment.tills;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.payment.method.MovementMethod;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import io.seatkeeper.server.payment.method.PaymentMethodName;
import io.seatkeeper.server.payment.tills.TillRequests.Collected;
import io.seatkeeper.server.payment.tills.TillRequests.KeptTill;
import io.seatkeeper.server.payment.tills.TillRequests.NewTill;
import io.seatkeeper.server.payment.tills.TillRequests.Till;
import io.seatkeeper.server.payment.tills.TillRequests.TillPage;
import io.seatkeeper.server.payment.tills.TillRequests.TillSums;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores the tills of workspaces, from opening to cashing up. The primary cell opens and closes
 * them; every other cell sells with its copy.
 */
public final class TillStore {

  public static final DocumentKind<KeptTill> TILLS =
      new DocumentKind<>(
          "till/",
          KeptTill.class,
          KeptTill.NONE,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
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

  private final TimeSource time;
  private final Cells cells;
  private final CellCall<TillId, KeptTill> lookup;
  private final CellCall<TillId, Empty> recount;
  private final ClusterTillTotals clusterTotals;
  private final DocumentStore<KeptTill> tills;
  private final DocumentStore<Collected> collected;
  private final TillTotals totals;
  private final TillIndex index;

  @Json
  record TillId(String workspace, String id) {}

  public TillStore(
      ShardRouter shards,
      Cells cells,
      OrderIndex orderIndex,
      DocumentStores stores,
      TimeSource time) {
    this.cells = cells;
    this.time = time;
    this.tills = stores.of(TILLS);
    this.collected = stores.of(COLLECTED);
    this.totals = new TillTotals(orderIndex, collected);
    this.index = new TillIndex(orderIndex, tills);
    this.clusterTotals = new ClusterTillTotals(shards, cells, totals, tills, time);
    this.lookup =
        cells.define("till", TillId.class, KeptTill.class, till -> find(till.workspace, till.id));
    this.recount = cells.define("till-recount", TillId.class, Empty.class, this::storeTotals);
  }

  /** All tills, the latest first. */
  List<Till> listAll(String workspace) throws InterruptedException {
    return toBodies(workspace, tills.list(workspace).values()).stream()
        .sorted(Comparator.comparing(Till::openedAt).reversed())
        .toList();
  }

  /** See {@link TillIndex#listPage}. */
  TillPage listPage(String workspace, boolean open, @Nullable String after, int limit)
      throws InterruptedException {
    List<String> ids = index.listPage(workspace, open, after, limit + 1);
    List<Till> items = loadTills(workspace, ids.stream().limit(limit).toList());
    String next =
        ids.size() > limit
            ? TillIndex.sortKey(items.getLast().openedAt(), items.getLast().till())
            : null;
    return new TillPage(items, next);
  }

  /**
   * This cell's part of the tills that were open at some time between two others, the earliest
   * first. The primary cell reports them all.
   */
  public List<Till> openBetween(String workspace, Instant from, Instant until)
      throws InterruptedException {
    return cells.keepsSharedData()
        ? loadTills(workspace, index.openBetween(workspace, from, until))
        : List.of();
  }

  private List<Till> loadTills(String workspace, List<String> ids) throws InterruptedException {
    return toBodies(workspace, ids.stream().map(id -> tills.get(workspace, id)).toList());
  }

  /**
   * Returns the API name of an order's payment method, or of the till's if it was paid there later.
   */
  public String paymentMethodOf(OrderView order) {
    Collected collection = totals.claimOf(order);
    return collection == null ? PaymentMethodName.of(order) : collection.way();
  }

  public MovementMethod methodOf(OrderView order, Movement movement) {
    return TillTotals.methodOf(order, movement, totals.claimOf(order));
  }

  private List<Till> toBodies(String workspace, Collection<Versioned<KeptTill>> records)
      throws InterruptedException {
    Map<String, TillSums> runningSums =
        clusterTotals.sum(
            workspace,
            records.stream()
                .filter(record -> record.record().sums() == null)
                .map(Versioned::name)
                .toList());
    return records.stream()
        .map(record ->
            toBody(
                record.name(),
                record.record(),
                Objects.requireNonNullElse(
                    record.record().sums(),
                    runningSums.getOrDefault(record.name(), TillSums.NONE))))
        .toList();
  }

  /** Returns {@link KeptTill#NONE} for an unknown till. A copy may lack one that is new. */
  private KeptTill find(String workspace, String id) throws InterruptedException {
    Versioned<KeptTill> record = tills.get(workspace, id);
    return record.revision() != 0 || cells.keepsSharedData()
        ? record.record()
        : lookup.onPrimary(new TillId(workspace, id));
  }

  private static Till toBody(String id, KeptTill till, TillSums sums) {
    long expected = till.change() + sums.cash() - sums.cashReturned();
    boolean closed = till.closedAt() != null;
    return new Till(
        id,
        till.name(),
        till.currency(),
        Currencies.decimals(till.currency()),
        till.openedAt(),
        till.closedAt(),
        till.change(),
        sums,
        expected,
        closed ? till.counted() : null,
        closed ? till.counted() - expected : null);
  }

  /** Opens a till; a repeated id returns the existing one. */
  Till open(String workspace, String id, NewTill request) throws InterruptedException {
    KeptTill newTill =
        new KeptTill(request.name(), request.currency(), request.change(), now(), null, 0, null);
    boolean created =
        CommandDispatcher.tryRun(
            () -> tills.store(workspace, id, 0, newTill), Rejection.PAPER_CHANGED);
    KeptTill till = created ? newTill : tills.get(workspace, id).record();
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
  void requireOpen(String workspace, String id, String currency) throws InterruptedException {
    KeptTill till = find(workspace, id);
    if (till.equals(KeptTill.NONE)) {
      throw unknownTill(id);
    }
    if (till.closedAt() != null) {
      throw Problem.of(
              ProblemCode.TILL_CLOSED, "The till " + till.name() + " was closed. Open another one.")
          .toException();
    }
    if (!currency.isEmpty() && !currency.equals(till.currency())) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "The till takes "
                  + till.currency()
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
   * From feature version 34 on, the order itself sees to that.
   *
   * @param order from {@link TillTotals#claimName}
   */
  void claimOrder(String workspace, String order, String till, Way way)
      throws InterruptedException {
    Collected claim = new Collected(till, way.apiName());
    if (!CommandDispatcher.tryRun(
        () -> collected.store(workspace, order, 0, claim), Rejection.PAPER_CHANGED)) {
      Versioned<Collected> first = collected.get(workspace, order);
      if (!first.record().till().equals(till)) {
        throw Problem.of(
                ProblemCode.PAYMENT_ELSEWHERE,
                "This order is being paid at the till "
                    + tills.get(workspace, first.record().till()).record().name()
                    + ". Do not take payment for it here.")
            .toException();
      }
      collected.store(workspace, order, first.revision(), claim);
    }
  }

  /**
   * Closes a till with what was counted in it; one that is closed stays as it is.
   *
   * @throws ProblemException when there is none
   */
  Till close(String workspace, String id, long countedAmount) throws InterruptedException {
    Versioned<KeptTill> record = tills.get(workspace, id);
    if (record.revision() == 0) {
      throw unknownTill(id);
    }
    KeptTill till = record.record();
    if (till.closedAt() == null) {
      if (cells.hasEventsElsewhere()) {
        // Leaves the till open while a cell that may be selling with it is unreachable.
        var _ = clusterTotals.sum(workspace, List.of(id));
      }
      KeptTill closedTill =
          new KeptTill(
              till.name(),
              till.currency(),
              till.change(),
              till.openedAt(),
              now(),
              countedAmount,
              null);
      tills.store(workspace, id, record.revision(), closedTill);
    }
    if (till.sums() == null) {
      storeTotals(new TillId(workspace, id));
    }
    return loadTills(workspace, List.of(id)).getFirst();
  }

  /** Updates a till's stored sums after a transaction that raced with its closing. */
  void storeTotalsIfClosed(String workspace, String id) throws InterruptedException {
    if (tills.get(workspace, id).record().closedAt() != null) {
      var _ = recount.onPrimary(new TillId(workspace, id));
    }
  }

  /** The write is conditional, so that a slow count does not replace a later one. */
  private Empty storeTotals(TillId till) throws InterruptedException {
    while (true) {
      Versioned<KeptTill> record = tills.get(till.workspace, till.id);
      KeptTill result = record.record().withSums(clusterTotals.sumClosed(till.workspace, till.id));
      if (CommandDispatcher.tryRun(
          () -> tills.store(till.workspace, till.id, record.revision(), result),
          Rejection.PAPER_CHANGED)) {
        return new Empty();
      }
    }
  }

  /**
   * Rejects the deletion of an event whose orders count towards an open till.
   *
   * @throws ProblemException when there is one
   */
  public void requireClosed(EventMetadata metadata) throws InterruptedException {
    for (String id : totals.sumByTill(metadata).keySet()) {
      KeptTill till = find(metadata.workspace(), id);
      if (!till.equals(KeptTill.NONE) && till.closedAt() == null) {
        throw Problem.of(
                ProblemCode.TILL_OPEN,
                "The till "
                    + till.name()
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
