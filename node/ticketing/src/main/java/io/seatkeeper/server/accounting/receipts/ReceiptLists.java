package io.seatkeeper.server.accounting.receipts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.receipts.ReceiptRows.Row;
import io.seatkeeper.server.files.tables.CsvTable;
import io.seatkeeper.server.files.tables.DownloadSlots;
import io.seatkeeper.server.files.tables.RowBatches;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.files.tables.XlsxTable;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.placement.CellExport;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Lists all receipts of an event or a month, for bookkeeping. */
public final class ReceiptLists {
  private static final String MONTH = "month";
  private static final Pattern MONTHS = Pattern.compile("\\d{4}-(0[1-9]|1[0-2])");
  private static final int MAX_DOWNLOADS = 2;

  private final PaidOrders paidOrders;
  private final ReceiptRows receipts;
  private final CellExport<Row> export;
  private final DownloadSlots downloads = new DownloadSlots(MAX_DOWNLOADS);

  /**
   * @param paidBy names an order's payment method as the settlement does
   */
  public ReceiptLists(
      PaidOrders paidOrders,
      ReceiptService service,
      Function<OrderView, String> paidBy,
      CellExport.Factory exports) {
    this.paidOrders = paidOrders;
    this.receipts = new ReceiptRows(service, paidBy);
    this.export = exports.define("receipts", ReceiptRows.FORMAT, this::readWorkspace);
  }

  public List<Route> routes() {
    Supplier<TableExport> csv = CsvTable::new;
    Supplier<TableExport> sheet = () -> new XlsxTable("Receipts", ZoneOffset.UTC);
    String ofEvent = "/v1/events/{event}/receipts";
    return List.of(
        Route.read(ofEvent + ".csv", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query(MONTH)
            .returning(200, Content.CSV)
            .handleOnLoop(exchange -> exportTable(exchange, csv)),
        Route.read(ofEvent + ".xlsx", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query(MONTH)
            .returning(200, Content.XLSX)
            .handleOnLoop(exchange -> exportTable(exchange, sheet)),
        Route.read("/v1/receipts.csv", WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .query(MONTH)
            .returning(200, Content.CSV)
            .handleOnLoop(exchange -> exportTable(exchange, csv)),
        Route.read("/v1/receipts.xlsx", WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .query(MONTH)
            .returning(200, Content.XLSX)
            .handleOnLoop(exchange -> exportTable(exchange, sheet)));
  }

  private void exportTable(Exchange exchange, Supplier<TableExport> format) {
    String month = parseMonth(exchange);
    String workspace = exchange.credential().workspace();
    String event = exchange.paramOr("event", "");
    downloads.send(
        exchange,
        "receipts" + (event.isEmpty() ? "" : "-" + event) + (month.isEmpty() ? "" : "-" + month),
        () ->
            ReceiptRows.toDownload(
                event.isEmpty()
                    ? export.open(workspace, month)
                    : receipts.read(
                        workspace, paidOrders.sourcesForEvent(event, exchange.credential()), month),
                format.get()));
  }

  private RowBatches<Row> readWorkspace(String workspace, String month) {
    return receipts.read(
        workspace,
        month.isEmpty()
            ? paidOrders.sourcesForWorkspace(workspace)
            : paidOrders.sourcesForMonth(workspace, YearMonth.parse(month)),
        month);
  }

  private static String parseMonth(Exchange exchange) {
    String month = Objects.requireNonNullElse(exchange.query(MONTH), "");
    if (!month.isEmpty() && !MONTHS.matcher(month).matches()) {
      throw Problems.invalidQuery(MONTH, "Specify the month as year and month, such as 2027-03.");
    }
    return month;
  }
}
