package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.server.http.TestShop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Random valid and cancelled tickets for the test venue. */
record Audience(ExportStyle style, List<Ticket> tickets) {
  private static final List<String> FIRST_NAMES =
      List.of("Suma", "Total", "Zoë", "Name", "Nan Li", "Seat", "Guest");

  record Ticket(int number, String first, String row, int seat, int count, boolean valid) {
    String label() {
      return row.isEmpty() ? "Floor" : "Stalls-" + row + "-" + seat;
    }

    String name() {
      return first + " Buyer" + (char) ('a' + number);
    }

    String fill(String template, String status) {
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
      return filled.replace("{status}", status);
    }
  }

  static Audience of(ExportStyle style, Random random) {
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
    return new Audience(style, tickets);
  }

  String export(List<String> headers, List<String> cells, String valid, String cancelled) {
    return String.join(style.separator, headers)
        + "\r\n"
        + tickets.stream()
            .map(ticket ->
                ticket.fill(String.join(style.separator, cells), ticket.valid ? valid : cancelled))
            .collect(Collectors.joining("\r\n"));
  }

  /** As {@link #attendees} should be after the import. */
  List<List<String>> expected() {
    return tickets.stream()
        .filter(Ticket::valid)
        .map(ticket -> List.of(ticket.name(), ticket.label(), "" + ticket.count))
        .toList();
  }

  /** The name, place and number of tickets of each row of the attendee list. */
  static List<List<String>> attendees(TestShop shop) {
    return attendees(shop, "name", "place", "tickets");
  }

  static List<List<String>> attendees(TestShop shop, String... columns) {
    List<List<String>> rows =
        succeeded(shop.server().get(shop.path("/attendees.csv")))
            .body()
            .replace("\"", "")
            .replace("\uFEFF", "")
            .lines()
            .map(line -> List.of(line.split(",", -1)))
            .toList();
    return rows.stream()
        .skip(1)
        .map(row ->
            Stream.of(columns).map(header -> row.get(rows.getFirst().indexOf(header))).toList())
        .toList();
  }
}
