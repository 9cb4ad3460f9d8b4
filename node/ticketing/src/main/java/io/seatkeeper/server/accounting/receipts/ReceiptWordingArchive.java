package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeller;
import io.seatkeeper.server.accounting.receipts.WordingHistory.EventWording;
import io.seatkeeper.server.accounting.receipts.WordingHistory.WordingVersion;
import io.seatkeeper.server.accounting.seller.SellerEndpoints;
import io.seatkeeper.server.accounting.seller.SellerRequests;
import io.seatkeeper.server.accounting.seller.SellerRequests.Seller;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Preserves the wording of issued receipts. Before a command changes something that they mention,
 * the old wording is stored for all receipts issued so far (ADR 0043). Not for event loops.
 */
public final class ReceiptWordingArchive implements CommandDispatcher.BeforeCommand {

  /** Essential, because it is stored before an event is deleted. */
  public static final DocumentKind<WordingHistory> KIND =
      new DocumentKind<>(
          "wording/",
          WordingHistory.class,
          WordingHistory.NONE,
          new DocumentOwner.EventNumber(),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.CUSTOM,
          Archiving.WITH_EVENT,
          QuotaClass.ESSENTIAL);

  public static final String SELLER = "seller";
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  private final ShardRouter shardRouter;
  private final EventArchive archive;
  private final EventDetailsStore eventDetails;
  private final SellerEndpoints sellers;

  /** By the number of the event, which outlives its key. */
  private final DocumentStore<WordingHistory> histories;

  ReceiptWordingArchive(
      ShardRouter shardRouter,
      EventArchive archive,
      DocumentStores stores,
      EventDetailsStore eventDetails,
      SellerEndpoints sellers) {
    this.shardRouter = shardRouter;
    this.archive = archive;
    this.eventDetails = eventDetails;
    this.sellers = sellers;
    this.histories = stores.of(KIND);
  }

  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) throws InterruptedException {
    return switch (command) {
      case UpdateEvent update -> freezeEventWording(shard, update.event(), command);
      case SetPrices prices -> freezeEventWording(shard, prices.event(), command);
      case ScheduleSale schedule -> freezeEventWording(shard, schedule.event(), command);
      case ChangeChart chart -> freezeEventWording(shard, chart.event(), command);
      case DeleteEvent delete -> freezeEventWording(shard, delete.event(), command);
      case BringEventBack undeletion -> freezeEventWording(shard, undeletion.event(), command);
      case StoreDocument write when EventDetailsStore.KIND.matches(write.name()) -> {
        String key = EventDetailsStore.KIND.stripPrefix(write.name());
        Shard home = shardRouter.shardWithEvent(key);
        if (home == null) {
          yield null;
        }
        yield freezeEventWording(
            home,
            home.read(view -> WorkspaceScope.of(write.workspace()).eventNumber(view, key)),
            command);
      }
      case StoreDocument write when SellerRequests.SELLER.matches(write.name()) -> {
        freezeSeller(write.workspace());
        yield null;
      }
      default -> null;
    };
  }

  /** Stores nothing for a rejected command, which must change no state. */
  private @Nullable Rejected freezeEventWording(Shard shard, int number, Command command)
      throws InterruptedException {
    long lastIssued = TaxStore.lastIssuedMillis(shard, number);
    WordingSnapshot event =
        lastIssued == 0 ? null : archive.readUnpurged(shard, number, WordingSnapshot::of);
    if (event == null || lastIssued <= history(event.workspace, number).untilWallMillis()) {
      return null;
    }
    Rejected rejection = shard.findRejection(command);
    if (rejection == null) {
      ShardReads.catchUp(List.of(shardRouter.catalogue()), CATCH_UP_TIMEOUT);
      appendVersion(
          event.workspace,
          Integer.toString(number),
          new WordingVersion(lastIssued, currentWording(event), null));
    }
    return rejection;
  }

  private void freezeSeller(String workspace) throws InterruptedException {
    ShardReads.catchUp(shardRouter.shards(), CATCH_UP_TIMEOUT);
    List<Shard> shards = shardRouter.eventShards();
    boolean sold =
        shards.stream()
                .anyMatch(shard ->
                    shard.read(view -> view.orderCount() + view.archiveTotals().orders()) > 0)
            || !archive.listDeleted(workspace).isEmpty();
    if (sold) {
      ReceiptSeller seller = currentSeller(workspace);
      WordingVersion version = new WordingVersion(latestWallMillis(shards), null, seller);
      // The change may remove the name, which a payment that is under way has already checked.
      boolean marks =
          seller.hasName() && archive.workspaceMode(workspace) == Mode.LIVE && canDefer();
      histories.update(
          workspace,
          SELLER,
          history ->
              marks
                  ? history.withVersion(version).withSellerRequired()
                  : history.withVersion(version));
    }
  }

  private static long latestWallMillis(List<Shard> shards) {
    return shards.stream()
        .mapToLong(shard -> shard.read(ShardView::wallMillis))
        .max()
        .orElseThrow();
  }

  /**
   * Makes the receipt of a live payment wait if there is no seller. The first such payment draws
   * the line, because the receipts before it may have been issued without one. The shards' clocks
   * differ, so a group whose clock has not passed that line gets a line of its own.
   */
  void beforePayment(EventMetadata event) throws InterruptedException {
    while (event.mode() == Mode.LIVE && couldOmitSeller(event) && canDefer()) {
      requireSeller(event);
    }
  }

  /** Older nodes would issue the receipt. */
  private boolean canDefer() {
    return VersionedFeature.SAFE_CHANGES.isEnabledAt(
        shardRouter.catalogue().read(ShardView::featureVersion));
  }

  private boolean couldOmitSeller(EventMetadata event) {
    WordingHistory history = sellerHistory(event.workspace());
    return (!history.requiresSeller() && !currentSeller(event.workspace()).hasName())
        || history.wouldOmitSeller(event.group(), event.shard().read(ShardView::wallMillis));
  }

  /**
   * A time that separates a group's receipts so far from its next one. A shard's clock never falls,
   * but it can stand still, so the current millisecond counts only if it has a receipt.
   */
  private static long lineOf(ShardView view, String group) {
    long now = view.wallMillis();
    return view.indexes().ordersOfGroup(group).stream()
            .anyMatch(order -> order.wasCaptured() && order.changedWallMillis() == now)
        ? now
        : now - 1;
  }

  /** Of many payments at once, one stores the mark, and the others only wait to see it. */
  private void requireSeller(EventMetadata event) throws InterruptedException {
    String workspace = event.workspace();
    // A replica that lags would draw the line before receipts that were already issued.
    ShardReads.catchUp(List.of(shardRouter.catalogue(), event.shard()), CATCH_UP_TIMEOUT);
    if (!sellerHistory(workspace).requiresSeller()) {
      try {
        ShardReads.catchUp(shardRouter.eventShards(), CATCH_UP_TIMEOUT);
      } catch (ProblemException _) {
        // A shard without a leader issues no receipts, and must not stop this shard's payments.
      }
    }
    Versioned<WordingHistory> document = histories.get(workspace, SELLER);
    if (!couldOmitSeller(event)) {
      return;
    }
    ReceiptSeller seller = currentSeller(workspace);
    WordingVersion version =
        new WordingVersion(latestWallMillis(shardRouter.shards()), null, seller);
    WordingHistory markedHistory =
        (seller.hasName() ? document.record() : document.record().withVersion(version))
            .withSellerRequiredAfter(
                event.group(), event.shard().read(view -> lineOf(view, event.group())));
    if (!CommandDispatcher.tryRun(
        () -> histories.store(workspace, SELLER, document.revision(), markedHistory),
        Rejection.PAPER_CHANGED)) {
      ShardReads.catchUp(List.of(shardRouter.catalogue()), CATCH_UP_TIMEOUT);
    }
  }

  WordingHistory sellerHistory(String workspace) {
    return histories.get(workspace, SELLER).record();
  }

  private void appendVersion(String workspace, String name, WordingVersion version)
      throws InterruptedException {
    histories.update(workspace, name, history -> history.withVersion(version));
  }

  /** An event's identity and current wording, from the engine's state. */
  public record WordingSnapshot(
      String workspace, String key, String chart, boolean deleted, EventWording wording) {
    public static WordingSnapshot of(EventView event) {
      Map<String, String> types = new TreeMap<>();
      event.prices().ticketTypes().forEach(type -> types.put(type.key(), type.name()));
      String zone = ApiTimes.timeZoneOf(event.sale().schedule());
      return new WordingSnapshot(
          event.workspace(),
          event.key(),
          event.chart(),
          event.deleted(),
          new EventWording(event.name(), null, zone, event.chartVersion(), types));
    }
  }

  /** Also finds purged events; null if nothing is stored any more. */
  @Nullable WordingSnapshot findEvent(@Nullable Shard home, int number) {
    WordingSnapshot snapshot = archive.readUnpurged(home, number, WordingSnapshot::of);
    WordingSnapshot purgedSnapshot =
        snapshot == null ? archive.readPurged(number, WordingSnapshot::of) : null;
    return purgedSnapshot == null
        ? snapshot
        : new WordingSnapshot(
            purgedSnapshot.workspace,
            purgedSnapshot.key,
            purgedSnapshot.chart,
            true,
            purgedSnapshot.wording);
  }

  /**
   * Returns the wording for a receipt issued now. A deleted event's key may belong to another
   * event.
   */
  EventWording currentWording(WordingSnapshot event) {
    return eventWording(event, eventDetails.get(event.workspace, event.key).record());
  }

  public static EventWording eventWording(WordingSnapshot event, Show ofKey) {
    Show show = event.deleted ? Show.NONE : ofKey;
    EventWording wording = event.wording;
    String zone = ApiTimes.parseTimeZone(show.timeZone());
    return new EventWording(
        wording.name(),
        show.startsAt(),
        zone.isEmpty() ? wording.timeZone() : zone,
        wording.chartVersion(),
        wording.ticketTypes());
  }

  WordingHistory history(String workspace, int event) {
    return histories.get(workspace, Integer.toString(event)).record();
  }

  /** An earlier version of an event's chart; null when the catalogue does not have it. */
  @Nullable Venue venueAtVersion(WordingSnapshot event, int chartVersion) {
    ChartView chart =
        shardRouter
            .catalogue()
            .read(view -> view.chart(event.workspace, event.chart, chartVersion));
    return chart == null ? null : chart.venue();
  }

  /** The earlier versions of a chart by which issued receipts name their places. Reads archives. */
  public Set<Integer> chartVersionsInUse(String workspace, String chart) {
    Set<Integer> versions = new HashSet<>();
    for (Versioned<WordingHistory> history : histories.list(workspace).values()) {
      WordingSnapshot event =
          history.name().equals(SELLER) ? null : findEvent(null, Integer.parseInt(history.name()));
      if (event != null && event.chart.equals(chart)) {
        history.record().versions().stream()
            .flatMap(version -> Stream.ofNullable(version.event()))
            .forEach(wording -> versions.add(wording.chartVersion()));
      }
    }
    return versions;
  }

  /**
   * The seller on the receipts of a time; null while they wait for one.
   *
   * @param required whether another cell has already made them wait
   */
  @Nullable ReceiptSeller sellerAt(OrderView order, long issuedWallMillis, boolean required) {
    ReceiptSeller seller = knownSellerAt(order, issuedWallMillis, required);
    if (seller == null
        || seller.hasName()
        || !order.wasCaptured()
        || shardRouter.catalogue().read(ShardView::wallMillis) - MAX_CLOCK_SKEW.toMillis()
            > issuedWallMillis
        || archive.workspaceMode(order.workspace()) != Mode.LIVE) {
      return seller;
    }
    // Another node may have taken the payment, after a mark that this node has yet to apply. This
    // costs a log entry, which an export of old receipts must not pay for each of them.
    ShardReads.catchUp(List.of(shardRouter.catalogue()), CATCH_UP_TIMEOUT);
    return knownSellerAt(order, issuedWallMillis, required);
  }

  private @Nullable ReceiptSeller knownSellerAt(
      OrderView order, long issuedWallMillis, boolean required) {
    // In this order: the old seller is stored before the new one is.
    ReceiptSeller now = currentSeller(order.workspace());
    WordingHistory history = sellerHistory(order.workspace());
    return history.versionsOf(order.group()).stream()
        .filter(version -> issuedWallMillis <= version.untilWallMillis())
        .flatMap(version -> Stream.ofNullable(version.seller()))
        .filter(seller -> !required || seller.hasName())
        .findFirst()
        .orElse(now.hasName() || !(required || history.requiresSeller()) ? now : null);
  }

  ReceiptSeller currentSeller(String workspace) {
    return sellerWording(sellers.sellerOf(workspace));
  }

  public static ReceiptSeller sellerWording(Seller seller) {
    return new ReceiptSeller(
        orEmpty(seller.name()),
        orEmpty(seller.address()),
        orEmpty(seller.taxNumber()),
        orEmpty(seller.vatNumber()));
  }

  private static String orEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }
}
