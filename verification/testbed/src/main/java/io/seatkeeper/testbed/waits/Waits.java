package io.seatkeeper.testbed.waits;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.http.BlockingApiClient;
import io.seatkeeper.testbed.load.OnSaleException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What users wait for once a {@link Sale} has been made. */
final class Waits {
  private static final List<String> NAMES =
      List.of("Anna Keller", "Jürgen Weiß", "Chloé Dubois", "Mehmet Yılmaz", "Zoë García");

  private final WaitsNode node;
  private final BlockingApiClient client;
  private final Sale sale;
  private final String order;
  private int keys;

  Waits(WaitsNode node, Sale sale) throws IOException, InterruptedException {
    this.node = node;
    this.client = node.client();
    this.sale = sale;
    this.order =
        new JsonObject(client.get(Sale.PATH + "/orders?limit=1"))
            .getJsonArray("items")
            .getJsonObject(0)
            .getString("order");
  }

  List<Wait> boxOffice() {
    return List.of(
        get("box office: the page", "/admin"),
        get("box office: upcoming events", "/v1/upcoming-events?limit=25"),
        get("box office: figures", Sale.PATH + "/figures"),
        get("box office: daily sales", Sale.PATH + "/daily-sales"),
        get("box office: report", Sale.PATH + "/report"),
        get("box office: chart", Sale.PATH + "/chart"),
        get("box office: seat states", Sale.PATH + "/objects"),
        get("box office: orders", Sale.PATH + "/orders?limit=50"),
        get("box office: an order", "/v1/orders/" + order),
        get("box office: audit log", Sale.PATH + "/audit?limit=50"),
        Wait.repeated("search: a common name", () -> client.search("Sample")),
        Wait.repeated("search: an address", () -> client.search("ada.sample0@example.org")));
  }

  List<Wait> settlementsAndExports() {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    String days = "?timeZone=UTC&from=" + today.minusDays(1) + "&until=" + today.plusDays(1);
    return List.of(
        get("settlement: the event", Sale.PATH + "/settlement"),
        get("settlement: three days", "/v1/settlement" + days),
        get("settlement: three days, xlsx", "/v1/settlement.xlsx" + days),
        export("orders.csv"),
        export("orders.xlsx"),
        export("attendees.csv"),
        export("attendees.xlsx"),
        export("report.csv"),
        export("audit.csv"),
        export("receipts.csv"),
        get("export: a month's receipts.xlsx", "/v1/receipts.xlsx?month=" + YearMonth.from(today)),
        get("export: sales.sqlite", "/v1/sales.sqlite"));
  }

  List<Wait> tickets() {
    String path = Sale.PATH + "/orders/" + order;
    return List.of(
        get("tickets: on the page", path + "/tickets"),
        get("tickets: PDF", path + "/tickets.pdf"),
        get("tickets: receipt PDF", path + "/receipt.pdf"),
        Wait.prepared(
            "a purchase, until its email", sale::awaitWebhooks, () -> buy(sale::awaitMails)),
        Wait.prepared(
            "a purchase, until its webhook", sale::awaitMails, () -> buy(sale::awaitWebhooks)));
  }

  private void buy(Wait.Step arrival) throws IOException, OnSaleException, InterruptedException {
    sale.buy();
    arrival.run();
  }

  /** Each list has as many guests as the sale has orders, and as many seats as it has tickets. */
  List<Wait> imports() {
    byte[] guests =
        csv(
            "Name,Email,Row,Seat",
            sale.orders(),
            guest ->
                "%s,guest.%s@example.org,%s"
                    .formatted(NAMES.get(guest % NAMES.size()), guest, rowAndSeat(guest)));
    byte[] seats =
        csv("Row,Seat,Category", 2 * sale.orders(), seat -> rowAndSeat(seat) + ",Stalls");
    Wait.Step newEvent = () -> sale.putOnSale("event-" + ++keys);
    return List.of(
        Wait.repeated("import: a drawing", () -> sale.importChart("drawing-" + ++keys)),
        Wait.repeated("import: a seat list", () -> upload("/v1/charts/list-" + ++keys, seats)),
        Wait.repeated("putting an event on sale", newEvent),
        Wait.prepared(
            "import: guests, a dry run", newEvent, () -> importGuests("?check=true", guests)),
        new Wait(
            "import: guests, until searchable",
            3,
            newEvent,
            () -> {
              importGuests("", guests);
              client.awaitReadModel();
            }),
        Wait.prepared(
            "import: guests, the same again",
            () -> {
              // The row before has booked them, unless it was left out.
              if (keys == 0) {
                newEvent.run();
                importGuests("", guests);
              }
            },
            () -> importGuests("", guests)));
  }

  private void importGuests(String query, byte[] list) throws IOException, InterruptedException {
    JsonObject result =
        new JsonObject(upload("/v1/events/event-" + keys + "/guest-imports" + query, list));
    if (result.getInteger("failed") > 0) {
      throw new IOException("Some guests were not booked: " + result.getValue("notes"));
    }
  }

  private String upload(String path, byte[] csv) throws IOException, InterruptedException {
    return client.send("POST", path, "text/csv", csv);
  }

  private static String rowAndSeat(int seat) {
    return BenchVenueLayout.seatLabel(seat).replace('-', ',');
  }

  private static byte[] csv(String headings, int rows, IntFunction<String> row) {
    return IntStream.range(0, rows)
        .mapToObj(row)
        .collect(Collectors.joining("\n", headings + "\n", "\n"))
        .getBytes(UTF_8);
  }

  List<Wait> commands() {
    return List.of(
        Wait.repeated("command: --help", () -> WaitsNode.runCommand("--help")),
        Wait.repeated(
            "command: health", () -> WaitsNode.runCommand("health", "--config", node.config())),
        Wait.repeated(
            "command: admin backup",
            () -> {
              String to = node.folder().resolve("backup-" + ++keys).toString();
              WaitsNode.runCommand("admin", "backup", "--config", node.config(), "--to", to);
            }),
        Wait.prepared("restart", node::stop, node::start));
  }

  private Wait export(String file) {
    return get("export: " + file, Sale.PATH + "/" + file);
  }

  private Wait get(String name, String path) {
    return Wait.repeated(name, () -> client.get(path));
  }
}
