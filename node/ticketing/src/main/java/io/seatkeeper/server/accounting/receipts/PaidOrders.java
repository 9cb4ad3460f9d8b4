package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.accounting.receipts.ReceiptRows.Source;
import io.seatkeeper.server.accounting.receipts.SalesPeriods.Period;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.purged.LatestOrders;
import io.seatkeeper.server.state.purged.PurgedEvents;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the orders needed for bookkeeping, including those of deleted events. Not for event loops.
 */
public final class PaidOrders {
  private final EventArchive archive;
  private final ShardRouter shards;
  private final EventDirectory events;
  private final ReceiptService service;
  private final SalesPeriods periods;

  PaidOrders(
      ShardRouter shards,
      OrderIndex orderIndex,
      EventDirectory events,
      EventArchive archive,
      ReceiptService service) {
    this.shards = shards;
    this.events = events;
    this.archive = archive;
    this.service = service;
    this.periods = new SalesPeriods(shards, orderIndex);
  }

  /**
   * An order with its full history of charges.
   *
   * @param changes the amounts of its receipts, oldest first; none if it never had tickets
   * @param shows looks up its events by number
   * @param lines maps its lines to their API form
   * @param receiptDates the date on its receipt of a wall time
   */
  public record Account(
      OrderView order,
      List<ReceiptAmounts> changes,
      IntFunction<ReceiptEventDetails> shows,
      Function<OrderLine, Line> lines,
      LongFunction<LocalDate> receiptDates) {}

  /** The time zone in which an event's receipts are dated now. */
  public ZoneId zoneOf(EventMetadata event) {
    return service.newBuilder(event.workspace(), event.shard()).eventDetails(event.number()).zone();
  }

  /**
   * Visits each order that has or had tickets or money for an event.
   *
   * @param listener returns the visitor, given the event's number
   */
  public void forEachInEvent(
      String key, Credential credential, IntFunction<Consumer<Account>> listener) {
    Source source = sourcesForEvent(key, credential).getFirst();
    forEachInSource(credential.workspace(), source, _ -> true, listener.apply(source.event()));
  }

  /**
   * Visits once each order that gained or lost tickets in a date range. Orders of nearby days may
   * be included.
   */
  public void forEachInDateRange(
      String workspace, LocalDate from, LocalDate until, Consumer<Account> listener) {
    Period period = Period.coveringDays(from, until);
    for (Source source : sourcesForPeriod(workspace, period)) {
      forEachInSource(
          workspace,
          source,
          order -> order.event() == source.event() && period.overlaps(order),
          listener);
    }
  }

  private List<Source> sourcesForPeriod(String workspace, Period period) {
    LatestOrders latest = new LatestOrders(shards);
    return periods.eventsInPeriod(workspace, period).stream()
        .flatMap(event -> Stream.ofNullable(orderSource(event, latest)))
        .toList();
  }

  private @Nullable Source orderSource(int event, LatestOrders latest) {
    Shard home = shards.shardWithEvent(event);
    if (home != null) {
      return orderSource(home, event);
    }
    EventArchive.PastEvent past = archive.purgedEvent(event, latest);
    return past == null || !new PurgedEvents(shards).isAtHome(past.name())
        ? null
        : orderSource(past);
  }

  private static Source orderSource(Shard shard, int event) {
    return new Source(
        event, shard, Set.of(), () -> shard.read(view -> view.orders(event)).stream());
  }

  private static Source orderSource(EventArchive.PastEvent past) {
    return new Source(past.name().number(), null, Set.of(), past::orders);
  }

  private void forEachInSource(
      String workspace, Source source, Predicate<OrderView> filter, Consumer<Account> listener) {
    List<OrderView> orders =
        source
            .orders()
            .get()
            .filter(filter.and(PaidOrders::mayCountAsSale))
            .sorted(Comparator.comparing(OrderView::isFree))
            .toList();
    ReceiptBuilder builder = service.newBuilder(workspace, source.home());
    OrderMapper mapper = new OrderMapper(archive, source.home());
    Map<String, IssuedFacts> issued = service.issued().factsOf(source.home(), orders);
    for (OrderView order : orders) {
      IssuedFacts facts = issued.getOrDefault(order.reference(), IssuedFacts.NOTHING);
      if (!facts.statements().isEmpty() || order.totalPaid() > 0) {
        listener.accept(toAccount(order, facts, builder, mapper));
      }
    }
  }

  public Account accountOf(EventMetadata event, OrderView order) {
    return toAccount(
        order,
        service.issued().factsOf(event.shard(), order),
        service.newBuilder(event.workspace(), event.shard()),
        new OrderMapper(archive, event.shard()));
  }

  private static Account toAccount(
      OrderView order, IssuedFacts facts, ReceiptBuilder builder, OrderMapper mapper) {
    return new Account(
        order,
        facts.statements().isEmpty() ? List.of() : builder.chargeHistory(order, facts),
        builder::eventDetails,
        line -> mapper.mapLines(List.of(line)).getFirst(),
        wallMillis -> builder.receiptDate(order, wallMillis));
  }

  static boolean mayCountAsSale(OrderView order) {
    return order.wasCaptured()
        || !order.ledger().deposits().isEmpty()
        || (order.isFree() && (order.state().isBooked() || order.state() == OrderState.CANCELLED));
  }

  List<Source> sourcesForEvent(String key, Credential credential) {
    EventMetadata metadata = events.findOrNull(WorkspaceScope.of(credential), key);
    Shard home = metadata == null ? null : metadata.shard();
    return archive.read(
        key,
        credential,
        (event, orders) -> {
          List<OrderView> eventOrders = orders.get().toList();
          Set<Integer> dates = new HashSet<>();
          eventOrders.stream()
              .filter(OrderView::wasCaptured)
              .forEach(order -> dates.addAll(order.events()));
          return List.of(new Source(event.event(), home, dates, eventOrders::stream));
        });
  }

  List<Source> sourcesForWorkspace(String workspace) {
    List<Source> sources = new ArrayList<>();
    Set<Integer> listedEvents = new HashSet<>();
    for (EventArchive.PastEvent event : archive.listDeleted(workspace)) {
      listedEvents.add(event.name().number());
      sources.add(orderSource(event));
    }
    for (Shard shard : shards.eventShards()) {
      Set<String> left = shards.groupsThatLeft(shard);
      for (int event : shard.read(view -> eventsOnShard(view, workspace, left))) {
        if (listedEvents.add(event)) {
          sources.add(orderSource(shard, event));
        }
      }
    }
    return sources;
  }

  private static List<Integer> eventsOnShard(ShardView view, String workspace, Set<String> left) {
    return view.events(workspace).stream()
        .filter(event -> !left.contains(event.group()))
        .map(EventView::event)
        .toList();
  }

  /**
   * All events, because their tax rates are a table's columns. Only those that can have receipts in
   * the month have orders.
   */
  List<Source> sourcesForMonth(String workspace, YearMonth month) {
    Period period = Period.coveringDays(month.atDay(1), month.atEndOfMonth());
    Set<Integer> activeEvents = Set.copyOf(periods.eventsInPeriod(workspace, period));
    return sourcesForWorkspace(workspace).stream()
        .map(source ->
            activeEvents.contains(source.event())
                ? source
                : new Source(source.event(), source.home(), Set.of(), Stream::empty))
        .toList();
  }
}
