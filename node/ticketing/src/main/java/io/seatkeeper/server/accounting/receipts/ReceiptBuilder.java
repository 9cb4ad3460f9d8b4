package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipt;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptLine;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeat;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptTax;
import io.seatkeeper.server.accounting.receipts.ReceiptWordingArchive.WordingSnapshot;
import io.seatkeeper.server.accounting.receipts.WordingHistory.EventWording;
import io.seatkeeper.server.accounting.receipts.WordingHistory.WordingVersion;
import io.seatkeeper.server.accounting.taxes.TaxHistory;
import io.seatkeeper.server.accounting.taxes.TaxRates;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Taxes;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.orders.OrderMapper;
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
    private final @Nullable WordingSnapshot snapshot;
    private final EventWording now;
    private final WordingHistory history;
    private final Map<Integer, OrderMapper> charts = new HashMap<>();

    Event(int number) {
      this.number = number;
      this.snapshot = archive.findEvent(home, number);
      this.now = snapshot == null ? UNKNOWN : archive.currentWording(snapshot);
      this.history = archive.history(workspace, number);
    }

    String key() {
      return snapshot == null ? "" : snapshot.key();
    }

    EventWording wordingAt(long wallMillis) {
      WordingVersion version = history.versionAt(wallMillis);
      return version == null ? now : Objects.requireNonNullElse(version.event(), now);
    }

    Line mapLine(OrderLine line, int chartVersion) {
      return charts
          .computeIfAbsent(chartVersion, this::mapperForChart)
          .mapLines(List.of(line))
          .getFirst();
    }

    private OrderMapper mapperForChart(int chartVersion) {
      Venue oldVenue =
          snapshot == null || chartVersion == now.chartVersion()
              ? null
              : archive.venueAtVersion(snapshot, chartVersion);
      return oldVenue == null ? mapper : mapper.withVenue(number, oldVenue);
    }
  }

  private Event cachedEvent(int number) {
    return events.computeIfAbsent(number, Event::new);
  }

  /** The event's current key, name, start and time zone. */
  ReceiptEventDetails eventDetails(int number) {
    Event event = cachedEvent(number);
    return new ReceiptEventDetails(
        event.key(), event.now.name(), event.now.startsAt(), ZoneId.of(event.now.timeZone()));
  }

  /** Returns the taxes of an order's first event; null if it has none. */
  @Nullable Taxes taxesOf(OrderView order, IssuedFacts facts) {
    return taxRatesByEvent(order, facts).apply(order.event()).taxes();
  }

  private IntFunction<TaxRates> taxRatesByEvent(OrderView order, IssuedFacts facts) {
    return event -> {
      TaxHistory history = taxes.historyOf(workspace, event);
      boolean untaxed =
          history.untaxedUntilWallMillis() > 0
              && !facts.statements().isEmpty()
              && facts.firstBilledMillis(event) <= history.untaxedUntilWallMillis();
      return (untaxed ? TaxHistory.NONE : history).ratesAt(order.openedWallMillis());
    };
  }

  /** Empty if the order's places were never paid. */
  List<Receipt> buildReceipts(OrderView order, IssuedFacts facts) {
    if (facts.statements().isEmpty()) {
      return List.of();
    }
    Taxes orderTaxes = taxesOf(order, facts);
    Event event = cachedEvent(order.event());
    String first = numbers.firstReceiptNumber(order, event.key());
    // A ticket that is given back is called what it was when it was sold.
    Map<OrderLine, Long> soldAt = new HashMap<>();
    List<Receipt> receipts = new ArrayList<>();
    for (ReceiptAmounts receiptAmounts :
        OrderChargeReplay.receiptAmounts(
            order, facts, taxRatesByEvent(order, facts), isTaxIncluded(orderTaxes))) {
      long issuedMillis = receiptAmounts.wallMillis();
      List<ReceiptLine> lines = new ArrayList<>();
      for (TaxedPriceComponent charge : receiptAmounts.charges()) {
        if (charge.line() != null && charge.quantity() > 0) {
          soldAt.put(charge.line(), issuedMillis);
        }
        lines.add(buildLine(charge, orderTaxes, soldAt.getOrDefault(charge.line(), issuedMillis)));
      }
      int count = receipts.size();
      receipts.add(
          new Receipt(
              count == 0 ? first : ReceiptNumbers.correctionNumber(first, count),
              count == 0 ? null : first,
              receiptDate(order, issuedMillis).toString(),
              lines,
              orderTaxes == null ? null : taxSums(receiptAmounts),
              receiptAmounts.net(),
              receiptAmounts.gross() - receiptAmounts.net(),
              receiptAmounts.gross()));
    }
    return receipts;
  }

  /** The day at the venue on which an order's receipt was issued. */
  LocalDate receiptDate(OrderView order, long issuedWallMillis) {
    String zone = cachedEvent(order.event()).wordingAt(issuedWallMillis).timeZone();
    return LocalDate.ofInstant(Instant.ofEpochMilli(issuedWallMillis), ZoneId.of(zone));
  }

  /** Returns the charges behind an order's receipts. Requires at least one statement. */
  List<ReceiptAmounts> chargeHistory(OrderView order, IssuedFacts facts) {
    return OrderChargeReplay.itemisedChanges(
        order, facts, taxRatesByEvent(order, facts), isTaxIncluded(taxesOf(order, facts)));
  }

  private static boolean isTaxIncluded(@Nullable Taxes orderTaxes) {
    return orderTaxes == null || orderTaxes.included();
  }

  private ReceiptLine buildLine(
      TaxedPriceComponent charge, @Nullable Taxes orderTaxes, long wordedWallMillis) {
    long price =
        isTaxIncluded(orderTaxes) ? charge.unitPrice() : charge.rate().net(charge.unitPrice());
    String kind = charge.kind().name().toLowerCase(Locale.ROOT);
    String percent = orderTaxes == null ? null : charge.rate().percent();
    int quantity = charge.quantity();
    OrderLine line = charge.line();
    if (line == null) {
      return new ReceiptLine(
          kind, "", "", null, "", "", null, "", quantity, price, price * quantity, percent);
    }
    Event event = cachedEvent(line.event());
    EventWording wording = event.wordingAt(wordedWallMillis);
    Line place = event.mapLine(line, wording.chartVersion());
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
        .map(sum ->
            new ReceiptTax(
                sum.rate().percent(), sum.rate().reason(), sum.net(), sum.tax(), sum.gross()))
        .toList();
  }
}
