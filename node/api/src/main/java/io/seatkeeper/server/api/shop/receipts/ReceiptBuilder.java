package io.seatkeeper.server.api.shop.receipts;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Line;
import io.seatkeeper.server.api.shop.orders.OrderMapper;
import io.seatkeeper.server.api.shop.receipts.ReceiptWordingArchive.Named;
import io.seatkeeper.server.ticketing.receipt.OrderChargeReplay;
import io.seatkeeper.server.ticketing.receipt.OrderRevision;
import io.seatkeeper.server.ticketing.receipt.OrderRevisions;
import io.seatkeeper.server.ticketing.receipt.ReceiptAmounts;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.Receipt;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.ReceiptLine;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.ReceiptSeat;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.ReceiptTax;
import io.seatkeeper.server.ticketing.receipt.TaxHistory;
import io.seatkeeper.server.ticketing.receipt.TaxRates;
import io.seatkeeper.server.ticketing.receipt.TaxRequests.Taxes;
import io.seatkeeper.server.ticketing.receipt.TaxedPriceComponent;
import io.seatkeeper.server.ticketing.receipt.WordingHistory;
import io.seatkeeper.server.ticketing.receipt.WordingHistory.EventWording;
import io.seatkeeper.server.ticketing.receipt.WordingHistory.WordingVersion;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Builds the receipts of a workspace's orders, and caches event data for one response. */
final class ReceiptBuilder {
  private static final EventWording UNKNOWN = new EventWording("", null, "UTC", 0, Map.of());

  private final String workspace;
  private final @Nullable Shard home;
  private final OrderMapper mapper;
  private final ReceiptWordingArchive archive;
  private final TaxStore taxes;
  private final ReceiptNumbers numbers;
  private final Map<Integer, Event> events = new HashMap<>();

  /**
   * @param home the shard of the orders' events; null if unknown
   */
  ReceiptBuilder(
      String workspace,
      @Nullable Shard home,
      OrderMapper mapper,
      ReceiptWordingArchive archive,
      TaxStore taxes,
      ReceiptNumbers numbers) {
    this.workspace = workspace;
    this.home = home;
    this.mapper = mapper;
    this.archive = archive;
    this.taxes = taxes;
    this.numbers = numbers;
  }

  /** An event as it is now, and as it was. */
  private final class Event {
    private final int number;
    private final @Nullable Named named;
    private final EventWording now;
    private final WordingHistory history;
    private final Map<Integer, OrderMapper> charts = new HashMap<>();

    Event(int number) {
      this.number = number;
      this.named = archive.find(home, number);
      this.now = named == null ? UNKNOWN : archive.current(named);
      this.history = archive.history(workspace, number);
    }

    String key() {
      return named == null ? "" : named.key();
    }

    EventWording at(long wallMillis) {
      WordingVersion version = history.at(wallMillis);
      return version == null ? now : Objects.requireNonNullElse(version.event(), now);
    }

    Line place(OrderLine line, int chartVersion) {
      return charts.computeIfAbsent(chartVersion, this::wordsOf).lines(List.of(line)).getFirst();
    }

    private OrderMapper wordsOf(int chartVersion) {
      Venue earlier =
          named == null || chartVersion == now.chartVersion()
              ? null
              : archive.venue(named, chartVersion);
      return earlier == null ? mapper : mapper.withVenue(number, earlier);
    }
  }

  private Event event(int number) {
    return events.computeIfAbsent(number, Event::new);
  }

  /** The event's current key, name, start and time zone. */
  ReceiptEventDetails facts(int number) {
    Event event = event(number);
    return new ReceiptEventDetails(
        event.key(), event.now.name(), event.now.startsAt(), ZoneId.of(event.now.timeZone()));
  }

  /**
   * Returns the taxes of an order's first event; null if it has none.
   *
   * @param turns its revisions since payment; empty if it was never paid
   */
  @Nullable Taxes taxes(OrderView order, List<OrderRevision> turns) {
    return rates(order, turns).apply(order.event()).taxes();
  }

  private IntFunction<TaxRates> rates(OrderView order, List<OrderRevision> turns) {
    return event -> {
      TaxHistory history = taxes.of(workspace, event);
      boolean untaxed =
          history.untaxedUntilWallMillis() > 0
              && !turns.isEmpty()
              && OrderRevisions.of(order, turns).since(event) <= history.untaxedUntilWallMillis();
      return (untaxed ? TaxHistory.NONE : history).at(order.openedWallMillis());
    };
  }

  /** Empty if the order's places were never paid. */
  List<Receipt> receipts(OrderView order, List<OrderRevision> turns) {
    if (turns.isEmpty()) {
      return List.of();
    }
    Taxes told = taxes(order, turns);
    Event event = event(order.event());
    String first = numbers.of(order, event.key());
    // A ticket that is given back is called what it was when it was sold.
    Map<OrderLine, Long> soldAt = new HashMap<>();
    List<Receipt> receipts = new ArrayList<>();
    for (ReceiptAmounts receiptAmounts :
        OrderChargeReplay.statements(order, turns, rates(order, turns), isIncluded(told))) {
      long issued = receiptAmounts.wallMillis();
      List<ReceiptLine> lines = new ArrayList<>();
      for (TaxedPriceComponent charge : receiptAmounts.charges()) {
        if (charge.line() != null && charge.quantity() > 0) {
          soldAt.put(charge.line(), issued);
        }
        lines.add(line(charge, told, soldAt.getOrDefault(charge.line(), issued)));
      }
      int count = receipts.size();
      receipts.add(
          new Receipt(
              count == 0 ? first : ReceiptNumbers.correction(first, count),
              count == 0 ? null : first,
              LocalDate.ofInstant(
                      Instant.ofEpochMilli(issued), ZoneId.of(event.at(issued).timeZone()))
                  .toString(),
              lines,
              told == null ? null : taxSums(receiptAmounts),
              receiptAmounts.net(),
              receiptAmounts.gross() - receiptAmounts.net(),
              receiptAmounts.gross()));
    }
    return receipts;
  }

  /** Returns the charges behind an order's receipts. Requires at least one revision. */
  List<ReceiptAmounts> changes(OrderView order, List<OrderRevision> turns) {
    return OrderChargeReplay.changes(
        order, turns, rates(order, turns), isIncluded(taxes(order, turns)));
  }

  private static boolean isIncluded(@Nullable Taxes told) {
    return told == null || told.included();
  }

  private ReceiptLine line(
      TaxedPriceComponent charge, @Nullable Taxes told, long wordedWallMillis) {
    long price = isIncluded(told) ? charge.each() : charge.rate().net(charge.each());
    String kind = charge.kind().name().toLowerCase(Locale.ROOT);
    String percent = told == null ? null : charge.rate().percent();
    int quantity = charge.quantity();
    OrderLine line = charge.line();
    if (line == null) {
      return new ReceiptLine(
          kind, "", "", null, "", "", null, "", quantity, price, price * quantity, percent);
    }
    Event event = event(line.event());
    EventWording wording = event.at(wordedWallMillis);
    Line place = event.place(line, wording.chartVersion());
    return new ReceiptLine(
        kind,
        event.key(),
        wording.name(),
        wording.startsAt(),
        ZoneId.of(wording.timeZone()).getId(),
        place.displayedLabel(),
        ReceiptSeat.of(place.displayedLabel(), place.section(), place.row()),
        line.typeName().isEmpty()
            ? wording.ticketTypes().getOrDefault(line.ticketType(), line.ticketType())
            : line.typeName(),
        quantity,
        price,
        price * quantity,
        percent);
  }

  private static List<ReceiptTax> taxSums(ReceiptAmounts receiptAmounts) {
    return receiptAmounts.taxes().stream()
        .map(
            sum ->
                new ReceiptTax(
                    sum.rate().percent(), sum.rate().reason(), sum.net(), sum.tax(), sum.gross()))
        .toList();
  }
}
