package io.seatkeeper.server.api;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.api.feature.RushThrottle;
import io.seatkeeper.server.api.idempotency.IdempotencyCache;
import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.cells.GlobalDataReplicator;
import io.seatkeeper.server.certificate.CertificateRenewer;
import io.seatkeeper.server.cluster.status.NodeCondition;
import io.seatkeeper.server.events.drafts.DraftPosters;
import io.seatkeeper.server.livefeed.LiveAnnouncement;
import io.seatkeeper.server.moves.cells.CellMover;
import io.seatkeeper.server.pages.listing.EventListingCache;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.restore.reconciliation.Quarantine;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.translations.custom.CustomTextStore;
import io.seatkeeper.server.workspace.connections.IntegrationFileSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Assembles API v1, without the live map, from its features in dependency order. */
public final class Api implements AutoCloseable {
  private final ApiContext context;
  private final ApiKeyCache keys;
  private final Quarantine quarantine;
  private final RushThrottle throttle;
  private final IdempotencyCache idempotency;
  private final ScheduledTask eviction;
  private final FeatureGraph features;

  /**
   * Creates and starts the features.
   *
   * @param keys notified when a key is added or revoked on this node
   * @param condition the node's health, apart from its shards
   * @param fileSettings the configuration file's values for integrations that the owner may set
   * @param handover the time for which a new mail coordinator leaves sending to its predecessor
   */
  public Api(
      ApiContext context,
      Restores restores,
      ApiKeyCache keys,
      NodeCondition condition,
      IntegrationFileSettings fileSettings,
      Duration handover) {
    this.context = context;
    this.keys = keys;
    features = new FeatureGraph(context, restores, keys, condition, fileSettings, handover);
    throttle =
        new RushThrottle(context.shards(), context.metrics(), context.background(), context.time());
    context.readModel().start(context.scheduler(), context.metrics());
    replicator().awaitFirstCopy();
    features.signingKeys.awaitKeys();
    features.signingKeys.start(context.scheduler());
    // It serves the stored certificate, and orders none in quarantine.
    features.setup.start(context.scheduler());
    quarantine =
        new Quarantine(
            restores,
            context.scheduler(),
            features.features().stream()
                .filter(feature -> feature != features.setup && feature != features.signingKeys)
                .<Consumer<Scheduler>>map(feature -> feature::start)
                .toList());
    idempotency =
        new IdempotencyCache(
            context.shards(),
            context.events(),
            context.dispatcher(),
            context.time(),
            context.cells().moves(),
            context.keyring(),
            features.personalFields);
    eviction = idempotency.start(context.scheduler());
  }

  public List<Route> routes() {
    return quarantine.guardRoutes(
        idempotency.wrapRoutes(
            features.features().stream()
                .flatMap(feature -> feature.routes().stream())
                // Innermost, so that a retry gets its response even after going live.
                .map(route -> throttle.wrapRoute(route.withScopeCheck(keys)))
                .toList()));
  }

  /** Returns the live feed's messages other than the seat map. */
  public List<LiveAnnouncement> announcements() {
    return features.features().stream()
        .flatMap(feature -> feature.announcements().stream())
        .toList();
  }

  /**
   * The public key with which the built-in page sells an event; empty where it does not. Does not
   * block.
   */
  public CompletionStage<String> pageKey(String event) {
    return events()
        .findAsync(WorkspaceScope.any(), event)
        .thenCompose(
            metadata -> metadata.map(this::pageKey).orElse(CompletableFuture.completedStage("")));
  }

  private CompletionStage<String> pageKey(EventMetadata event) {
    return event.pageKey().isEmpty()
        ? CompletableFuture.supplyAsync(
            () -> features.payments.paymentMethods().pagePublicKey(event),
            Thread::startVirtualThread)
        : CompletableFuture.completedStage(event.pageKey());
  }

  /** Whether buyers come to an event's page through a waiting room. Does not block. */
  public boolean hasWaitingRoom(String event) {
    EventMetadata metadata = events().findCached(WorkspaceScope.any(), event);
    return metadata != null && metadata.hasWaitingRoom();
  }

  /** Returns the number that keys an event's metrics; 0 for none. Does not block. */
  public int eventNumber(String event) {
    return events().numberOf(WorkspaceScope.any(), event);
  }

  /** The venue's appearance on buyers' pages. Does not block. */
  public PageTheme pageTheme() {
    return features.appearance.pageTheme();
  }

  public DraftPosters draftPosters() {
    return features.draftPosters;
  }

  public EventListingCache listings() {
    return features.listing.listings();
  }

  public CustomTextStore texts() {
    return features.texts.store();
  }

  /** Returns the source of automatically issued certificates for the HTTPS listeners. */
  public CertificateRenewer certificates() {
    return features.setup.certificates();
  }

  public GlobalDataReplicator replicator() {
    return features.cells.replicator();
  }

  public CellMover cellMover() {
    return features.moves.mover();
  }

  public boolean isPaymentProviderDown(Mode mode) {
    return features.orders.paymentProcessor().isProviderDown(mode);
  }

  public EventDirectory events() {
    return context.events();
  }

  @Override
  public void close() {
    quarantine.close();
    eviction.close();
    throttle.close();
    features.features().reversed().forEach(ApiFeature::close);
    context.readModel().close();
    events().close();
  }
}
