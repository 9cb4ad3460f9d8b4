package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.orders.CheckoutBodies;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Receipt numbers: the event's key in upper case and a sequence number, {@code GALA-2027-000123}.
 * Keys are lower case, so no two events share a prefix; an event that reuses a deleted event's key
 * gets a suffix: {@code GALA-2027/2-000001}. A restore begins a new series: {@code
 * GALA-2027/R3FA91C-000001}. The engine assigns sequence numbers without gaps. Orders paid before
 * feature version 10 have none, and use their reference instead.
 *
 * <p>An event can have short numbers instead, {@code E12/0123}. Its prefix is counted in the
 * workspace, and stored before a receipt first shows it.
 */
public final class ReceiptNumbers implements CommandDispatcher.BeforeCommand {

  public static final DocumentKind<Series> SERIES =
      new DocumentKind<>(
          "series/",
          Series.class,
          new Series(0, null),
          new DocumentOwner.EventNumber(),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.CUSTOM,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  public static final DocumentKind<Series> PREFIXES =
      new DocumentKind<>(
          "prefix/",
          Series.class,
          new Series(0, null),
          DocumentOwner.Group.IN_NAME,
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private final EventArchive archive;
  private final int cell;
  private final DocumentStore<Series> pinned;
  private final DocumentStore<Series> prefixes;
  private final DocumentStore<CheckoutSettings> settings;
  private final Map<Integer, String> prefixCache = new ConcurrentHashMap<>();

  /**
   * An event's ordinal among those that have had its key, or those with short numbers, from 1.
   *
   * @param cell the one that has counted it, if the event has moved since
   */
  @io.avaje.jsonb.Json
  record Series(int series, @Nullable Integer cell) {}

  ReceiptNumbers(EventArchive archive, DocumentStores stores, int cell) {
    this.cell = cell;
    this.archive = archive;
    this.pinned = stores.of(SERIES);
    this.prefixes = stores.of(PREFIXES);
    this.settings = stores.of(CheckoutBodies.SETTINGS);
  }

  /**
   * The number of an order's first receipt.
   *
   * @param event the key of its first event
   */
  String firstReceiptNumber(OrderView order, String event) {
    String beginning = prefixCache.get(order.event());
    if (beginning == null) {
      int series = assignSeries(order.workspace(), order.event(), event);
      String name = event + "." + series;
      beginning =
          prefixes.get(order.workspace(), name).revision() != 0 || usesShortNumbers(order, event)
              ? formatShortPrefix(assignShortPrefix(order.workspace(), name))
              : event.toUpperCase(Locale.ROOT) + (series == 1 ? "" : "/" + series);
      prefixCache.put(order.event(), beginning);
    }
    int orderSeries = order.annotations().receiptSeries();
    if (beginning.endsWith("/")) {
      return beginning
          + (orderSeries == 0 ? "" : "R%06X/".formatted(orderSeries))
          + "%04d".formatted(order.receipt());
    }
    return beginning
        + (orderSeries == 0 ? "" : "/R%06X".formatted(orderSeries))
        + "-"
        + (order.receipt() == 0 ? order.reference() : "%06d".formatted(order.receipt()));
  }

  /** Assigns a short prefix before the setting is deleted with its event. */
  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) throws InterruptedException {
    if (command instanceof DeleteEvent delete) {
      String key = archive.readUnpurged(shard, delete.event(), EventView::key);
      OrderView paidOrder =
          shard.read(view -> view.orders(delete.event())).stream()
              .filter(order -> order.wasCaptured() && order.event() == delete.event())
              .findFirst()
              .orElse(null);
      if (key != null && paidOrder != null && usesShortNumbers(paidOrder, key)) {
        // A full store must not prevent the deletion that frees it.
        var _ =
            CommandDispatcher.tryRun(
                () -> firstReceiptNumber(paidOrder, key), Rejection.TOO_MUCH_STATE);
      }
    }
    return null;
  }

  private boolean usesShortNumbers(OrderView order, String event) {
    boolean living = archive.readUnpurged(null, order.event(), EventView::key) != null;
    CheckoutSettings checkout =
        living
            ? settings.get(order.workspace(), event).record()
            : settings.getDeleted(order.workspace(), order.event());
    return Boolean.TRUE.equals(checkout.shortReceiptNumbers());
  }

  private Series assignShortPrefix(String workspace, String name) {
    Series series = prefixes.get(workspace, name).record();
    if (series.series > 0) {
      return series;
    }
    Series next =
        updateSeries(prefixes, workspace, "last", last -> new Series(last.series + 1, null));
    return updateSeries(prefixes, workspace, name, current -> current.series > 0 ? current : next);
  }

  private static Series updateSeries(
      DocumentStore<Series> store, String workspace, String name, UnaryOperator<Series> change) {
    try {
      return store.update(workspace, name, change::apply).record();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while storing a receipt series", e);
    }
  }

  /**
   * Deleted events that sold nothing are purged without a trace, so counting again could give
   * another number. It is therefore stored before a receipt first shows it.
   */
  private int assignSeries(String workspace, int number, String key) {
    int series = storedSeries(workspace, number);
    if (series > 0) {
      return series;
    }
    series = 1;
    Comparator<Integer> byCreation = archive.byCreation();
    for (EventArchive.PastEvent earlierEvent :
        archive.findDeleted(WorkspaceScope.any(), key).reversed()) {
      if (byCreation.compare(earlierEvent.name().number(), number) < 0) {
        series =
            Math.max(
                    series,
                    storedSeries(earlierEvent.name().workspace(), earlierEvent.name().number()))
                + 1;
      }
    }
    return series == 1 ? 1 : pinSeries(workspace, number, new Series(series, null));
  }

  private int storedSeries(String workspace, int number) {
    return pinned.get(workspace, Integer.toString(number)).record().series;
  }

  private int pinSeries(String workspace, int number, Series series) {
    return updateSeries(
            pinned,
            workspace,
            Integer.toString(number),
            current -> current.series > 0 ? current : series)
        .series;
  }

  static String correctionNumber(String first, int count) {
    return first + "-" + count;
  }

  /** Each cell counts its own events, so that it issues receipts while it is isolated. */
  private String formatShortPrefix(Series prefix) {
    int counter = Objects.requireNonNullElse(prefix.cell, cell);
    return (counter == Cell.PRIMARY ? "" : "C" + counter) + "E" + prefix.series + "/";
  }
}
