package io.seatkeeper.server.orders.search;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.auth.Secret;
import io.seatkeeper.server.files.tables.StreamedRows;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.files.tables.TableRows;
import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.orders.ExternallyPaidOrders;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderMetadataMapper;
import io.seatkeeper.server.payment.method.PaymentMethodName;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.text.OrderSource;
import java.util.Iterator;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Orders as a table with one row per order line. Order-level values appear only in an order's first
 * row, so columns can be summed.
 */
final class OrderRows {

  private final OrderMapper mapper;
  private final Function<OrderView, @Nullable Buyer> buyers;
  private final TableExport table;

  /** Evaluated once for the requesting caller, because the rows are written later. */
  private final boolean codesShown = Secret.PRICE_CODE.isVisible();

  OrderRows(OrderMapper mapper, Function<OrderView, @Nullable Buyer> buyers, TableExport table) {
    this.mapper = mapper;
    this.buyers = buyers;

    this.table =
        table.headerRow(
            "order",
            "state",
            "event",
            "place",
            "quantity",
            "category",
            "category name",
            "ticket type",
            "ticket type name",
            "price",
            "fee",
            "line total",
            "order fee",
            "order total",
            "currency",
            "opened" + table.timeZoneSuffix(),
            "changed" + table.timeZoneSuffix(),
            "buyer",
            "payment",
            "refund",
            "refund due",
            "refunded",
            "second payments",
            "paid",
            "kept",
            "allowance",
            "still to pay",
            "code",
            "saved",
            "name",
            "paid by",
            "reference",
            "metadata",
            "email",
            "refunds",
            "utm_source",
            "utm_medium",
            "utm_campaign",
            "utm_term",
            "utm_content",
            "ref");
  }

  TableRows streamRows(Iterator<OrderView> orders) {
    return new StreamedRows<>(table, orders, this::writeOrder);
  }

  private void writeOrder(OrderView order) {
    Buyer buyer = buyers.apply(order);
    int digits = Currencies.decimals(order.currency());
    OrderSource source = OrderSource.decode(order.annotations().note().source());
    String metadata = OrderMetadataMapper.encode(mapper.metadataOf(order));
    boolean first = true;
    for (Line line : mapper.mapLines(order)) {
      table
          .cell(order.reference())
          .cell(ApiNames.of(order.state()))
          .cell(line.event())
          .cell(line.label())
          .cell(line.quantity())
          .cell(line.category())
          .cell(line.categoryName())
          .cell(line.ticketType())
          .cell(line.ticketTypeName())
          .amountCell(line.price(), digits)
          .amountCell(line.fee(), digits)
          .amountCell(line.total(), digits);
      if (first) {
        table.amountCell(order.orderFee(), digits).amountCell(order.total(), digits);
      } else {
        table.cell("").cell("");
      }
      table
          .cell(order.currency())
          .timeCell(order.openedWallMillis())
          .timeCell(order.changedWallMillis())
          .cell(order.buyer())
          .cell(order.payment())
          .cell(order.refund());
      if (first) {
        table
            .amountCell(order.refundDue(), digits)
            .amountCell(order.refunded(), digits)
            .cell(String.join("; ", order.ledger().duplicatePayments()))
            .amountCell(order.totalPaid(), digits)
            .amountCell(order.retained(), digits)
            .amountCell(order.corrections().goodwillTotal(), digits)
            .amountCell(order.owed(), digits)
            .cell(codesShown && ExternallyPaidOrders.hasPromoCode(order) ? order.code() : "")
            .amountCell(ExternallyPaidOrders.includes(order) ? 0 : order.discount(), digits);
      } else {
        table.cell("").cell("").cell("").cell("").cell("").cell("").cell("").cell("").cell("");
      }
      table
          .cell(buyer == null ? "" : buyer.name())
          .cell(order.payment().isEmpty() ? "" : PaymentMethodName.of(order));
      table.cell(order.annotations().note().reference()).cell(metadata);
      table
          .cell(buyer == null ? "" : buyer.mail())
          .cell(
              first
                  ? order.refunds().stream()
                      .map(Movement::reference)
                      .collect(Collectors.joining("; "))
                  : "");
      OrderSource.NAMES.forEach(name -> table.cell(source.parameters().getOrDefault(name, "")));
      table.endRow();
      first = false;
    }
  }
}
