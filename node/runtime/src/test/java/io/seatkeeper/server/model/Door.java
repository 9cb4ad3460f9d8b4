package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Scans, imported barcodes, and the list from which phones decide who gets in. */
final class Door {

  private Door() {}

  static String pass(Run run, Event event) {
    JsonObject wanted = JsonObject.of("events", List.of(event.key), "entrance", "Main");
    return run.changeOnce(event.workspace.door(), "POST /v1/door-passes", wanted).getString("pass");
  }

  static void scan(Run run) {
    HeldTicket.pick(run, ticket -> !ticket.scanned && (ticket.offered || run.random.nextBoolean()))
        .ifPresent(held -> {
          Event event = held.ticket().event();
          String[] name = held.shown().getString("ticket").split("-", 2);
          Scan scan =
              new Scan(
                  Integer.parseInt(name[0]),
                  Integer.parseInt(name[1]),
                  TicketCode.orderNumber(held.order().reference),
                  run.now().getEpochSecond(),
                  Scan.Step.IN,
                  false,
                  false);
          run.changeOnce(
              event.workspace.door(),
              "POST /v1/door/scans",
              JsonObject.of(
                  "pass",
                  pass(run, event),
                  "event",
                  event.key,
                  "phone",
                  HexFormat.of().toHexDigits(run.random.nextLong(), 12),
                  "from",
                  0,
                  "scans",
                  List.of(scan.toBase64()),
                  "heard",
                  List.of()));
          held.ticket().scanned = true;
        });
  }

  static void revokeScannerCodes(Run run) {
    Event event = run.pick(run.ledger.events);
    JsonObject old = JsonObject.of("pass", pass(run, event), "event", event.key);
    run.changeOnce(event.workspace.door(), "DELETE " + EVENT + "/door-passes", null, event.key);
    run.rejected(event.workspace.door(), "POST /v1/door/places", old);
  }

  /** Imports a guest's row again, with the barcode of another system. */
  static void importBarcode(Run run) {
    run.order(order -> order.is(Stage.BOOKED) && !order.guestList.isEmpty())
        .ifPresent(order ->
            run.changeOnce(
                order.event.workspace.owner(),
                "POST " + EVENT + "/guest-imports?barcodes=true",
                order.guestList.replace("Seat\n", "Seat,Barcode\n").strip()
                    + ",OLD"
                    + TicketCode.orderNumber(order.reference)
                    + "\n",
                order.event.key));
  }

  /** The list has exactly the valid tickets, and no holder can use up another's. */
  static void checkList(Run run) {
    // Longer than a check-in list is cached.
    run.node.advance(Duration.ofSeconds(3));
    for (Event event : run.ledger.events) {
      JsonObject list = list(run, event);
      JsonArray labels = list.getJsonObject("house").getJsonArray("labels");
      List<String> admitted = new ArrayList<>();
      for (JsonObject part : objects(list, "parts")) {
        for (int at = 0; at < part.getJsonArray("objects").size(); at++) {
          String label = labels.getString(part.getJsonArray("objects").getInteger(at));
          boolean buyer =
              part.getJsonArray("holders") == null
                  || part.getJsonArray("holders").getInteger(at) == 0;
          admitted.addAll(
              Collections.nCopies(
                  part.getJsonArray("people").getInteger(at),
                  event.bookings.contains(label)
                      ? label
                      : row(label, part.getJsonArray("orders").getLong(at), buyer)));
        }
        objects(part, "barcodes")
            .forEach(barcode ->
                Fault.requireEqual(
                    "an imported barcode never admits to a transferred ticket",
                    barcode.getInteger("ordinal"),
                    0));
      }
      Stream<String> valid =
          HeldTicket.all(run).stream()
              .filter(held -> held.ticket().event() == event)
              .map(held ->
                  row(
                      held.ticket().label(),
                      TicketCode.orderNumber(held.order().reference),
                      held.ticket().holder == null));
      Fault.requireEqual(
          "the door admits exactly the valid tickets, by holder",
          admitted.stream().sorted().toList(),
          Stream.concat(event.bookings.stream().filter(_ -> !event.cancelled), valid)
              .sorted()
              .toList());
    }
  }

  private static String row(String label, long order, boolean buyer) {
    return label + " " + order + (buyer ? "" : " transferred");
  }

  static JsonObject list(Run run, Event event) {
    return run.changeOnce(
        event.workspace.door(),
        "POST /v1/door/places",
        JsonObject.of("pass", pass(run, event), "event", event.key));
  }
}
