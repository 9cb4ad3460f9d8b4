package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Order;
import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.model.Ledger.Till;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Figures, lists and settlements agree with the ledger to the cent. */
final class MoneyChecks {
  private MoneyChecks() {}

  /** Money taken = money kept + refunded + listed as due. */
  static void figures(Run run) {
    Map<String, Long> shown = new HashMap<>();
    for (Event event : run.ledger.events) {
      JsonObject money = read(run, event, "/figures").getJsonObject("money");
      for (String name :
          List.of("authorised", "captured", "refundDue", "refunded", "owed", "revenue")) {
        shown.merge(name, money.getLong(name, 0L), Long::sum);
      }
    }
    long due = sum(run, Order::due);
    long refunded = sum(run, order -> order.refunded);
    Fault.requireEqual(
        "the figures account for all money",
        shown,
        Map.of(
            "authorised",
            sum(run, order -> order.is(Stage.AUTHORISED, Stage.RESERVED) ? order.total() : 0),
            "captured",
            sum(run, order -> order.taken) - refunded - due,
            "refundDue",
            due,
            "refunded",
            refunded,
            "owed",
            sum(run, Order::owed),
            "revenue",
            sum(run, order -> order.taken) - refunded));
  }

  static void refundsDue(Run run) {
    for (Workspace workspace : run.node.workspaces) {
      String list = run.text(workspace.reader(), "/v1/refunds-due?limit=1000");
      for (Order order : run.ledger.orders) {
        Fault.requireEqual(
            "a workspace lists exactly its own refunds due",
            list.contains(order.reference),
            order.due() > 0 && order.event.workspace.equals(workspace));
      }
    }
  }

  static void receiptLists(Run run) {
    long total = 0;
    for (Event event : run.ledger.events) {
      String path = "/v1/events/" + event.key + "/receipts.csv";
      List<List<String>> rows =
          run.text(event.workspace.reader(), path)
              .lines()
              .map(row -> List.of(row.split(",", -1)))
              .toList();
      for (List<String> row : rows.subList(1, rows.size())) {
        total += cents(rows.getFirst(), row, "total"::equals);
        Fault.requireEqual(
            "the tax columns of a receipt add up to its tax",
            cents(rows.getFirst(), row, name -> name.startsWith("tax ")),
            cents(rows.getFirst(), row, "tax"::equals));
      }
    }
    Fault.requireEqual("the lists of receipts add up to the sales", total, sum(run, Order::worth));
  }

  private static long cents(List<String> head, List<String> row, Predicate<String> column) {
    return IntStream.range(0, head.size())
        .filter(at -> column.test(head.get(at)))
        .mapToLong(at -> new BigDecimal(row.get(at)).movePointRight(2).longValueExact())
        .sum();
  }

  static void settlements(Run run) {
    long otherDates = 0;
    for (Event event : run.ledger.events) {
      long total = 0;
      for (JsonObject sheet : objects(read(run, event, "/settlement"), "sheets")) {
        total += sheet.getJsonObject("sums").getLong("total");
        otherDates += sheet.getLong("otherDates");
      }
      Fault.requireEqual(
          "an event's settlement has its own seats and fees",
          total,
          sum(run, order -> order.is(Stage.BOOKED) ? share(order, event) : 0));
    }
    Fault.requireEqual("what settlements leave to other dates cancels out", otherDates, 0L);
  }

  private static long share(Order order, Event event) {
    return (order.event == event ? order.fee : 0)
        + order.seats.stream()
            .filter(seat -> seat.event() == event)
            .mapToLong(Ticket::amount)
            .sum();
  }

  /** A sale at a till is in the same day's settlement as the till, far from the venue too. */
  static void sameDay(Run run, Order order, Till till) {
    Instant now = run.node.server().time().instant();
    ZoneOffset zone = ZoneOffset.ofHours(now.atZone(ZoneOffset.UTC).getHour() < 11 ? -12 : 14);
    LocalDate day = LocalDate.ofInstant(now, zone);
    String settlement =
        run.text(
            order.event.workspace.reader(),
            "/v1/settlement?from=%s&until=%s&timeZone=%s"
                .formatted(day, day, URLEncoder.encode(zone.getId(), UTF_8)));
    Fault.require(
        "a sale and its till are on the same day",
        settlement.contains(till.id) && settlement.contains(order.event.key),
        day + " at " + zone);
  }

  static boolean hasReceipt(Run run, Order order) {
    return run.read(order, "/receipt").getString("state").matches("paid|deferred");
  }

  private static JsonObject read(Run run, Event event, String rest) {
    return run.read(event.workspace.reader(), "/v1/events/" + event.key + rest);
  }

  private static long sum(Run run, ToLongFunction<Order> amount) {
    return run.ledger.orders.stream().mapToLong(amount).sum();
  }
}
