package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.ORDER;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Order;
import io.seatkeeper.server.model.Ledger.Seat;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Waiting lists, returns and transfers. Fans wait for the only seat of the second category. */
final class Resale {
  private static final String SEAT = "C-1";
  private static final String LIST = EVENT + "/waiting-list";
  private static final String ENTRY = LIST + "/entries/{entry}";
  private static final String TICKET = ORDER + "/tickets/{ticket}";
  private static final Pattern ENTRY_LINK = Pattern.compile("#entry=(\\w+)\\.([\\w-]+)");
  private static final Pattern TRANSFER_LINK = Pattern.compile("#transfer=([\\w-]+)");

  private Resale() {}

  private record Fan(Event event, String entry, String key) {
    JsonObject change(Run run, String route) {
      return run.change(
          event.workspace.browser(), route, JsonObject.of("key", key), event.key, entry);
    }

    void leave(Run run) {
      run.change(run.seller(event), "DELETE " + ENTRY, null, event.key, entry);
    }

    void require(Run run, String status) {
      String path = "/v1/events/" + event.key + "/waiting-list/entries/" + entry + "?key=" + key;
      String shown = run.read(event.workspace.browser(), path).getString("status");
      Fault.require(
          "a waiting list entry has its status", shown.matches(status), shown + ", not " + status);
    }
  }

  /** Two fans wait, and a buyer returns the seat. One of the fans buys it, or nobody does. */
  static void resell(Run run) {
    run.eventOnSale()
        .filter(event -> event.price > 0 && sendsMail(run, event))
        .ifPresent(
            event -> {
              if (!run.ledger.taken(event).contains(SEAT)) {
                buy(run, event, Sales.hold(run, event.workspace.browser(), List.of(seat(event))));
              }
              run.order(
                      order -> isDisposable(order) && order.event == event && seatOf(order) != null)
                  .ifPresent(seller -> resell(run, seller));
            });
  }

  private static void resell(Run run, Order seller) {
    Event event = seller.event;
    Seat seat = Objects.requireNonNull(seatOf(seller));
    enable(run, event);
    List<Fan> fans = List.of(confirmedByMail(run, event), addedByStaff(run, event));
    String[] ticket = {event.key, seller.reference, ticket(run, seller, seat)};
    byBuyerOrShop(run, seller, "/return", new JsonObject(), ticket);
    run.refused(
        event.workspace.owner(),
        "POST " + EVENT + "/holds",
        Sales.held(Sales.token(run, event.workspace.owner()), SEAT),
        event.key);
    int declining = run.random.nextInt(fans.size() + 1);
    for (int at = 0; at < fans.size(); at++) {
      Fan fan = fans.get(at);
      Disturbances.archive(run, run.random);
      OrderChecks.order(run, seller);
      OrderChecks.door(run);
      fan.require(run, at <= declining ? "allocated|offered" : "waiting");
      if (at == declining) {
        JsonObject claimed = fan.change(run, "PUT " + ENTRY + "/claim");
        // A claim shows the offer as it is now.
        run.history.removeLast();
        buy(run, event, claimed.getJsonObject("offer").getString("holdToken"));
        seller.remove(List.of(seat));
        if (seller.byCard) {
          seller.refund();
          run.eventually(() -> OrderChecks.order(run, seller));
        }
        fan.require(run, "purchased");
      } else {
        fan.leave(run);
      }
    }
    if (declining == fans.size()) {
      run.change(run.seller(event), "DELETE " + TICKET + "/return", null, ticket);
    }
  }

  private static void byBuyerOrShop(
      Run run, Order order, String what, JsonObject body, String[] ticket) {
    String route = "PUT " + TICKET + what;
    if (run.random.nextBoolean()) {
      run.change(run.seller(order.event), route, body, ticket);
    } else {
      run.change(order.event.workspace.browser(), route, body.put("key", order.key), ticket);
      // The idempotency cache is for secret keys.
      run.history.removeLast();
    }
  }

  private static Seat seat(Event event) {
    return new Seat(event, SEAT, event.price + Ledger.TICKET_FEE);
  }

  private static @Nullable Seat seatOf(Order order) {
    return order.seats.stream()
        .filter(seat -> seat.event() == order.event && seat.label().equals(SEAT))
        .findFirst()
        .orElse(null);
  }

  private static void buy(Run run, Event event, String token) {
    JsonObject shown =
        run.change(
            event.workspace.browser(),
            "POST " + EVENT + "/orders",
            JsonObject.of("holdToken", token),
            event.key);
    Order order = Sales.opened(run, shown, token, List.of(seat(event)));
    String payment = run.unique("charge");
    run.step(order, "payments", JsonObject.of("payment", payment));
    order.pay(payment);
  }

  private static Fan confirmedByMail(Run run, Event event) {
    JsonObject wanted = wanted(run);
    run.change(event.workspace.browser(), "POST " + LIST + "/requests", wanted, event.key);
    // Neither request takes an idempotency key: an address has one entry.
    run.history.removeLast();
    Matcher link = awaitLink(run, wanted.getString("mail"), ENTRY_LINK);
    Fan fan = new Fan(event, link.group(1), link.group(2));
    fan.require(run, "unconfirmed");
    fan.change(run, "PUT " + ENTRY + "/confirmation");
    run.history.removeLast();
    return fan;
  }

  private static Fan addedByStaff(Run run, Event event) {
    JsonObject added =
        run.change(run.seller(event), "POST " + LIST + "/entries", wanted(run), event.key);
    run.history.removeLast();
    Matcher link = ENTRY_LINK.matcher(added.getString("url"));
    Fault.require("an entry has a link", link.find(), added);
    Fault.requireEqual("a later fan is behind an earlier one", added.getInteger("position"), 2);
    return new Fan(event, link.group(1), link.group(2));
  }

  private static JsonObject wanted(Run run) {
    return JsonObject.of(
        "mail", run.unique("fan") + "@example.org", "quantity", 1, "categories", List.of("2"));
  }

  /** A buyer invites one person, thinks again, and invites another, who accepts. */
  static void transfer(Run run) {
    run.order(order -> isDisposable(order) && sendsMail(run, order.event))
        .ifPresent(
            order ->
                run.pick(order.seats, seat -> seat.event() == order.event)
                    .ifPresent(seat -> transfer(run, order, seat)));
  }

  private static void transfer(Run run, Order order, Seat seat) {
    Event event = order.event;
    enable(run, event);
    String[] ticket = {event.key, order.reference, ticket(run, order, seat)};
    String accept = "PUT " + TICKET + "/transfer/acceptance";
    JsonObject cancelled = invite(run, order, ticket);
    run.change(run.seller(event), "DELETE " + TICKET + "/transfer", null, ticket);
    run.refused(event.workspace.browser(), accept, cancelled, ticket);
    JsonObject invitation = invite(run, order, ticket);
    Disturbances.archive(run, run.random);
    JsonObject accepted = run.change(event.workspace.browser(), accept, invitation, ticket);
    run.history.removeLast();
    Fault.requireEqual(
        "a transfer is accepted once",
        run.change(event.workspace.browser(), accept, invitation, ticket),
        accepted);
    run.history.removeLast();
    order.transferred.add(seat);
    checkTransfers(run);
  }

  private static JsonObject invite(Run run, Order order, String[] ticket) {
    String mail = run.unique("friend") + "@example.org";
    byBuyerOrShop(run, order, "/transfer", JsonObject.of("mail", mail), ticket);
    return JsonObject.of("key", awaitLink(run, mail, TRANSFER_LINK).group(1));
  }

  /** Also after a restore, a buyer has the tickets that were not transferred, and no others. */
  static void checkTransfers(Run run) {
    for (Order order : run.ledger.orders) {
      if (order.is(Stage.BOOKED)
          && !order.transferred.isEmpty()
          && order.seats.containsAll(order.transferred)) {
        Fault.requireEqual(
            "a sender has no transferred ticket",
            tickets(run, order).stream()
                .map(each -> each.getString("event") + each.getString("label"))
                .sorted()
                .toList(),
            order.seats.stream()
                .filter(seat -> !order.transferred.contains(seat))
                .map(seat -> seat.event().key + seat.label())
                .sorted()
                .toList());
      }
    }
  }

  private static boolean isDisposable(Order order) {
    return order.is(Stage.BOOKED)
        && !order.event.cancelled
        && !order.key.isEmpty()
        && order.transferred.isEmpty()
        && order.owed() == 0;
  }

  private static boolean sendsMail(Run run, Event event) {
    return run.trial == null || event.workspace.isLive();
  }

  private static void enable(Run run, Event event) {
    run.change(
        event.workspace.owner(),
        "PUT " + EVENT + "/resale",
        JsonObject.of("waitingList", true, "returns", true, "transfers", true),
        event.key);
  }

  private static List<JsonObject> tickets(Run run, Order order) {
    return objects(
        run.read(order.event.workspace.browser(), Run.path(order) + "/tickets?key=" + order.key),
        "tickets");
  }

  private static String ticket(Run run, Order order, Seat seat) {
    return tickets(run, order).stream()
        .filter(
            each ->
                each.getString("event").equals(seat.event().key)
                    && each.getString("label").equals(seat.label()))
        .findFirst()
        .orElseThrow()
        .getString("ticket");
  }

  private static Matcher awaitLink(Run run, String mail, Pattern pattern) {
    run.eventually(
        () -> Fault.require("a link is mailed", !run.node.post.lettersTo(mail).isEmpty(), mail));
    Matcher link = pattern.matcher(run.node.post.lettersTo(mail).getFirst().text("text/plain"));
    Fault.require("a mail has its link", link.find(), mail);
    return link;
  }
}
