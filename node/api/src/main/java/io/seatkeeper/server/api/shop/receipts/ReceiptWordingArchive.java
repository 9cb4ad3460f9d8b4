package io.seatkeeper.server.api.shop.receipts;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventArchive;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Kept;
import io.seatkeeper.server.api.inventory.documents.DocumentStores;
import io.seatkeeper.server.api.inventory.salesrules.SaleBodies;
import io.seatkeeper.server.api.inventory.salesrules.SaleScheduleBuilder;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.SellerRequests;
import io.seatkeeper.server.api.inventory.shows.SellerRequests.Seller;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.ReceiptSeller;
import io.seatkeeper.server.ticketing.receipt.WordingHistory;
import io.seatkeeper.server.ticketing.receipt.WordingHistory.EventWording;
import io.seatkeeper.server.ticketing.receipt.WordingHistory.WordingVersion;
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
          OnGoLive.SKIP_SALES,
          OnRestore.CUSTOM,
          Archiving.WITH_EVENT,
          QuotaClass.ESSENTIAL);

  static final String SELLER = "seller";
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final ShardRouter shardRouter;
  private final EventArchive archive;
  private final EventDetailsStore shows;
  private final SellerEndpoints sellers;

  /** By the number of the event, which outlives its key. */
  private final DocumentStore<WordingHistory> histories;

  ReceiptWordingArchive(
      ShardRouter shardRouter,
      EventArchive archive,
      DocumentStores stores,
      EventDetailsStore shows,
      SellerEndpoints sellers) {
    this.shardRouter = shardRouter;
    this.archive = archive;
    this.shows = shows;
    this.sellers = sellers;
    this.histories = stores.of(KIND);
  }

  @Override
  public @Nullable Refused before(Shard shard, Command command) throws InterruptedException {
    return switch (command) {
      case UpdateEvent update -> freeze(shard, update.event(), command);
      case SetPrices prices -> freeze(shard, prices.event(), command);
      case ScheduleSale schedule -> freeze(shard, schedule.event(), command);
      case ChangeChart chart -> freeze(shard, chart.event(), command);
      case DeleteEvent delete -> freeze(shard, delete.event(), command);
      case BringEventBack back -> freeze(shard, back.event(), command);
      case StorePaper paper when EventDetailsStore.KIND.matches(paper.name()) -> {
        String key = EventDetailsStore.KIND.stripPrefix(paper.name());
        Shard home = shardRouter.having(key);
        if (home == null) {
          yield null;
        }
        yield freeze(
            home,
            home.read(view -> WorkspaceScope.of(paper.workspace()).number(view, key)),
            command);
      }
      case StorePaper paper when SellerRequests.SELLER.matches(paper.name()) -> {
        freezeSeller(paper.workspace());
        yield null;
      }
      default -> null;
    };
  }

  /** Stores nothing for a rejected command, which must change no state. */
  private @Nullable Refused freeze(Shard shard, int number, Command command)
      throws InterruptedException {
    long lastIssued = lastIssued(shard, number);
    Named event = lastIssued == 0 ? null : archive.living(shard, number, Named::of);
    if (event == null || lastIssued <= history(event.workspace, number).untilWallMillis()) {
      return null;
    }
    Refused refused = shard.whyRefused(command);
    if (refused == null) {
      CommandDispatcher.catchUp(List.of(shardRouter.catalogue()), CATCH_UP);
      keep(
          event.workspace,
          Integer.toString(number),
          new WordingVersion(lastIssued, current(event), null));
    }
    return refused;
  }

  /** Returns an upper bound for the time of an event's receipts; 0 if it has none. */
  static long lastIssued(Shard shard, int event) {
    CommandDispatcher.catchUp(List.of(shard), CATCH_UP);
    return shard.read(view -> view.orders(event)).stream()
        .filter(OrderView::isTaken)
        .mapToLong(OrderView::changedWallMillis)
        .max()
        .orElse(0);
  }

  private void freezeSeller(String workspace) throws InterruptedException {
    CommandDispatcher.catchUp(shardRouter.shards(), CATCH_UP);
    List<Shard> shards = shardRouter.ofEvents();
    boolean sold =
        shards.stream()
                .anyMatch(
                    shard -> shard.read(view -> view.orderCount() + view.archived().orders()) > 0)
            || !archive.of(workspace).isEmpty();
    if (sold) {
      long now =
          shards.stream().mapToLong(shard -> shard.read(ShardView::wallMillis)).max().orElseThrow();
      keep(workspace, SELLER, new WordingVersion(now, null, currentSeller(workspace)));
    }
  }

  private void keep(String workspace, String name, WordingVersion version)
      throws InterruptedException {
    histories.change(workspace, name, history -> history.with(version));
  }

  /** An event's identity and current wording, from the engine's state. */
  record Named(String workspace, String key, String chart, boolean deleted, EventWording wording) {
    static Named of(EventView event) {
      Map<String, String> types = new TreeMap<>();
      event.prices().ticketTypes().forEach(type -> types.put(type.key(), type.name()));
      String zone = SaleBodies.timeZone(event.sale().schedule());
      return new Named(
          event.workspace(),
          event.key(),
          event.chart(),
          event.deleted(),
          new EventWording(event.name(), null, zone, event.chartVersion(), types));
    }
  }

  /** Also finds purged events; null if nothing is stored any more. */
  @Nullable Named find(@Nullable Shard home, int number) {
    Named living = archive.living(home, number, Named::of);
    Named gone = living == null ? archive.deleted(number, Named::of) : null;
    return gone == null
        ? living
        : new Named(gone.workspace, gone.key, gone.chart, true, gone.wording);
  }

  /**
   * Returns the wording for a receipt issued now. A deleted event's key may belong to another
   * event.
   */
  EventWording current(Named event) {
    return wording(event, shows.of(event.workspace, event.key).record());
  }

  static EventWording wording(Named event, Show ofKey) {
    Show show = event.deleted ? Show.NONE : ofKey;
    EventWording own = event.wording;
    String zone = SaleScheduleBuilder.timeZone(show.timeZone());
    return new EventWording(
        own.name(),
        show.startsAt(),
        zone.isEmpty() ? own.timeZone() : zone,
        own.chartVersion(),
        own.ticketTypes());
  }

  WordingHistory history(String workspace, int event) {
    return histories.of(workspace, Integer.toString(event)).record();
  }

  /** An earlier version of an event's chart; null when the catalogue does not have it. */
  @Nullable Venue venue(Named event, int chartVersion) {
    ChartView chart =
        shardRouter
            .catalogue()
            .read(view -> view.chart(event.workspace, event.chart, chartVersion));
    return chart == null ? null : chart.venue();
  }

  /** The earlier versions of a chart by which issued receipts name their places. Reads archives. */
  public Set<Integer> chartVersions(String workspace, String chart) {
    Set<Integer> versions = new HashSet<>();
    for (Kept<WordingHistory> history : histories.all(workspace).values()) {
      Named event =
          history.name().equals(SELLER) ? null : find(null, Integer.parseInt(history.name()));
      if (event != null && event.chart.equals(chart)) {
        history.record().versions().stream()
            .flatMap(version -> Stream.ofNullable(version.event()))
            .forEach(wording -> versions.add(wording.chartVersion()));
      }
    }
    return versions;
  }

  ReceiptSeller seller(String workspace, long issuedWallMillis) {
    // In this order: the old seller is stored before the new one is.
    ReceiptSeller now = currentSeller(workspace);
    WordingVersion version = histories.of(workspace, SELLER).record().at(issuedWallMillis);
    return version == null ? now : Objects.requireNonNullElse(version.seller(), now);
  }

  private ReceiptSeller currentSeller(String workspace) {
    return wording(sellers.of(workspace));
  }

  static ReceiptSeller wording(Seller seller) {
    return new ReceiptSeller(
        text(seller.name()),
        text(seller.address()),
        text(seller.taxNumber()),
        text(seller.vatNumber()));
  }

  private static String text(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }
}
