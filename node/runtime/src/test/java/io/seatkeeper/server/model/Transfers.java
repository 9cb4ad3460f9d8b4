package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.TICKET;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.model.Ticket.Friend;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Invitations and their recipients. An invitation stays open while anything else happens. */
final class Transfers {

  private static final Pattern LINK =
      Pattern.compile("/o/([^/\\s]+)/([^/\\s]+)/([\\d-]+)(?:#transfer=|#key=)([\\w-]+)");
  private static final String ACCEPT = "PUT " + TICKET + "/transfer/acceptance";

  private Transfers() {}

  /** Often to somebody who has received other tickets. */
  static void invite(Run run) {
    HeldTicket.pick(
            run, ticket -> !ticket.offered && !ticket.scanned && run.sendsMail(ticket.event()))
        .ifPresent(held -> {
          Ticket ticket = held.ticket();
          Friend friend =
              run.pick(
                      run.ledger.friends,
                      candidate ->
                          !candidate.equals(ticket.holder)
                              && !candidate.equals(ticket.invited)
                              && run.random.nextBoolean())
                  .orElseGet(() -> newFriend(run));
          JsonObject body = JsonObject.of("mail", friend.mail());
          if (held.order().isDisputed()) {
            run.rejected(
                run.seller(ticket.event()), "PUT " + TICKET + "/transfer", body, held.path());
            return;
          }
          held.put("/transfer", body);
          ticket.invited = friend;
          ticket.invitation =
              linkIn(
                  run.awaitMail(
                      "an invitation is mailed", ticket.event(), friend.mail(), ".* sent you .*"));
        });
  }

  private static Friend newFriend(Run run) {
    run.ledger.friends.add(new Friend(run.unique("friend") + "@example.org"));
    return run.ledger.friends.getLast();
  }

  static List<String> linkIn(String text) {
    Matcher link = LINK.matcher(text);
    Fault.require("a recipient gets a link", link.find(), text);
    return List.of(link.group(1), link.group(2), link.group(3), link.group(4));
  }

  private static String[] path(Ticket ticket) {
    return ticket.invitation.subList(0, 3).toArray(String[]::new);
  }

  static void cancel(Run run) {
    HeldTicket.pick(run, ticket -> ticket.invited != null)
        .ifPresent(held -> {
          run.change(
              run.seller(held.order().event), "DELETE " + TICKET + "/transfer", null, held.path());
          held.ticket().invited = null;
        });
  }

  /** Opens the last invitation of a ticket, whatever has happened since. */
  static void accept(Run run) {
    HeldTicket.pick(run, ticket -> !ticket.invitation.isEmpty())
        .ifPresent(held -> {
          Ticket ticket = held.ticket();
          String browser = ticket.event().workspace.browser();
          JsonObject key = JsonObject.of("key", ticket.invitation.getLast());
          if (ticket.invited == null || ticket.scanned) {
            run.rejected(browser, ACCEPT, key, path(ticket));
            return;
          }
          run.eventually(() -> MailChecks.all(run));
          String sender = held.mail();
          JsonObject accepted = run.changeOnce(browser, ACCEPT, key, path(ticket));
          Fault.requireEqual(
              "a transfer is accepted once",
              run.changeOnce(browser, ACCEPT, key, path(ticket)),
              accepted);
          ticket.link = linkIn(accepted.getString("link"));
          ticket.holder = ticket.invited;
          ticket.invited = null;
          ticket.invitation = List.of();
          run.awaitMail(
              "a recipient gets the ticket", ticket.event(), held.mail(), "Your tickets.*");
          run.awaitMail(
              "a sender is told of the acceptance",
              ticket.event(),
              sender,
              "Your transfer was accepted.*");
        });
  }

  /** A buyer or a recipient asks for lost links, once per address. */
  static void loseLink(Run run) {
    HeldTicket.pick(run, ticket -> run.sendsMail(ticket.event()))
        .filter(held -> !held.mail().isEmpty() && run.ledger.askedForLinks.add(held.mail()))
        .ifPresent(held -> {
          Event event = held.ticket().event();
          run.changeOnce(
              event.workspace.browser(),
              "POST /v1/mails/orders",
              JsonObject.of("mail", held.mail()));
          String key =
              held.ticket().holder == null ? held.order().key : held.ticket().link.getLast();
          run.eventually(() ->
              Fault.require(
                  "a holder gets a lost link",
                  run.newMails(held.mail(), "Your orders").anyMatch(text -> text.contains(key)),
                  held.mail()));
        });
  }

  /** An erased recipient keeps accepted tickets, and loses invitations. */
  static void erase(Run run) {
    run.pick(run.ledger.friends, _ -> true)
        .ifPresent(friend -> {
          run.ledger.friends.remove(friend);
          run.ledger
              .tickets(_ -> true)
              .filter(ticket -> friend.equals(ticket.invited))
              .forEach(ticket -> ticket.invited = null);
          for (Workspace workspace : run.node.workspaces) {
            run.change(
                workspace.owner(), "POST /v1/people/removal", JsonObject.of("mail", friend.mail()));
            BuyerRules.requireErased(run, workspace, friend.mail());
          }
        });
  }

  static void checkNumbers(Run run, Order order) {
    for (Ticket ticket : order.is(Stage.BOOKED) ? order.seats : List.<Ticket>of()) {
      String number = new HeldTicket(run, order, ticket).shown().getString("number");
      ticket.number = ticket.number.isEmpty() ? number : ticket.number;
      Fault.requireEqual("a ticket keeps its number", number, ticket.number);
    }
  }

  static void checkHolders(Run run) {
    run.ledger.orders.forEach(order -> checkNumbers(run, order));
    for (HeldTicket held : HeldTicket.all(run)) {
      if (held.ticket().holder != null && !held.mail().isEmpty()) {
        Event event = held.ticket().event();
        Fault.require(
            "a recipient is found by address",
            ListChecks.finds(run, held.mail(), held.order()),
            held.mail());
        Fault.require(
            "the attendee export names a ticket's holder",
            run.text(event.workspace.owner(), "/v1/events/" + event.key + "/attendees.csv")
                .contains(held.mail()),
            held.mail());
      }
    }
  }
}
