package io.seatkeeper.server.api.salesrules;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.backup.LostSalesReport;
import io.seatkeeper.replication.backup.LostSalesReport.Sale;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.server.api.export.CsvTable;
import io.seatkeeper.server.ticketing.personaldata.BackupBuyerReader;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes a CSV of the orders, with their buyers, that a point-in-time recovery would lose. */
public final class RestoreLostSalesCsv {
  private static final String[] HEAD = {
    "event", "order", "places", "total", "currency", "payment", "opened", "name", "mail"
  };

  private RestoreLostSalesCsv() {}

  /** Writes the table. */
  public static void write(RestorePoint point, OutputStream to)
      throws IOException, InterruptedException {
    CsvTable table = new CsvTable().head(HEAD);
    Map<String, BackupBuyerReader> buyers = new HashMap<>();
    for (Sale sale : LostSalesReport.after(point)) {
      if (!buyers.containsKey(sale.workspace())) {
        buyers.put(
            sale.workspace(),
            new BackupBuyerReader(
                LostSalesReport.people(point, sale.workspace(), BackupBuyerReader.KIND)));
      }
      add(table, sale, buyers.get(sale.workspace()).of(sale.group(), sale.reference()));
      to.write(table.take());
    }
    to.write(table.finish());
    to.flush();
  }

  private static void add(CsvTable table, Sale sale, @Nullable Buyer buyer) {
    table.cell(sale.event()).cell(sale.reference()).cell(places(sale));
    OrderView order = sale.order();
    if (order == null) {
      table.cell("").cell("").cell("").cell("");
    } else {
      table
          .amount(order.total(), PriceBodies.digits(order.currency()))
          .cell(order.currency())
          .cell(order.payment())
          .time(order.openedWallMillis());
    }
    table.cell(buyer == null ? "" : buyer.name()).cell(buyer == null ? "" : buyer.mail()).end();
  }

  private static String places(Sale sale) {
    return sale.places().entrySet().stream()
        .map(place -> place.getKey() + (place.getValue() > 1 ? " x" + place.getValue() : ""))
        .collect(Collectors.joining("; "));
  }
}
