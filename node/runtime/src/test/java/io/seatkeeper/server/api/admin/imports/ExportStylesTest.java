package io.seatkeeper.server.api.admin.imports;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random audiences, exported in ten styles with misleading extra columns, are imported exactly or
 * raise a question.
 */
class ExportStylesTest {
  private static final int AUDIENCES = Integer.getInteger("seatkeeper.audiences", 6);
  private static final List<String> FIRST_NAMES =
      List.of("Suma", "Total", "Zoë", "Name", "Nan Li", "Seat", "Guest");

  /** Fields in braces are filled from a ticket. {@code status} is one of the style's two words. */
  enum Style {
    EVENTBRITE_CLASSIC(
        ",",
        "Order #,Order Date,First Name,Last Name,Email,Quantity,Ticket Type,Attendee"
            + " Status,Location 1,Location 2,Location 3",
        "{order},2026-11-0{n},{first},{last},{mail},{count},Adult,{status},{section},{row},{seat}",
        "Attending",
        "Not Attending"),
    EVENTBRITE(
        ",",
        "Order ID,Attendee first name,Attendee last name,Attendee email,Event name,Event start"
            + " date,Ticket quantity,Seating location 1,Seating location 2,Seating location 3,Order"
            + " status",
        "{order},{first},{last},{mail},Gala,2027-03-01,{count},{section},{row},{seat},{status}",
        "Completed",
        "Refunded"),
    PRETIX(
        ",",
        "Event slug,Order code,Position ID,Status,Email,Order date,Product,Attendee name,Seat"
            + " zone,Seat row,Seat number",
        "gala,{order},1,{status},{mail},2026-11-0{n},Adult,{first} {last},{section},{row},{seat}",
        "p",
        "c"),
    LUMA(
        ",",
        "api_id,name,first_name,last_name,email,created_at,approval_status,checked_in_at,Section",
        "gst-{order},{first}"
            + " {last},{first},{last},{mail},2026-11-0{n}T10:00:00Z,{status},,{section}",
        "approved",
        "declined"),
    TITO(
        ",",
        "Number,Ticket Created Date,Ticket,Ticket Full Name,Ticket Email,Event,Void Status,Ticket"
            + " Reference,Order Reference,Order Name,Seat",
        "{n},2026-11-0{n},Adult,{first} {last},{mail},Gala,{status},{order}-1,{order},Travel"
            + " desk,{label}",
        "",
        "voided"),
    GERMAN(
        ";",
        "Bestellnummer,Vorname,Nachname,E-Mail,Bereich,Reihe,Platz,Anzahl,Storniert",
        "{order},{first},{last},{mail},{section},{row},{seat},{count},{status}",
        "nein",
        "ja"),
    FRENCH(
        ";",
        "Commande,Prénom,Nom,Courriel,Section,Rang,Place,Quantité,Statut",
        "{order},{first},{last},{mail},{section},{row},{seat},{count},{status}",
        "Payé",
        "Remboursé"),
    SPANISH(
        "\t",
        "Pedido,Nombre,Apellidos,Correo,Sector,Fila,Asiento,Cantidad,Estado",
        "{order},{first},{last},{mail},{section},{row},{seat},{count},{status}",
        "Pagado",
        "Cancelado"),
    FORM(
        ",",
        "Timestamp,Full name,Email address,Section,# of Seats,RSVP",
        "11/0{n}/2026 10:00:00,{first} {last},{mail},{section},{count},{status}",
        "Yes",
        "No"),
    BOX_OFFICE(
        ",",
        "Booking ref,Customer,Seat,Qty,Payment status",
        "{order},{first} {last},{label},{count},{status}",
        "Paid",
        "Refunded");

    final String separator;
    final String headers;
    final String row;
    final String valid;
    final String cancelled;

    Style(String separator, String headers, String row, String valid, String cancelled) {
      this.separator = separator;
      this.headers = headers;
      this.row = row;
      this.valid = valid;
      this.cancelled = cancelled;
    }
  }

  /** Columns that mean nothing to the import, each with the values of a row. */
  private static final List<List<String>> MISLEADING =
      List.of(
          List.of("Seat preference", "A{n}"),
          List.of("Seats booked last year", "{n}"),
          List.of("Company name", "Firm {n}"),
          List.of("Phone number", "555010{n}"),
          List.of("Table host", "Host {n}"),
          List.of("Newsletter", "No"),
          List.of("Row ID", "{n}"),
          List.of("Date of birth", "199{n}-01-01"),
          List.of("Refund policy", "Standard"),
          List.of("Total", "{n}0.00"),
          List.of("State", "CA"),
          List.of("Emergency contact email", "other{n}@example.org"),
          List.of("Tickets", "{n}"),
          List.of("Number", "{n}"));

  private record Ticket(int number, String first, String row, int seat, int count, boolean valid) {
    String label() {
      return row.isEmpty() ? "Floor" : "Stalls-" + row + "-" + seat;
    }

    String name() {
      return first + " Buyer" + (char) ('a' + number);
    }

    String fill(String template, Style style) {
      String filled = template;
      for (var field :
          Map.of(
                  "order",
                  "R70" + number,
                  "n",
                  number + 1,
                  "first",
                  first,
                  "last",
                  name().substring(first.length() + 1),
                  "mail",
                  "buyer" + number + "@example.org",
                  "count",
                  count,
                  "section",
                  row.isEmpty() ? "Floor" : "Stalls",
                  "row",
                  row,
                  "seat",
                  row.isEmpty() ? "" : seat,
                  "label",
                  label())
              .entrySet()) {
        filled = filled.replace("{" + field.getKey() + "}", field.getValue().toString());
      }
      return filled.replace("{status}", valid ? style.valid : style.cancelled);
    }
  }

  @Started private static TestServer server;

  @ParameterizedTest
  @EnumSource
  void shouldImportAnAudienceExactlyOrAsk(Style style) {
    long first = TestSeed.orRandom();
    for (int audience = 0; audience < AUDIENCES; audience++) {
      Random random = new Random(first + audience);
      List<Ticket> tickets = audience(style, random);
      int misleading = audience % 3;
      String export = export(style, tickets, misleading, random);
      TestShop shop =
          TestShop.open(server, "style-" + style.name().toLowerCase(Locale.ROOT) + "-" + audience);

      Response response =
          BroughtLists.send(shop, "POST", "/guest-imports?ask=true", export.getBytes(UTF_8));

      String told =
          "-Dseatkeeper.seed=%d, audience %d:%n%s%n%s"
              .formatted(first, audience, export, response.body());
      JsonObject question = new JsonObject(response.body()).getJsonObject("question");
      boolean asked =
          misleading > 0 && question != null && !question.getString("code").equals("COLUMNS");
      assertThat(response.status()).as(told).isEqualTo(asked ? 422 : 200);
      assertThat(attendees(shop))
          .as(told)
          .containsExactlyInAnyOrderElementsOf(
              tickets.stream()
                  .filter(ticket -> ticket.valid && !asked)
                  .map(ticket -> List.of(ticket.name(), ticket.label(), "" + ticket.count))
                  .toList());
    }
  }

  private static List<Ticket> audience(Style style, Random random) {
    boolean hasSeats = style.row.contains("{seat}") || style.row.contains("{label}");
    List<Ticket> tickets = new ArrayList<>();
    int spare = 2;
    for (int number = 0, size = random.nextInt(2, 9); number < size; number++) {
      boolean stands = !hasSeats || random.nextInt(3) == 0;
      // The area holds ten: up to eight parties, and two more people.
      int companions = stands && style.row.contains("{count}") ? random.nextInt(spare + 1) : 0;
      spare -= companions;
      tickets.add(
          new Ticket(
              number,
              FIRST_NAMES.get(random.nextInt(FIRST_NAMES.size())),
              stands ? "" : random.nextBoolean() ? "A" : "B",
              number + 1,
              1 + companions,
              number == 0 || random.nextInt(3) > 0));
    }
    return tickets;
  }

  private static String export(Style style, List<Ticket> tickets, int misleading, Random random) {
    List<String> headers = new ArrayList<>(List.of(style.headers.split(",", -1)));
    List<String> cells = new ArrayList<>(List.of(style.row.split(",", -1)));
    for (int added = 0; added < 2 * misleading; added++) {
      List<String> column = MISLEADING.get(random.nextInt(MISLEADING.size()));
      // In a list without quantities, a column called Tickets is one.
      if (!headers.contains(column.getFirst())
          && (!column.getFirst().equals("Tickets") || cells.contains("{count}"))) {
        int at = random.nextInt(headers.size() + 1);
        headers.add(at, column.getFirst());
        cells.add(at, column.getLast());
      }
    }
    return String.join(style.separator, headers)
        + "\r\n"
        + tickets.stream()
            .map(ticket -> ticket.fill(String.join(style.separator, cells), style))
            .collect(Collectors.joining("\r\n"));
  }

  /** The name, place and number of tickets of each row of the attendee list. */
  private static List<List<String>> attendees(TestShop shop) {
    List<List<String>> rows =
        succeeded(server.get(shop.path("/attendees.csv")))
            .body()
            .replace("\"", "")
            .replace("\uFEFF", "")
            .lines()
            .map(line -> List.of(line.split(",", -1)))
            .toList();
    return rows.stream()
        .skip(1)
        .map(
            row ->
                Stream.of("name", "place", "tickets")
                    .map(header -> row.get(rows.getFirst().indexOf(header)))
                    .toList())
        .toList();
  }
}
