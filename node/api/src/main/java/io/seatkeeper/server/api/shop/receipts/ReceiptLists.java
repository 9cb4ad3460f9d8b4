package io.seatkeeper.server.api.shop.receipts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.inventory.export.CsvTable;
import io.seatkeeper.server.api.inventory.export.TableDownload;
import io.seatkeeper.server.api.inventory.export.TableExport;
import io.seatkeeper.server.api.inventory.export.XlsxTable;
import io.seatkeeper.server.api.shop.receipts.ReceiptRows.Source;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.route.Content;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Lists all receipts of an event or a month, for bookkeeping. */
public final class ReceiptLists {
  private static final String MONTH = "month";
  private static final Pattern MONTHS = Pattern.compile("\\d{4}-(0[1-9]|1[0-2])");
  private static final int MAX_DOWNLOADS = 2;

  private final PaidOrders paidOrders;
  private final ReceiptService service;
  private final Function<OrderView, String> paidBy;
  private final Semaphore downloads = new Semaphore(MAX_DOWNLOADS);

  /**
   * @param paidBy names an order's payment method as the settlement does
   */
  public ReceiptLists(
      PaidOrders paidOrders, ReceiptService service, Function<OrderView, String> paidBy) {
    this.paidOrders = paidOrders;
    this.service = service;
    this.paidBy = paidBy;
  }

  public List<Route> routes() {
    Supplier<TableExport> csv = CsvTable::new;
    Supplier<TableExport> sheet = () -> new XlsxTable("Receipts", ZoneOffset.UTC);
    Function<Exchange, List<Source>> one =
        each -> paidOrders.sourcesForEvent(each.param("event"), each.credential());
    Function<Exchange, List<Source>> all =
        each ->
            parseMonth(each).isEmpty()
                ? paidOrders.sourcesForWorkspace(each.credential().workspace())
                : paidOrders.sourcesForMonth(
                    each.credential().workspace(), YearMonth.parse(parseMonth(each)));
    String ofEvent = "/v1/events/{event}/receipts";
    return List.of(
        Route.read(ofEvent + ".csv", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query(MONTH)
            .returning(200, Content.CSV)
            .handleOnLoop(each -> exportTable(each, csv, one)),
        Route.read(ofEvent + ".xlsx", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query(MONTH)
            .returning(200, Content.XLSX)
            .handleOnLoop(each -> exportTable(each, sheet, one)),
        Route.read("/v1/receipts.csv", WORKSPACE, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query(MONTH)
            .returning(200, Content.CSV)
            .handleOnLoop(each -> exportTable(each, csv, all)),
        Route.read("/v1/receipts.xlsx", WORKSPACE, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query(MONTH)
            .returning(200, Content.XLSX)
            .handleOnLoop(each -> exportTable(each, sheet, all)));
  }

  private void exportTable(
      Exchange exchange, Supplier<TableExport> format, Function<Exchange, List<Source>> sources) {
    exchange.offload(
        () -> {
          String month = parseMonth(exchange);
          List<Source> wanted = sources.apply(exchange);
          String workspace = exchange.credential().workspace();
          ReceiptRows rows =
              new ReceiptRows(workspace, wanted, service, month, paidBy, format.get());
          if (!downloads.tryAcquire()) {
            throw Problems.overloaded(2).toException();
          }
          return rows;
        },
        rows -> TableDownload.send(exchange, fileName(exchange), rows, downloads::release));
  }

  private static String parseMonth(Exchange exchange) {
    String month = Objects.requireNonNullElse(exchange.query(MONTH), "");
    if (!month.isEmpty() && !MONTHS.matcher(month).matches()) {
      throw Problems.invalidQuery(MONTH, "Specify the month as year and month, such as 2027-03.");
    }
    return month;
  }

  private static String fileName(Exchange exchange) {
    boolean all = exchange.request().path().startsWith("/v1/receipts");
    return "receipts"
        + (all ? "" : "-" + exchange.param("event"))
        + (parseMonth(exchange).isEmpty() ? "" : "-" + parseMonth(exchange));
  }
}
