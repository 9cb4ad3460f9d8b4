package io.seatkeeper.server.payment.disputes;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.disputes.DisputeBodies.DisputedPayment;
import io.seatkeeper.server.payment.disputes.DisputeBodies.Disputes;
import io.seatkeeper.server.payment.disputes.DisputeBodies.KeptDispute;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.method.PaymentMethodName;
import io.seatkeeper.server.payment.processing.ProviderEventHandler.DisputeSink;
import io.seatkeeper.server.payment.processing.ProviderEventHandler.Verdict;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores payment disputes (chargebacks). They outlive a deleted event, because some begin months
 * after it.
 */
public final class DisputeStore implements DisputeSink {

  public static final DocumentKind<KeptDispute> KIND =
      new DocumentKind<>(
          "dispute/",
          KeptDispute.class,
          KeptDispute.NONE,
          new DocumentOwner.Group(DisputeStore::groupOf),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final Logger LOG = LoggerFactory.getLogger(DisputeStore.class);

  /** A dispute takes some months; nobody needs an old one. */
  private static final Duration RETENTION = Duration.ofDays(400);

  /** Open ones first, by response deadline; then the newest. */
  private static final Comparator<DisputedPayment> URGENT_FIRST =
      Comparator.comparing(
              (DisputedPayment payment) -> payment.answerBy() == null ? "~" : payment.answerBy())
          .thenComparing(DisputedPayment::openedAt, Comparator.reverseOrder());

  private final TimeSource time;
  private final CellMoves moves;
  private final Shard catalogue;
  private final EventDirectory events;
  private final EventArchive archive;
  private final DocumentStore<KeptDispute> documents;
  private final DisputeIndex index;

  public DisputeStore(
      ShardRouter shards,
      EventDirectory events,
      EventArchive archive,
      DocumentStores stores,
      TimeSource time,
      CellMoves moves) {
    this.moves = moves;
    this.events = events;
    this.archive = archive;
    this.time = time;
    this.catalogue = shards.catalogue();
    this.documents = stores.of(KIND);
    this.index = new DisputeIndex(documents);
  }

  public Route route() {
    return Route.read("/v1/disputes", WORKSPACE, SECRET)
        .routedTo(
            CellRouting.merging(
                Disputes.class,
                lists ->
                    new Disputes(
                        lists.stream()
                            .flatMap(list -> list.items().stream())
                            .sorted(URGENT_FIRST)
                            .toList())))
        .allowing(READER, BOX_OFFICE)
        .returning(200, Disputes.class)
        .handle(this::list);
  }

  private ApiResponse list(Exchange exchange) {
    List<DisputedPayment> items =
        documents.list(exchange.credential().workspace()).entrySet().stream()
            // A group that is moving has its documents in two cells.
            .filter(document ->
                moves.isWritable(EventDirectory.groupOf(document.getValue().record().event())))
            .map(document -> toBody(document.getKey(), document.getValue().record()))
            .sorted(URGENT_FIRST)
            .toList();
    return ApiResponse.json(200, new Disputes(items));
  }

  private static DisputedPayment toBody(String id, KeptDispute dispute) {
    return new DisputedPayment(
        id,
        dispute.event(),
        dispute.order(),
        dispute.payment(),
        dispute.state(),
        dispute.kindOrChargeback(),
        dispute.reason(),
        dispute.amount(),
        dispute.currency(),
        Currencies.decimals(dispute.currency()),
        dispute.openedAt(),
        dispute.answerBy(),
        PaymentMethodName.detailOf(Objects.requireNonNullElse(dispute.method(), "")));
  }

  /** The references of a placement group's orders with a dispute that the organiser has not won. */
  public Set<String> disputedOrders(String workspace, String group) {
    return index.disputedOrders(workspace, group);
  }

  public boolean isUndecided(String workspace, String group, String order) {
    return index.disputesOf(workspace, group, order).stream()
        .anyMatch(dispute -> !dispute.isClosed());
  }

  /** The last time at which an order had an undecided dispute, which may be now; 0 for never. */
  public long lastDisputedWallMillis(String workspace, String group, String order) {
    return index.disputesOf(workspace, group, order).stream()
        .mapToLong(dispute -> {
          String closedAt = dispute.closedAt();
          if (!dispute.isClosed()) {
            return time.millis();
          }
          return closedAt == null ? 0 : Instant.parse(closedAt).toEpochMilli();
        })
        .max()
        .orElse(0);
  }

  record LostDispute(OrderName order, Dispute dispute) {}

  /** Covers all workspaces. */
  List<LostDispute> listLost() {
    return catalogue.read(ShardView::workspaces).stream()
        .flatMap(workspace -> documents.list(workspace.workspace()).entrySet().stream())
        .filter(document -> document.getValue().record().state() == Dispute.State.LOST)
        .map(document -> toLostDispute(document.getKey(), document.getValue().record()))
        .toList();
  }

  private static LostDispute toLostDispute(String id, KeptDispute dispute) {
    String answerBy = dispute.answerBy();
    return new LostDispute(
        new OrderName(dispute.event(), dispute.order()),
        new Dispute(
            id,
            dispute.payment(),
            Dispute.State.LOST,
            dispute.reason(),
            dispute.amount(),
            dispute.currency(),
            Instant.parse(dispute.openedAt()).toEpochMilli(),
            answerBy == null ? null : Instant.parse(answerBy).toEpochMilli(),
            dispute.kindOrChargeback()));
  }

  /** Counts the disputes that await a response, in all workspaces. */
  public long countOpen() {
    return index.countOpen();
  }

  @Override
  public void saveDispute(OrderName order, Dispute dispute) throws InterruptedException {
    String workspace = workspaceOf(order);
    if (workspace == null) {
      LOG.warn(
          "Payment {} is disputed, but its order {} is unknown; respond to dispute {} at the"
              + " provider",
          dispute.payment(),
          order,
          dispute.id());
      return;
    }
    Versioned<KeptDispute> before = documents.get(workspace, dispute.id());
    String closedAt =
        before.record().isClosed() ? before.record().closedAt() : time.instant().toString();
    KeptDispute now =
        toStored(order, dispute, methodOf(workspace, order, dispute.payment()), closedAt);
    if (!before.record().supersedes(dispute) && !before.record().equals(now)) {
      documents.store(workspace, dispute.id(), before.revision(), now);
      purgeExpired(workspace);
    }
  }

  @Override
  public Verdict verdictOf(OrderName order, String dispute) {
    String workspace = workspaceOf(order);
    KeptDispute stored =
        workspace == null ? KeptDispute.NONE : documents.get(workspace, dispute).record();
    return switch (stored.state()) {
      case OPEN, ANSWERED -> Verdict.UNDECIDED;
      case WON ->
          stored.kindOrChargeback() == Dispute.Kind.CHARGEBACK ? Verdict.WON : Verdict.UNDECIDED;
      // Releases up to 19c300ae did not store when a dispute was closed.
      case LOST -> stored.closedAt() == null ? Verdict.LOST_IN_EARLIER_RELEASE : Verdict.LOST;
    };
  }

  /** Null for cards. The order may be one of a deleted event. */
  private @Nullable String methodOf(String workspace, OrderName name, String payment) {
    WorkspaceScope scope = WorkspaceScope.of(workspace);
    List<OrderView> orders = new ArrayList<>();
    EventMetadata event = events.findOrNull(scope, name.event());
    if (event != null) {
      event
          .shard()
          .read(view -> Optional.ofNullable(view.order(event.number(), name.reference())))
          .ifPresent(orders::add);
    }
    for (EventArchive.PastEvent past : archive.findDeleted(scope, name.event())) {
      Optional.ofNullable(past.order(name.reference())).ifPresent(orders::add);
    }
    return orders.stream()
        .flatMap(order -> Stream.ofNullable(OrderPayment.methodOf(order, payment)))
        .map(PaymentMethod::apiName)
        .findFirst()
        .orElse(null);
  }

  private static KeptDispute toStored(
      OrderName order, Dispute dispute, @Nullable String method, @Nullable String closedAt) {
    Long answerBy = dispute.answerByMillis();
    return new KeptDispute(
        order.event(),
        order.reference(),
        dispute.payment(),
        dispute.state(),
        dispute.reason(),
        dispute.amount(),
        dispute.currency(),
        Instant.ofEpochMilli(dispute.openedMillis()).toString(),
        answerBy == null ? null : Instant.ofEpochMilli(answerBy).toString(),
        method,
        dispute.state().isOver() ? closedAt : null,
        dispute.kind());
  }

  /** An event's key may have passed to another workspace since the order was paid. */
  private @Nullable String workspaceOf(OrderName order) {
    List<EventArchive.PastEvent> deletedEvents =
        archive.findDeleted(WorkspaceScope.any(), order.event());
    for (EventArchive.PastEvent event : deletedEvents) {
      if (event.order(order.reference()) != null) {
        return event.name().workspace();
      }
    }
    try {
      return events.find(WorkspaceScope.any(), order.event()).workspace();
    } catch (ProblemException e) {
      if (e.problem().status() != 404) {
        throw e;
      }
      return deletedEvents.isEmpty() ? null : deletedEvents.getFirst().name().workspace();
    }
  }

  private void purgeExpired(String workspace) throws InterruptedException {
    String oldest = time.instant().minus(RETENTION).toString();
    for (Map.Entry<String, Versioned<KeptDispute>> document :
        documents.list(workspace).entrySet()) {
      KeptDispute dispute = document.getValue().record();
      if (dispute.isClosed()
          && Objects.requireNonNullElse(dispute.closedAt(), dispute.openedAt()).compareTo(oldest)
              < 0) {
        documents.delete(workspace, document.getKey());
      }
    }
  }

  private static String groupOf(StoredDocument document) {
    return EventDirectory.groupOf(
        Json.lenientType(KeptDispute.class).fromJson(document.bytes().toArray()).event());
  }
}
