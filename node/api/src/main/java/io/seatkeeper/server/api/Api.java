package io.seatkeeper.server.api;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.server.api.analytics.AnalyticsFeature;
import io.seatkeeper.server.api.archive.ArchiveFeature;
import io.seatkeeper.server.api.buyers.BuyersFeature;
import io.seatkeeper.server.api.changes.ChangesFeature;
import io.seatkeeper.server.api.charts.ChartsFeature;
import io.seatkeeper.server.api.checkout.CheckoutFeature;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.context.EventDirectory;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.wiring.RushThrottle;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.events.EventsFeature;
import io.seatkeeper.server.api.health.NodeCondition;
import io.seatkeeper.server.api.idempotency.IdempotencyCache;
import io.seatkeeper.server.api.imports.ListImportsFeature;
import io.seatkeeper.server.api.kinds.StoredData;
import io.seatkeeper.server.api.mails.MailsFeature;
import io.seatkeeper.server.api.messages.MessagesFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.payments.PaymentsFeature;
import io.seatkeeper.server.api.prices.PricesFeature;
import io.seatkeeper.server.api.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.resale.ResaleFeature;
import io.seatkeeper.server.api.restore.Quarantine;
import io.seatkeeper.server.api.restore.RestoreFeature;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.api.seats.SeatsFeature;
import io.seatkeeper.server.api.seatsio.SeatsioConfigFeature;
import io.seatkeeper.server.api.seatsio.SeatsioFeature;
import io.seatkeeper.server.api.settlements.SettlementsFeature;
import io.seatkeeper.server.api.setup.IntegrationFileSettings;
import io.seatkeeper.server.api.setup.SetupFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.shows.EventListingCache;
import io.seatkeeper.server.api.staff.StaffFeature;
import io.seatkeeper.server.api.texts.CustomTextStore;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import io.seatkeeper.server.api.tickets.TicketsFeature;
import io.seatkeeper.server.api.waitingroom.WaitingRoomFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.certificate.CertificateRenewer;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.live.LiveAnnouncement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Assembles API v1, without the live map, from its features in dependency order. */
public final class Api implements AutoCloseable {
  private final ApiContext context;
  private final ApiKeyCache keys;
  private final EventDetailsFeature shows;
  private final CustomTextsFeature texts;
  private final PaymentsFeature money;
  private final SetupFeature setup;
  private final Quarantine quarantine;
  private final RushThrottle throttle;
  private final IdempotencyCache idempotency;
  private final ScheduledTask eviction;
  private final List<ApiFeature> parts = new ArrayList<>();

  /**
   * The parts over a node's shards.
   *
   * @param keys is told when a key was added or revoked here
   * @param condition how the node is, apart from its shards
   * @param outside what the configuration says of what the owner may set
   * @param handover how long a node that begins to send mail leaves it to the one before
   */
  public Api(
      ApiContext context,
      ApiKeyCache keys,
      NodeCondition condition,
      IntegrationFileSettings outside,
      Duration handover) {
    this.context = context;
    this.keys = keys;
    SalesRulesFeature terms = with(new SalesRulesFeature(context));
    with(new SeatsFeature(context, terms));
    ChartsFeature houses = with(new ChartsFeature(context));
    shows = with(new EventDetailsFeature(context, terms, StoredData.KINDS));
    with(new PricesFeature(context, terms));
    texts = with(new CustomTextsFeature(context));
    with(new WaitingRoomFeature(context, terms, shows, texts, outside.webhooks()));
    OrdersFeature orders = with(new OrdersFeature(context, terms, shows));
    ReceiptsFeature receipts = with(new ReceiptsFeature(context, shows, texts, orders));
    TicketsFeature tickets = with(new TicketsFeature(context, shows, texts, orders));
    CheckoutFeature checkout =
        with(new CheckoutFeature(context, terms, shows, texts, orders, receipts, tickets.holders));
    money =
        with(
            new PaymentsFeature(context, terms, shows, orders, receipts, checkout, tickets.resale));
    with(new SettlementsFeature(context, shows, texts, receipts, money));

    ChangesFeature changes = with(new ChangesFeature(context, shows, tickets, outside.webhooks()));
    MailsFeature mails =
        with(
            new MailsFeature(
                context, shows, texts, orders, receipts, money, tickets, keys, handover));
    with(new MessagesFeature(context, mails, shows.calledOff));
    with(
        new ResaleFeature(
            context, shows, texts, orders, money, tickets, mails, checkout.guard, terms.codes));
    with(new BuyersFeature(context, orders, receipts, tickets, mails, checkout));
    with(new ListImportsFeature(context, terms, houses, shows, orders, tickets, mails));
    SeatsioConfigFeature seatsio = with(new SeatsioConfigFeature(context));
    EventsFeature events =
        with(
            new EventsFeature(
                context,
                terms,
                shows,
                orders,
                receipts,
                tickets.resale,
                money.tills,
                StoredData.KINDS));
    with(new ArchiveFeature(context, shows, StoredData.KINDS));
    with(new AnalyticsFeature(context, shows, money, tickets));
    with(new SeatsioFeature(context, houses, seatsio, events));
    setup =
        with(
            new SetupFeature(
                context,
                texts,
                shows,
                orders,
                receipts,
                events,
                keys,
                outside,
                changes::carryOver,
                StoredData.KINDS));
    with(new RestoreFeature(context, orders, mails));
    StaffFeature staff = with(new StaffFeature(context, shows, texts, keys, mails.guard));
    with(new NodeFeature(context, keys, condition, staff.login));
    throttle = new RushThrottle(context);
    context.readModel().start(context.scheduler(), context.metrics());
    // It serves the stored certificate, and orders none in quarantine.
    setup.start(context.scheduler());
    quarantine = new Quarantine(context, parts.stream().filter(part -> part != setup).toList());
    idempotency = new IdempotencyCache(context);
    eviction = idempotency.start(context.scheduler());
  }

  private <T extends ApiFeature> T with(T part) {
    parts.add(part);
    return part;
  }

  /** Every route. */
  public List<Route> routes() {
    return quarantine.around(
        idempotency.around(
            parts.stream()
                .flatMap(part -> part.routes().stream())
                .map(route -> throttle.around(route.withScopeCheck(keys)))
                .toList()));
  }

  /** What those who watch an event are told besides its map. */
  public List<LiveAnnouncement> announcements() {
    return parts.stream().flatMap(part -> part.announcements().stream()).toList();
  }

  /**
   * The public key with which the built-in page sells an event; empty where it does not. Does not
   * block.
   */
  public CompletionStage<String> pageKey(String event) {
    return events()
        .findLater(WorkspaceScope.any(), event)
        .thenCompose(
            found -> found.map(this::pageKey).orElse(CompletableFuture.completedStage("")));
  }

  private CompletionStage<String> pageKey(EventMetadata event) {
    return event.pageKey().isEmpty()
        ? CompletableFuture.supplyAsync(() -> money.ways.pageKey(event), Thread::startVirtualThread)
        : CompletableFuture.completedStage(event.pageKey());
  }

  /** Whether buyers come to an event's page through a waiting room. Does not block. */
  public boolean hasRoom(String event) {
    EventMetadata known = events().known(WorkspaceScope.any(), event);
    return known != null && known.hasRoom();
  }

  /** The number under which an event's metrics are kept; 0 for none. Does not block. */
  public int eventNumber(String event) {
    return events().numberOf(WorkspaceScope.any(), event);
  }

  /** What is told of shows, for the pages. */
  public EventListingCache shows() {
    return shows.board;
  }

  /** What organisers say in their own words, for the pages. */
  public CustomTextStore texts() {
    return texts.texts;
  }

  /** The certificate that the nodes get by themselves, for the ports that show it. */
  public CertificateRenewer certificates() {
    return setup.certificates;
  }

  /** Finds events, for endpoints elsewhere. */
  public EventDirectory events() {
    return context.events();
  }

  @Override
  public void close() {
    quarantine.close();
    eviction.close();
    throttle.close();
    parts.reversed().forEach(ApiFeature::close);
    context.readModel().close();
    events().close();
  }
}
