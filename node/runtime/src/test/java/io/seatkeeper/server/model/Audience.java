package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.ORDER;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** Price tiers, checkout answers, consents, messages and the attendee export. */
final class Audience {
  static final String SUBJECT = "Message";
  static final int TIER_QUANTITY = 1000;

  private static final String CONSENTS = "/v1/marketing-consents.csv";

  private Audience() {}

  /** A buyer answers a question and consents to marketing. */
  static void consent(Run run) {
    run.order(order -> order.is(Stage.BOOKED) && !order.mail.isEmpty())
        .ifPresent(order -> {
          String owner = order.event.workspace.owner();
          BuyerRules.putBuyer(
              run,
              order,
              JsonObject.of(
                  "marketingConsent", true, "answers", JsonObject.of("diet", "Ask " + order.mail)));
          Fault.require(
              "a consent is exported",
              run.text(owner, CONSENTS).contains(order.mail),
              order.reference);
          if (run.random.nextBoolean()) {
            run.change(
                owner,
                "POST /v1/marketing-consents/withdrawals",
                JsonObject.of("mail", order.mail));
            run.ledger.unsubscribed.put(order, order.mail);
          } else {
            run.ledger.unsubscribed.remove(order);
          }
        });
  }

  static void message(Run run) {
    Event event = run.pick(run.ledger.events);
    String owner = event.workspace.owner();
    String subject = run.unique(SUBJECT);
    JsonObject message = JsonObject.of("subject", subject, "text", "Doors open at eight.");
    if (run.trial != null && !event.workspace.isLive()) {
      run.rejected(owner, "POST " + EVENT + "/messages", message, event.key);
      return;
    }
    run.eventually(() -> MailChecks.all(run));
    run.change(owner, "POST " + EVENT + "/messages", message, event.key);
    Run.Sent sent = run.history.removeLast();
    run.send(sent.method(), sent.path(), owner, sent.body(), sent.headers());
    run.eventually(() ->
        Fault.require(
            "a message is sent",
            objects(run.read(owner, sent.path()), "items").stream()
                .allMatch(item -> item.getString("state").equals("sent")),
            subject));
    for (Order order : run.ledger.orders) {
      boolean attends =
          order.is(Stage.AUTHORISED, Stage.RESERVED, Stage.BOOKED)
              && order.seats.stream().anyMatch(seat -> seat.event() == event);
      boolean cancelled = event.cancelled && order.cancelledWith.contains(event);
      boolean optional =
          order.is(Stage.AUTHORISED)
              || (event.cancelled
                  && !cancelled
                  && order.events.contains(event)
                  && !(order.is(Stage.BOOKED) && order.movedFrom.contains(event)));
      if (!order.mail.isEmpty() && !optional) {
        Fault.requireEqual(
            "a message reaches each buyer of its event once, and nobody else",
            run.newMails(order.mail, subject).count(),
            attends || cancelled ? 1L : 0L);
      }
    }
    for (Ticket.Friend friend : event.cancelled ? List.<Ticket.Friend>of() : run.ledger.friends) {
      Fault.requireEqual(
          "a message reaches each recipient of its event's tickets once",
          run.newMails(friend.mail(), subject).count(),
          run.ledger
                  .validTickets()
                  .anyMatch(ticket -> ticket.event() == event && friend.equals(ticket.holder))
              ? 1L
              : 0L);
    }
  }

  /** A buyer cancels an unpaid reservation. A paid order cannot be cancelled that way. */
  static void withdraw(Run run) {
    run.order(order ->
            !order.key.isEmpty()
                && (order.is(Stage.RESERVED) || (order.is(Stage.BOOKED) && !order.free)))
        .ifPresent(order -> {
          String route = "POST " + ORDER + "/withdrawal";
          String key = order.event.workspace.browser();
          JsonObject body = JsonObject.of("key", order.key);
          if (order.is(Stage.BOOKED) || order.deposits() > 0) {
            run.rejected(key, route, body, order.event.key, order.reference);
          } else {
            run.change(key, route, body, order.event.key, order.reference);
            order.end();
          }
        });
  }

  static void checkTiers(Run run) {
    for (Event event :
        run.ledger.events.stream().filter(candidate -> candidate.hasAdultTier).toList()) {
      JsonObject prices = run.read(event.workspace.owner(), "/v1/events/" + event.key + "/prices");
      List<Ticket> adults =
          run.ledger
              .tickets(order -> !order.is(Stage.ENDED) && !isGuest(order))
              .filter(seat -> seat.event() == event && seat.type.equals(Ticket.ADULT))
              .toList();
      // An offered ticket and its successor count once. In an area, the node chooses whether it has
      // one.
      List<Ticket> claimed =
          adults.stream()
              .filter(seat ->
                  seat.offered
                      && run.ledger
                          .tickets(order -> order.is(Stage.AUTHORISED, Stage.RESERVED))
                          .anyMatch(seat::isLike))
              .toList();
      long once =
          objects(prices, "availability").getFirst().getLong("remaining")
              - (TIER_QUANTITY - adults.size());
      Fault.require(
          "a tier has left what no order has",
          once <= claimed.size()
              && once
                  >= claimed.stream().filter(seat -> !seat.label().equals(Fixture.FLOOR)).count(),
          prices);
    }
  }

  private static boolean isGuest(Order order) {
    return order.key.isEmpty();
  }

  static void checkDailySales(Run run) {
    for (Event event : run.ledger.events) {
      JsonObject sales =
          run.read(event.workspace.reader(), "/v1/events/" + event.key + "/daily-sales");
      List<Ticket> seats =
          run.ledger.orders.stream()
              .filter(order -> !order.is(Stage.OPEN, Stage.ENDED))
              .flatMap(order -> order.seats.stream())
              .filter(seat -> seat.event() == event)
              .toList();
      for (String field : List.of("items", "ticketTypes")) {
        List<JsonObject> rows = objects(sales, field);
        Fault.requireEqual(
            "the days and the ticket types add up to the booked tickets",
            List.of(
                rows.stream().mapToLong(row -> row.getLong("tickets")).sum(),
                rows.stream().mapToLong(row -> row.getLong("amount")).sum()),
            List.of((long) seats.size(), seats.stream().mapToLong(Ticket::amount).sum()));
      }
    }
  }

  static void checkExports(Run run) {
    for (Event event : run.ledger.events) {
      String attendees =
          run.text(event.workspace.boxOffice(), "/v1/events/" + event.key + "/attendees.csv");
      for (Order order : run.ledger.orders) {
        Fault.requireEqual(
            "the attendee export has each booked or reserved ticket",
            attendees
                .lines()
                .filter(line -> line.contains(order.reference))
                .mapToLong(line -> Long.parseLong(line.split(",", -1)[6]))
                .sum(),
            order.seats.stream()
                .filter(seat -> seat.event() == event && !order.is(Stage.OPEN, Stage.ENDED))
                .count());
      }
      run.ledger
          .erased
          .values()
          .forEach(mail ->
              Fault.require(
                  "no erased address or answer is exported", !attendees.contains(mail), mail));
      String consents = run.text(event.workspace.owner(), CONSENTS);
      Stream.concat(run.ledger.erased.values().stream(), run.ledger.unsubscribed.values().stream())
          .forEach(mail ->
              Fault.require("a withdrawn consent stays withdrawn", !consents.contains(mail), mail));
    }
  }
}
