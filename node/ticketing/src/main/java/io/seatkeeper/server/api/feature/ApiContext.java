package io.seatkeeper.server.api.feature;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cellcalls.HoldTokenOrigin;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.payment.PageSalePolicy;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.auditlog.Timeline;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import io.seatkeeper.server.state.pending.PendingDecisions;
import io.seatkeeper.server.state.placement.EventHomes;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import io.seatkeeper.server.state.readmodel.ReadModel;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Dependencies shared by all API features.
 *
 * @param origins the shops' sites
 * @param signedBuyers whether live workspaces sell only to buyers signed by their shops
 */
public record ApiContext(
    ShardRouter shards,
    Cells cells,
    EventHomes homes,
    ReadModel readModel,
    OrderIndex orderIndex,
    PersonalDataStore personalData,
    Keyring keyring,
    MetricRegistry metrics,
    SetupListener setupListener,
    PaymentSettings payments,
    ActiveMailServer mail,
    PageSalePolicy pageSale,
    EventDirectory events,
    EventArchive archive,
    EventAuditLog auditLog,
    PendingDecisions decisions,
    Timeline timeline,
    CommandDispatcher dispatcher,
    DocumentStores stores,
    TokenLeaseConverter leases,
    TrustedProxies proxies,
    AllowedOrigins origins,
    boolean signedBuyers,
    BackgroundBudget background,
    WorkerPool workers,
    Scheduler scheduler) {

  public static ApiContext create(
      Node node,
      DataKinds kinds,
      PendingDecisions decisions,
      Timeline timeline,
      Keyring keyring,
      Path dataDirectory,
      MetricRegistry metrics,
      SetupListener setups,
      PaymentSettings payments,
      ActiveMailServer mail,
      TrustedProxies proxies,
      AllowedOrigins origins,
      boolean signedBuyers,
      Scheduler scheduler) {
    ShardRouter shards = node.router();
    PageSalePolicy pageSale = new PageSalePolicy(payments.providers(), signedBuyers);
    EventDirectory events = new EventDirectory(shards, pageSale);
    BackgroundBudget background = new BackgroundBudget(scheduler.time(), metrics);
    node.placement().ifPresent(placement -> placement.pauseDuringRush(background::hadRushWithin));
    node.setSnapshotPacing(background.newSnapshotPacing());
    ReadModel readModel =
        new ReadModel(
            dataDirectory,
            () -> shards.catalogue().status().incarnation(),
            background.newShare("index"),
            scheduler.time());
    CommandDispatcher dispatcher = new CommandDispatcher(events, metrics, scheduler.time());
    Cells cells = new Cells(shards, node.cells().orElse(null), scheduler.time());
    return new ApiContext(
        shards,
        cells,
        new EventHomes(shards, cells, events, scheduler.time()),
        readModel,
        new OrderIndex(readModel, shards),
        new PersonalDataStore(
            node.personalData(),
            readModel,
            scheduler.time(),
            kinds,
            () -> !shards.cells().isEmpty()),
        keyring,
        metrics,
        setups,
        payments,
        mail,
        pageSale,
        events,
        new EventArchive(shards, events),
        new EventAuditLog(shards),
        decisions,
        timeline,
        dispatcher,
        new DocumentStores(shards.catalogue(), dispatcher),
        new TokenLeaseConverter(shards, new HoldTokenOrigin(shards, scheduler.time())),
        proxies,
        origins,
        signedBuyers,
        background,
        node.workers(),
        scheduler);
  }

  public TimeSource time() {
    return scheduler.time();
  }

  /** The cell that the stored data belongs to, also if it was restored to a standalone node. */
  public int cellNumber() {
    return (cells.isStandalone() ? catalogue().read(CellDirectory::readFrom) : cells.directory())
        .self();
  }

  public Shard catalogue() {
    return shards.catalogue();
  }

  /** Whether groups may move by themselves: neither around a rush, nor in a quarantined cluster. */
  public boolean isCalmFor(Duration duration) {
    return !background.hadRushWithin(duration) && decisions.mayContactOutside();
  }
}
