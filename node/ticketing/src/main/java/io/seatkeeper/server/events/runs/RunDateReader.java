package io.seatkeeper.server.events.runs;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.EventSchedule;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.reports.EventRevenue;
import io.seatkeeper.server.events.reports.SoldPlaces;
import io.seatkeeper.server.events.runs.RunBodies.DateLock;
import io.seatkeeper.server.events.runs.RunBodies.PaidAmount;
import io.seatkeeper.server.events.runs.RunBodies.PriceRange;
import io.seatkeeper.server.events.runs.RunBodies.RunDate;
import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.metrics.PublicSaleInventory;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the dates of a run, with their sales. Not for event loops. */
final class RunDateReader {

  /** By event number. Counting reads an event's orders, which may be archived. */
  private final Map<Integer, Figures> cache = new ConcurrentHashMap<>();

  private final EventDirectory events;
  private final EventDetailsStore eventDetails;
  private final EventCancellationStore cancellations;
  private final TimeSource time;

  RunDateReader(
      EventDirectory events,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      TimeSource time) {
    this.events = events;
    this.eventDetails = eventDetails;
    this.cancellations = cancellations;
    this.time = time;
  }

  /**
   * The part of an event's state that is cheap to read. Its figures change only with it.
   *
   * @param payments the revenue or, for an archived event, the hash of its group's orders
   */
  private record Header(long version, long payments, String name, EventSale sale, boolean fenced) {
    static Header of(ShardView view, EventView event) {
      return new Header(
          event.version(),
          event.archived()
              ? view.indexes().hashOfOrders(event.group())
              : EventRevenue.netOf(view.revenue(event.event())),
          event.name(),
          event.sale(),
          event.fenced());
    }
  }

  private record Figures(
      Header header,
      long seats,
      long sold,
      long held,
      long onSale,
      List<PaidAmount> paid,
      @Nullable PriceRange priceRange) {}

  /**
   * Returns the dates that still exist, earliest first.
   *
   * @param differences is called for those that are not locked
   */
  List<RunDate> read(
      String workspace,
      Collection<String> keys,
      Function<EventMetadata, @Nullable List<String>> differences) {
    return keys.stream()
        .flatMap(key -> Stream.ofNullable(events.findOrNull(WorkspaceScope.of(workspace), key)))
        .map(event -> describe(event, differences))
        .sorted(Comparator.comparing(RunDateReader::startOf).thenComparing(RunDate::key))
        .toList();
  }

  private static Instant startOf(RunDate date) {
    return date.startsAt() == null ? Instant.MAX : Instant.parse(date.startsAt());
  }

  /** The reason why changes to a run skip a date; null if they do not. */
  @Nullable DateLock lockOf(EventMetadata event) {
    if (cancellations.find(event.workspace(), event.key()) != null) {
      return DateLock.CANCELLED;
    }
    return EventSchedule.endTime(showOf(event)).isBefore(time.instant()) ? DateLock.PAST : null;
  }

  private Show showOf(EventMetadata event) {
    return eventDetails.get(event.workspace(), event.key()).record();
  }

  private RunDate describe(
      EventMetadata event, Function<EventMetadata, @Nullable List<String>> differences) {
    Header header = event.read(Header::of);
    Figures figures = cache.get(event.number());
    if (figures == null || !figures.header.equals(header)) {
      figures = count(event, header);
      cache.put(event.number(), figures);
    }
    ShowTimeParser times = ShowTimeParser.of(showOf(event));
    Instant starts = times.starts();
    Instant ends = times.ends();
    DateLock lock = lockOf(event);
    return new RunDate(
        event.key(),
        header.name,
        starts == null ? null : starts.toString(),
        times.zone().getId(),
        ApiNames.of(header.sale.state()),
        header.sale.stopped(),
        header.fenced,
        lock,
        figures.seats,
        figures.sold,
        figures.held,
        figures.onSale,
        figures.paid,
        figures.priceRange,
        lock == null ? differences.apply(event) : null,
        ends == null ? null : ends.toString());
  }

  private static Figures count(EventMetadata event, Header header) {
    Prices prices = event.read((_, view) -> view.prices());
    Map<String, Long> totals = new TreeMap<>();
    if (!prices.isFree()) {
      totals.put(prices.currency(), 0L);
    }
    if (header.payments != 0) {
      EventRevenue.sumByCurrency(event.shard(), event.number())
          .forEach((currency, revenue) -> totals.put(currency, EventRevenue.netOf(revenue)));
    }
    List<PaidAmount> amounts = totals.entrySet().stream().map(PaidAmount::of).toList();
    return event.read((shard, view) ->
        new Figures(
            header,
            view.venue().seatCount(),
            SoldPlaces.count(shard, view),
            view.counts().held(),
            PublicSaleInventory.of(view).free(),
            amounts,
            PriceRange.of(prices)));
  }
}
