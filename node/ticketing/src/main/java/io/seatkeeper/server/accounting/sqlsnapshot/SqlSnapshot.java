package io.seatkeeper.server.accounting.sqlsnapshot;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.accounting.sqlsnapshot.SnapshotRow.Table;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.files.tables.RowBatches;
import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.orders.ExternallyPaidOrders;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.payment.method.MovementMethod;
import io.seatkeeper.server.payment.tills.TillStore;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.purged.LatestOrders;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.text.OrderSource;
import io.seatkeeper.server.tickets.checkin.PhoneScans;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a workspace's events, orders and scans, without personal data. Each event is read at one
 * moment. Users' queries depend on the schema: add tables and columns, and change none.
 */
record SqlSnapshot(
    ShardRouter shards,
    EventArchive archive,
    TimeSource time,
    EventDetailsStore eventDetails,
    TillStore tills,
    ScanStore scans) {
  private static final String SCHEMA =
      """
      CREATE TABLE snapshot (workspace TEXT NOT NULL, created_at TEXT NOT NULL);
      CREATE TABLE events (
        id INTEGER PRIMARY KEY, key TEXT NOT NULL, name TEXT NOT NULL, status TEXT NOT NULL,
        chart TEXT NOT NULL, seats INTEGER NOT NULL, booked INTEGER NOT NULL, starts_at TEXT,
        time_zone TEXT, created_at TEXT NOT NULL);
      CREATE TABLE orders (
        id INTEGER PRIMARY KEY, reference TEXT NOT NULL, event_id INTEGER NOT NULL REFERENCES events,
        state TEXT NOT NULL, currency TEXT NOT NULL, currency_digits INTEGER NOT NULL,
        order_fee INTEGER NOT NULL, total INTEGER NOT NULL, paid INTEGER NOT NULL,
        refunded INTEGER NOT NULL, refund_due INTEGER NOT NULL, payment_method TEXT,
        promo_code TEXT, discount INTEGER NOT NULL, shop_reference TEXT, opened_at TEXT NOT NULL,
        changed_at TEXT NOT NULL, utm_source TEXT, utm_medium TEXT, utm_campaign TEXT,
        utm_term TEXT, utm_content TEXT, ref TEXT);
      CREATE TABLE order_lines (
        order_id INTEGER NOT NULL REFERENCES orders, event_id INTEGER NOT NULL REFERENCES events,
        seat TEXT NOT NULL, section TEXT NOT NULL, category TEXT NOT NULL,
        ticket_type TEXT NOT NULL, quantity INTEGER NOT NULL, price INTEGER NOT NULL,
        fee INTEGER NOT NULL);
      CREATE TABLE movements (
        order_id INTEGER NOT NULL REFERENCES orders, kind TEXT NOT NULL, amount INTEGER NOT NULL,
        net INTEGER NOT NULL, payment_method TEXT, till TEXT, recorded_at TEXT);
      CREATE TABLE scans (
        event_id INTEGER NOT NULL REFERENCES events, seat TEXT, action TEXT NOT NULL,
        entrance TEXT NOT NULL, scanned_at TEXT NOT NULL);
      """;

  private enum Status {
    ACTIVE,
    DELETED,
    PURGED
  }

  /** An event, copied under its shard's lock. */
  private record Event(
      int number,
      String key,
      String name,
      String chart,
      Venue venue,
      long booked,
      long createdWallMillis,
      Status status) {
    static Event of(EventView event, Status status) {
      return new Event(
          event.event(),
          event.key(),
          event.name(),
          event.chart(),
          event.venue(),
          event.counts().booked(),
          event.createdWallMillis(),
          status);
    }
  }

  private record EventWithOrders(Event event, Stream<OrderView> orders) {}

  void write(String workspace, RowBatches<SnapshotRow> rows, Sql sql) throws SQLException {
    sql.runScript(SCHEMA);
    sql.update("INSERT INTO snapshot VALUES (?, ?)", workspace, formatTime(time.millis()));
    while (rows.batches().hasNext()) {
      for (SnapshotRow row : rows.batches().next()) {
        row.insert(sql);
      }
    }
  }

  /** Reads this cell's rows. */
  RowBatches<SnapshotRow> read(String workspace) {
    LatestOrders latest = new LatestOrders(shards);
    return RowBatches.ofParts(
        List.of(), eventNumbers(workspace).iterator(), number -> rowsOf(workspace, number, latest));
  }

  private Iterator<List<SnapshotRow>> rowsOf(String workspace, int number, LatestOrders latest) {
    EventWithOrders eventOrders = readEvent(number, latest);
    if (eventOrders == null) {
      return Collections.emptyIterator();
    }
    OrderMapper mapper = new OrderMapper(archive, null);
    // Until the switch, a node of the previous release may be the one that reads these rows.
    boolean withLedger =
        VersionedFeature.LEDGER.isEnabledAt(shards.catalogue().read(ShardView::featureVersion));
    // An order for several dates is written with its first one.
    Stream<OrderView> orders = eventOrders.orders.filter(order -> order.event() == number);
    return Stream.concat(
            Stream.of(eventRows(workspace, eventOrders.event)),
            orders.map(order -> orderRows(order, mapper, withLedger)))
        .iterator();
  }

  private SortedSet<Integer> eventNumbers(String workspace) {
    SortedSet<Integer> numbers = new TreeSet<>();
    for (Shard shard : shards.eventShards()) {
      numbers.addAll(
          shard.<List<Integer>>read(
              view -> view.events(workspace).stream().map(EventView::event).toList()));
    }
    archive.listDeleted(workspace).forEach(past -> numbers.add(past.name().number()));
    return numbers;
  }

  /** Null if the event was purged meanwhile, and had no orders. */
  private @Nullable EventWithOrders readEvent(int number, LatestOrders latest) {
    for (Shard shard : shards.shardsToSearch(number).toList()) {
      EventWithOrders eventOrders =
          shard.read(view -> {
            EventView event = view.event(number);
            return event == null
                ? null
                : new EventWithOrders(
                    Event.of(event, event.deleted() ? Status.DELETED : Status.ACTIVE),
                    view.orders(number).stream());
          });
      if (eventOrders != null) {
        return eventOrders;
      }
    }
    EventArchive.PastEvent past = archive.purgedEvent(number, latest);
    return past == null
        ? null
        : past.read(
            (event, orders) -> new EventWithOrders(Event.of(event, Status.PURGED), orders.get()));
  }

  private List<SnapshotRow> eventRows(String workspace, Event event) {
    List<SnapshotRow> rows = new ArrayList<>();
    boolean active = event.status == Status.ACTIVE;
    Show show =
        active
            ? eventDetails.get(workspace, event.key).record()
            : eventDetails.getDeleted(workspace, event.number);
    String startsAt = show.startsAt();
    rows.add(
        SnapshotRow.of(
            event.number,
            Table.EVENTS,
            event.number,
            event.key,
            event.name,
            lowerCaseName(event.status),
            event.chart,
            event.venue.seatCount(),
            event.booked,
            startsAt == null ? null : formatTime(Instant.parse(startsAt).toEpochMilli()),
            show.timeZone(),
            formatTime(event.createdWallMillis)));
    for (PhoneScans phone :
        active
            ? scans.scansOf(workspace, event.key)
            : scans.scansOfDeletedEvent(workspace, event.number)) {
      for (Scan scan : phone.scans()) {
        boolean known = scan.object() < event.venue.objectCount();
        rows.add(
            SnapshotRow.of(
                event.number,
                Table.SCANS,
                event.number,
                known ? event.venue.object(scan.object()).label() : null,
                lowerCaseName(scan.step()),
                phone.entrance(),
                formatTime(TimeUnit.SECONDS.toMillis(scan.seconds()))));
      }
    }
    return rows;
  }

  private List<SnapshotRow> orderRows(OrderView order, OrderMapper mapper, boolean withLedger) {
    List<SnapshotRow> rows = new ArrayList<>();
    boolean hasCode = ExternallyPaidOrders.hasPromoCode(order);
    String shopReference = order.annotations().note().reference();
    rows.add(
        SnapshotRow.of(
            order.event(),
            Table.ORDERS,
            order.reference(),
            order.event(),
            ApiNames.of(order.state()),
            order.currency(),
            Currencies.decimals(order.currency()),
            order.orderFee(),
            order.total(),
            order.totalPaid(),
            order.refunded(),
            order.refundDue(),
            order.payment().isEmpty() ? null : tills.paymentMethodOf(order),
            hasCode ? order.code() : null,
            hasCode ? order.discount() : 0,
            shopReference.isEmpty() ? null : shopReference,
            formatTime(order.openedWallMillis()),
            formatTime(order.changedWallMillis())));
    Map<String, String> source =
        OrderSource.decode(order.annotations().note().source()).parameters();
    if (!source.isEmpty()) {
      rows.add(
          SnapshotRow.of(
              order.event(),
              Table.ORDER_SOURCES,
              OrderSource.NAMES.stream().map(source::get).toArray()));
    }
    List<Line> lines = mapper.mapLines(order);
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      rows.add(
          SnapshotRow.of(
              order.event(),
              Table.ORDER_LINES,
              order.lines().get(i).event(),
              line.label(),
              line.section(),
              line.categoryName(),
              line.ticketTypeName(),
              line.quantity(),
              line.price(),
              line.fee()));
    }
    for (Movement movement : order.movements()) {
      if (withLedger && movement.amount() > 0) {
        rows.add(movementRow(order, movement));
      }
    }
    return rows;
  }

  private SnapshotRow movementRow(OrderView order, Movement movement) {
    MovementMethod method = tills.methodOf(order, movement);
    return SnapshotRow.of(
        order.event(),
        Table.MOVEMENTS,
        ApiNames.of(movement.kind()),
        movement.amount(),
        movement.net(),
        method.name().isEmpty() ? null : method.name(),
        method.till(),
        movement.stamp() == null ? null : formatTime(movement.stamp().wallMillis()));
  }

  private static String lowerCaseName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** In whole seconds, so that times sort as text. */
  private static String formatTime(long wallMillis) {
    return Instant.ofEpochSecond(Math.floorDiv(wallMillis, 1000)).toString();
  }
}
