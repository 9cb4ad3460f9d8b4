package io.seatkeeper.server.orders.checkout;

import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.files.tables.CsvTable;
import io.seatkeeper.server.files.tables.DownloadSlots;
import io.seatkeeper.server.files.tables.RowBatches;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.files.tables.XlsxTable;
import io.seatkeeper.server.orders.checkout.MarketingConsents.Consent;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Forgotten;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Person;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.placement.CellExport;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/** Endpoints that export and withdraw marketing consents. */
final class ConsentEndpoints {
  private static final String PATH = "/v1/marketing-consents";

  private final MarketingConsents consents;
  private final CellExport<Consent> export;
  private final DownloadSlots downloads = new DownloadSlots();

  ConsentEndpoints(MarketingConsents consents, CellExport.Factory exports) {
    this.consents = consents;
    this.export =
        exports.define(
            "consents",
            CellExport.RowFormat.json(Consent.class, Comparator.comparing(Consent::order)),
            (workspace, _) ->
                new RowBatches<>(
                    List.of(),
                    consents
                        .listConfirmed(workspace)
                        .gather(Gatherers.windowFixed(RowBatches.BATCH_SIZE))
                        .iterator()));
  }

  List<Route> routes() {
    return List.of(
        Route.get(PATH + ".csv", WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .returning(200, Content.CSV)
            .handleOnLoop(exchange -> export(exchange, CsvTable::new)),
        Route.get(PATH + ".xlsx", WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .returning(200, Content.XLSX)
            .handleOnLoop(
                exchange -> export(exchange, () -> new XlsxTable("Consents", ZoneId.of("UTC")))),
        Route.post(PATH + "/withdrawals", WORKSPACE, SECRET)
            .routedTo(CellRouting.merging(Forgotten.class, Forgotten::sum))
            .allowing(KeyRole.BOX_OFFICE)
            .accepting(Person.class)
            .returning(200, Forgotten.class)
            .handle(this::withdraw));
  }

  private void export(Exchange exchange, Supplier<TableExport> format) {
    downloads.send(
        exchange,
        "marketing-consents",
        () -> {
          TableExport table = format.get();
          table.headerRow(
              "email",
              "name",
              "language",
              "given" + table.timeZoneSuffix(),
              "event",
              "order",
              "wording");
          return export
              .open(exchange.credential().workspace(), "")
              .toDownload(
                  table,
                  consent ->
                      table
                          .cell(consent.mail())
                          .cell(consent.name())
                          .cell(consent.language())
                          .timeCell(Instant.parse(consent.givenAt()).toEpochMilli())
                          .cell(consent.event())
                          .cell(consent.order())
                          .cell(consent.wording())
                          .endRow());
        });
  }

  private ApiResponse withdraw(Exchange exchange) throws InterruptedException {
    int records =
        consents.withdraw(exchange.credential().workspace(), exchange.body(Person.class).mail());
    return ApiResponse.json(200, Forgotten.of(records, List.of()));
  }
}
