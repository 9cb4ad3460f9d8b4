package io.seatkeeper.server.accounting.receipts;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipt;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptTax;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.files.tables.Download;
import io.seatkeeper.server.files.tables.RowBatches;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.state.placement.CellExport;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Receipts as a table for bookkeeping: one row each, by event and then by number. Each tax rate has
 * two columns, so columns can be summed.
 */
record ReceiptRows(ReceiptService service, Function<OrderView, String> paidBy) {
  static final CellExport.RowFormat<Row> FORMAT =
      CellExport.RowFormat.json(
          Row.class,
          Comparator.comparing((Row row) -> !row.deleted).thenComparingInt(Row::eventNumber));

  private static final Comparator<OrderView> BY_NUMBER =
      Comparator.comparingInt(OrderView::receipt)
          .thenComparingLong(OrderView::openedWallMillis)
          .thenComparing(OrderView::reference);

  /**
   * An event whose receipts are exported.
   *
   * @param home its shard; null if it was deleted
   * @param otherDates further events whose tax rates its orders can have
   */
  record Source(
      int event,
      @Nullable Shard home,
      Set<Integer> otherDates,
      Supplier<Stream<OrderView>> orders) {}

  @Json
  record Row(
      boolean deleted,
      int eventNumber,
      String number,
      String corrects,
      String date,
      String order,
      String event,
      String currency,
      long net,
      long tax,
      long total,
      List<ReceiptTax> taxes,
      String paidBy) {}

  /**
   * Reads this cell's receipts. The columns are their tax rates.
   *
   * @param month the prefix of the receipts' dates; empty for all
   */
  RowBatches<Row> read(String workspace, List<Source> sources, String month) {
    Set<Integer> events = new TreeSet<>();
    sources.forEach(source -> events.add(source.event));
    sources.forEach(source -> events.addAll(source.otherDates));
    return RowBatches.ofParts(
        service.taxRates(workspace, events).stream().map(BigDecimal::toPlainString).toList(),
        sources.iterator(),
        source -> readEvent(workspace, source, month));
  }

  private Iterator<List<Row>> readEvent(String workspace, Source source, String month) {
    List<OrderView> paidOrders =
        source
            .orders
            .get()
            .filter(order -> order.event() == source.event && !order.isFree())
            .sorted(BY_NUMBER)
            .toList();
    ReceiptBuilder builder = service.newBuilder(workspace, source.home);
    Map<String, IssuedFacts> facts = service.issued().factsOf(source.home, paidOrders);
    return paidOrders.stream()
        .map(order ->
            builder
                .buildReceipts(order, facts.getOrDefault(order.reference(), IssuedFacts.NOTHING))
                .stream()
                .filter(receipt -> receipt.date().startsWith(month))
                .map(receipt -> toRow(source, builder, order, receipt))
                .toList())
        .iterator();
  }

  private Row toRow(Source source, ReceiptBuilder builder, OrderView order, Receipt receipt) {
    return new Row(
        source.home == null,
        source.event,
        receipt.number(),
        Objects.requireNonNullElse(receipt.corrects(), ""),
        receipt.date(),
        order.reference(),
        builder.eventDetails(order.event()).key(),
        order.currency(),
        receipt.net(),
        receipt.tax(),
        receipt.total(),
        Objects.requireNonNullElse(receipt.taxes(), List.of()),
        paidBy.apply(order));
  }

  static Download toDownload(RowBatches<Row> rows, TableExport table) {
    SortedSet<BigDecimal> rates = new TreeSet<>(Comparator.reverseOrder());
    rows.columns().forEach(rate -> rates.add(new BigDecimal(rate)));
    Stream<String> first =
        Stream.of(
            "number", "corrects", "date", "order", "event", "currency", "net", "tax", "total");
    Stream<String> ofRates =
        rates.stream()
            .map(BigDecimal::toPlainString)
            .flatMap(rate -> Stream.of("net " + rate + " %", "tax " + rate + " %"));

    table.headerRow(
        Stream.of(first, ofRates, Stream.of("paid by"))
            .flatMap(names -> names)
            .toArray(String[]::new));
    return rows.toDownload(table, row -> writeRow(table, rates, row));
  }

  private static void writeRow(TableExport table, SortedSet<BigDecimal> rates, Row row) {
    int digits = Currencies.decimals(row.currency);
    table
        .cell(row.number)
        .cell(row.corrects)
        .cell(row.date)
        .cell(row.order)
        .cell(row.event)
        .cell(row.currency)
        .amountCell(row.net, digits)
        .amountCell(row.tax, digits)
        .amountCell(row.total, digits);
    for (BigDecimal rate : rates) {
      List<ReceiptTax> taxes =
          row.taxes.stream()
              .filter(tax -> new BigDecimal(tax.percent()).compareTo(rate) == 0)
              .toList();
      table.amountCell(taxes.stream().mapToLong(ReceiptTax::net).sum(), digits);
      table.amountCell(taxes.stream().mapToLong(ReceiptTax::tax).sum(), digits);
    }
    table.cell(row.paidBy).endRow();
  }
}
