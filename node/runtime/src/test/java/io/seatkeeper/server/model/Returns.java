package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.TICKET;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Tickets that are offered for return. An offer stays open while anything else happens. */
final class Returns {

  private Returns() {}

  static void offer(Run run) {
    HeldTicket.pick(run, ticket -> !ticket.offered && ticket.event().price > 0)
        .ifPresent(held -> {
          Ticket ticket = held.ticket();
          if (held.order().key.isEmpty()) {
            Fault.require(
                "a ticket that was not paid here cannot be offered",
                !held.shown()
                    .getJsonObject("resale", new JsonObject())
                    .getBoolean("returnable", false),
                ticket);
          } else if (ticket.isUntouched()
              && !held.order().isDisputed()
              && SaleConditions.takesReturns(run, ticket.event())) {
            held.put("/return", new JsonObject());
            ticket.offered = true;
            ticket.offeredLink = held.shown().getString("link");
            return;
          }
          run.rejected(
              run.seller(ticket.event()),
              "PUT " + TICKET + "/return",
              new JsonObject(),
              held.path());
        });
  }

  static void withdraw(Run run) {
    HeldTicket.pick(run, ticket -> ticket.offered)
        .ifPresent(held -> {
          Ticket ticket = held.ticket();
          ticket.offered =
              run.changeUnless(
                      "RETURN_RESERVED",
                      run.seller(ticket.event()),
                      "DELETE " + TICKET + "/return",
                      null,
                      held.path())
                  .isEmpty();
          Fault.require(
              "only an order prevents a withdrawal",
              !ticket.offered || !buyers(run, ticket).isEmpty(),
              ticket);
          // An offer that needed this ticket ends in the next round.
          run.awaitTasks();
        });
  }

  /** Staff take the seat of an offered ticket, which looks available. */
  static void interfere(Run run) {
    HeldTicket.pick(run, ticket -> ticket.offered && !ticket.label().equals(Fixture.FLOOR))
        .ifPresent(held -> {
          Event event = held.ticket().event();
          JsonObject seat = JsonObject.of("objects", List.of(held.ticket().label()));
          String route =
              run.pick(
                  List.of(
                      EVENT + "/bookings",
                      EVENT + "/status-changes",
                      "/seatsio/events/{event}/actions/book",
                      "/seatsio/events/{event}/actions/change-object-status"));
          run.rejected(
              event.workspace.owner(),
              "POST " + route,
              route.contains("status") ? seat.put("status", "cleaning") : seat,
              event.key);
        });
  }

  /** The unpaid orders for a ticket's place. */
  private static List<Order> buyers(Run run, Ticket ticket) {
    return run.ledger.orders.stream()
        .filter(order ->
            order.is(Stage.OPEN, Stage.AUTHORISED, Stage.RESERVED)
                && order.seats.stream().anyMatch(ticket::sharesPlace))
        .toList();
  }

  /**
   * Applies a step's effects on offered tickets. In a standing area the node chooses the seller.
   *
   * @param paid the tickets that became valid in the step
   */
  static void follow(Run run, List<Ticket> paid) {
    List<HeldTicket> offered =
        HeldTicket.all(run).stream()
            .filter(held -> held.ticket().offered && !held.ticket().event().cancelled)
            .toList();
    List<HeldTicket> resold =
        offered.stream()
            .filter(Returns::isGone)
            .sorted(Comparator.comparing(Returns::isInLines))
            .toList();
    List<Ticket> unmatched = new ArrayList<>(paid);
    long balance = 0;
    for (HeldTicket held : resold) {
      Ticket bought =
          unmatched.stream()
              .filter(held.ticket()::sharesPlace)
              .max(Comparator.comparingLong(Ticket::amount))
              .orElseThrow(
                  () -> new Fault("an offered ticket ends only by a payment", held.ticket()));
      unmatched.remove(bought);
      balance += bought.amount() - held.order().resell(held.ticket());
    }
    Fault.require("a resale costs the organiser nothing", balance >= 0, paid);
    for (Order seller : resold.stream().map(HeldTicket::order).filter(Order::byCard).toList()) {
      seller.refundAutomatically();
      run.eventually(() -> OrderChecks.order(run, seller));
    }
    offered.stream()
        .filter(held ->
            !resold.contains(held)
                && (held.ticket().scanned
                    || !SaleConditions.takesReturns(run, held.ticket().event())))
        .forEach(Returns::lapse);
  }

  /** An order keeps the line of the ticket that was resold last. */
  private static boolean isInLines(HeldTicket held) {
    Ticket ticket = held.ticket();
    return Run.objects(held.run().read(held.order(), ""), "lines").stream()
        .anyMatch(line ->
            line.getString("label").equals(ticket.label())
                && line.getString("ticketType").equals(ticket.type));
  }

  private static boolean isGone(HeldTicket held) {
    return HeldTicket.listed(held.run(), held.order()).stream()
        .noneMatch(item -> item.getString("link").equals(held.ticket().offeredLink));
  }

  /** The seller keeps the ticket. A reservation of its place ends only if the seller is inside. */
  private static void lapse(HeldTicket held) {
    Run run = held.run();
    Ticket ticket = held.ticket();
    List<Order> buyers = buyers(run, ticket);
    boolean promised = !ticket.scanned && buyers.stream().anyMatch(order -> !order.is(Stage.OPEN));
    run.awaitTasks();
    run.eventually(() -> {
      ticket.offered =
          held.shown()
              .getJsonObject("resale", new JsonObject())
              .getString("status", "")
              .equals("offered");
      Fault.require(
          "an offer ends once its ticket must not be sold", promised || !ticket.offered, ticket);
    });
    for (Order buyer : buyers) {
      JsonObject shown = run.read(buyer, "");
      boolean ended = !buyer.states().contains(shown.getString("state"));
      if (ended
          || shown.getLong("total") != buyer.total()
          || OrderChecks.places(shown).size() < buyer.seats.size()) {
        Fault.require(
            "a reservation lasts until its deadline",
            ticket.scanned || buyer.is(Stage.OPEN),
            shown);
        buyer.remove(
            buyer.is(Stage.RESERVED)
                ? Stream.concat(
                        buyer.seats.stream().filter(ticket::isLike),
                        buyer.seats.stream().filter(ticket::sharesPlace))
                    .limit(1)
                    .toList()
                : buyer.seats);
      }
    }
    if (!ticket.offered) {
      run.awaitMail(
          "a seller is told that the offer has ended",
          ticket.event(),
          held.mail(),
          "Your ticket was not resold.*");
    }
  }
}
