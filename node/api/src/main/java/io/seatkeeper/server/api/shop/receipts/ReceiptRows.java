package io.seatkeeper.server.api.shop.receipts;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.inventory.export.TableExport;
import io.seatkeeper.server.api.inventory.export.TableRows;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import io.seatkeeper.server.ticketing.receipt.OrderRevision;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.Receipt;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.ReceiptTax;
import java.math.BigDecimal;
import java.util.Collections;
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
final class ReceiptRows implements TableRows {
  private static final int ORDERS_PER_CHUNK = 100;
  private static final Comparator<OrderView> BY_NUMBER =
      Comparator.comparingInt(OrderView::receipt)
          .thenComparingLong(OrderView::openedWallMillis)
          .thenComparing(OrderView::reference);

  private final String workspace;
  private final Iterator<Source> sources;
  private final ReceiptService service;
  private final String month;
  private final Function<OrderView, String> paidBy;
  private final SortedSet<BigDecimal> rates;
  private final TableExport table;
  private @Nullable ReceiptBuilder builder;
  private Iterator<OrderView> orders = Collections.emptyIterator();
  private Map<String, List<OrderRevision>> revisions = Map.of();
  private boolean finished;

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

  /**
   * @param month the prefix of the receipts' dates; empty for all
   */
  ReceiptRows(
      String workspace,
      List<Source> sources,
      ReceiptService service,
      String month,
      Function<OrderView, String> paidBy,
      TableExport table) {
    this.workspace = workspace;
    this.sources = sources.iterator();
    this.service = service;
    this.month = month;
    this.paidBy = paidBy;
    this.rates = new TreeSet<>(Comparator.reverseOrder());

    Set<Integer> events = new TreeSet<>();
    sources.forEach(source -> events.add(source.event));
    sources.forEach(source -> events.addAll(source.otherDates));
    rates.addAll(service.taxRates(workspace, events));
    Stream<String> first =
        Stream.of(
            "number", "corrects", "date", "order", "event", "currency", "net", "tax", "total");
    Stream<String> ofRates =
        rates.stream()
            .map(BigDecimal::toPlainString)
            .flatMap(rate -> Stream.of("net " + rate + " %", "tax " + rate + " %"));
    this.table =
        table.headerRow(
            Stream.of(first, ofRates, Stream.of("paid by"))
                .flatMap(names -> names)
                .toArray(String[]::new));
  }

  @Override
  public TableExport format() {
    return table;
  }

  @Override
  public boolean isFinished() {
    return finished;
  }

  @Override
  public byte[] nextChunk() {
    for (int count = 0; count < ORDERS_PER_CHUNK; count++) {
      if (orders.hasNext()) {
        writeOrder(orders.next());
      } else if (sources.hasNext()) {
        openSource(sources.next());
      } else {
        finished = true;
        return table.finish();
      }
    }
    return table.drainBytes();
  }

  private void openSource(Source source) {
    List<OrderView> paid =
        source
            .orders
            .get()
            .filter(order -> order.event() == source.event && !order.isFree())
            .sorted(BY_NUMBER)
            .toList();
    builder = service.newBuilder(workspace, source.home);
    revisions = service.orderHistory().revisionsOf(paid);
    orders = paid.iterator();
  }

  private void writeOrder(OrderView order) {
    ReceiptBuilder its = Objects.requireNonNull(builder);
    List<OrderRevision> past = revisions.getOrDefault(order.reference(), List.of());
    for (Receipt receipt : its.buildReceipts(order, past)) {
      if (receipt.date().startsWith(month)) {
        writeRow(order, its.eventDetails(order.event()).key(), receipt);
      }
    }
  }

  private void writeRow(OrderView order, String event, Receipt receipt) {
    int digits = PriceBodies.currencyDecimals(order.currency());
    table
        .cell(receipt.number())
        .cell(Objects.requireNonNullElse(receipt.corrects(), ""))
        .cell(receipt.date())
        .cell(order.reference())
        .cell(event)
        .cell(order.currency())
        .amountCell(receipt.net(), digits)
        .amountCell(receipt.tax(), digits)
        .amountCell(receipt.total(), digits);
    List<ReceiptTax> taxes = Objects.requireNonNullElse(receipt.taxes(), List.of());
    for (BigDecimal rate : rates) {
      List<ReceiptTax> its =
          taxes.stream().filter(tax -> new BigDecimal(tax.percent()).compareTo(rate) == 0).toList();
      table.amountCell(its.stream().mapToLong(ReceiptTax::net).sum(), digits);
      table.amountCell(its.stream().mapToLong(ReceiptTax::tax).sum(), digits);
    }
    table.cell(paidBy.apply(order)).endRow();
  }
}
