package io.seatkeeper.server.model;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.http.TestServer.Response;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the buyers of one event and their banks have seen, and what the nodes therefore owe them.
 */
final class PaymentLedger {
  static final Map<String, String> SOURCE = Map.of("ref", "poster");

  final List<Checkout> checkouts = new ArrayList<>();

  private final PaymentCluster cluster;
  private final String eventPath;

  /** A payment's progress at the buyer's bank or wallet. */
  enum Bank {
    NOT_ASKED,
    WAITING,
    PROCESSING,
    APPROVED,
    REFUSED
  }

  /** What must become of an order; {@code EITHER} where a race decides. */
  enum Due {
    TICKETS,
    NO_TICKETS,
    EITHER
  }

  /** One order with its payment. */
  static final class Checkout {
    final String buyer;
    final List<String> seats;
    final String reference;
    final String key;
    String method = "";
    String secret = "";
    Bank bank = Bank.NOT_ASKED;
    Due due = Due.NO_TICKETS;
    boolean approvedLate;
    boolean abandoned;
    boolean paidToStaff;
    boolean followsAbandoned;
    boolean returned;
    boolean cancelled;
    boolean hadTickets;
    boolean metRestore;
    boolean metLeaderChange;
    boolean predatesRestore;

    Checkout(String buyer, List<String> seats, Response order) {
      this.buyer = buyer;
      this.seats = seats;
      this.reference = (String) order.json("order");
      this.key = (String) order.json("key");
    }

    boolean isAtBank() {
      return bank == Bank.WAITING || bank == Bank.PROCESSING;
    }

    boolean wantsAnyOf(List<String> others) {
      return !Collections.disjoint(seats, others);
    }

    /** Something has happened that may come before the nodes hear of its payment. */
    void raced() {
      if (bank == Bank.APPROVED && !hadTickets && !cancelled) {
        due = Due.EITHER;
      }
    }
  }

  PaymentLedger(PaymentCluster cluster, String eventPath) {
    this.cluster = cluster;
    this.eventPath = eventPath;
  }

  private Response get(String rest) {
    return cluster.send("GET", eventPath + rest, cluster.leader().secretKey(), null);
  }

  /** Reads the log, because a request for an open order would make the node check its payment. */
  private @Nullable OrderState stateOf(Checkout checkout) {
    String event = eventPath.substring(eventPath.lastIndexOf('/') + 1);
    OrderView order =
        cluster
            .leader()
            .shard()
            .read(view ->
                view.order(
                    Objects.requireNonNull(view.eventByKey(event)).event(), checkout.reference));
    if (order != null && order.isPaid() && !checkout.cancelled) {
      Fault.require(
          "only a wanted, paid order gets tickets",
          checkout.due != Due.NO_TICKETS,
          checkout.reference);
      checkout.hadTickets = true;
      checkout.due = Due.TICKETS;
    }
    return order == null ? null : order.state();
  }

  boolean isOpen(Checkout checkout) {
    return stateOf(checkout) == OrderState.OPEN;
  }

  /** Notes who has tickets by now. They must keep them. */
  void checkSeats() {
    List<String> sold =
        checkouts.stream()
            .filter(each -> stateOf(each) == OrderState.CAPTURED)
            .flatMap(each -> each.seats.stream())
            .toList();
    Fault.require("no seat is sold twice", Set.copyOf(sold).size() == sold.size(), sold);
  }

  /**
   * Lets the bank approve a payment, and predicts the result. False if the payment was cancelled.
   */
  boolean approve(Checkout checkout) {
    if (checkout.paidToStaff) {
      return cluster.stripe.approve(checkout.secret, true);
    }
    boolean late = !isOpen(checkout);
    List<Checkout> undecided =
        checkouts.stream()
            .filter(other ->
                other.bank == Bank.APPROVED
                    && !other.hadTickets
                    && isRival(checkout, other)
                    && hasMoney(other))
            .toList();
    Due due =
        checkout.cancelled
            ? Due.NO_TICKETS
            : !undecided.isEmpty()
                ? Due.EITHER
                : late
                    ? predictLate(checkout)
                    : checkout.predatesRestore ? Due.EITHER : Due.TICKETS;
    if (!cluster.stripe.approve(checkout.secret, true)) {
      return false;
    }
    Fault.require("an abandoned payment cannot be paid", !checkout.abandoned, checkout.reference);
    undecided.forEach(Checkout::raced);
    checkout.approvedLate = late;
    checkout.due = due;
    return true;
  }

  private static boolean isRival(Checkout one, Checkout other) {
    return one.buyer.equals(other.buyer) || one.wantsAnyOf(other.seats);
  }

  private boolean hasMoney(Checkout checkout) {
    return cluster.stripe.taken(checkout.reference) + cluster.stripe.reserved(checkout.reference)
        > 0;
  }

  private Due predictLate(Checkout late) {
    List<Checkout> again =
        checkouts.stream()
            .skip(checkouts.indexOf(late) + 1L)
            .filter(other -> other.buyer.equals(late.buyer))
            .toList();
    if (late.predatesRestore
        || again.stream().anyMatch(other -> other.hadTickets && !other.cancelled)) {
      return Due.NO_TICKETS;
    }
    boolean free =
        late.seats.stream().allMatch(seat -> get("/objects/" + seat).json("status").equals("free"));
    boolean hasOthers =
        checkouts.stream()
            .anyMatch(
                other -> other.buyer.equals(late.buyer) && other.hadTickets && !other.cancelled);
    return (free && !hasOthers && again.stream().noneMatch(this::isOpen))
        ? Due.TICKETS
        : Due.EITHER;
  }

  /** A restore drops the orders that nobody has begun to pay. */
  void forgetUnpaid() {
    checkouts.removeIf(each -> each.bank == Bank.NOT_ASKED && stateOf(each) == null);
  }

  /** Holds once the banks have answered, and the nodes have had their time. */
  void checkSettled() {
    checkSeats();
    for (Checkout checkout : checkouts) {
      Response order = get("/orders/" + checkout.reference);
      Fault.require("a payment keeps its order", order.status() == 200, checkout.reference);
      Object state = order.json("state");
      String shown = checkout.reference + " is " + state;
      boolean tickets = state.equals("captured");
      Fault.require(
          "every order settles",
          !Set.of("open", "confirmed").contains(state)
              && (checkout.paidToStaff || !state.equals("refund-due")),
          shown);
      Fault.require(
          "no authorisation stays open", cluster.stripe.reserved(checkout.reference) == 0, shown);
      Fault.require(
          "a captured payment ends in tickets or a refund, and is taken once",
          cluster.stripe.taken(checkout.reference)
              == ((tickets && !checkout.paidToStaff) ? order.number("total") : 0),
          shown);
      Fault.require(
          "the order ends with " + checkout.due,
          checkout.due != (tickets ? Due.NO_TICKETS : Due.TICKETS),
          shown);
      Fault.require(
          "no redirect stays open",
          checkout.bank != Bank.WAITING || !cluster.stripe.awaitsBuyer(checkout.secret),
          shown);
      if (checkout.bank == Bank.APPROVED && !checkout.paidToStaff) {
        Fault.requireEqual(
            "an order keeps its method",
            new JsonObject(order.body())
                .getJsonObject("paymentMethod", new JsonObject())
                .getString("method", "card"),
            checkout.method);
      }
      Fault.requireEqual(
          "an order keeps its source", order.json().getOrDefault("source", ""), SOURCE);
      if (tickets) {
        checkTickets(checkout);
      } else if (state.equals("refunded") && !checkout.cancelled) {
        Fault.require("a buyer is told of a late refund", wasToldOfRefund(checkout), shown);
      }
    }
  }

  private boolean wasToldOfRefund(Checkout checkout) {
    return cluster.post.emailsTo(checkout.buyer).stream()
        .anyMatch(mail ->
            mail.subject().startsWith("Your payment arrived too late")
                && mail.text("text/plain").contains(checkout.reference));
  }

  private void checkTickets(Checkout checkout) {
    Fault.requireEqual(
        "a paid order has its tickets",
        get("/orders/" + checkout.reference + "/tickets").list("tickets").size(),
        checkout.seats.size());
    for (String seat : checkout.seats) {
      Fault.requireEqual(
          "a paid order has the seats that it chose",
          get("/objects/" + seat).json().getOrDefault("order", ""),
          checkout.reference);
    }
  }

  /** The cases that have occurred, once for each order. */
  List<String> outcomes() {
    List<String> all = new ArrayList<>();
    for (Checkout each : checkouts) {
      OrderState state = stateOf(each);
      String end =
          state == OrderState.CAPTURED
              ? "tickets"
              : state == OrderState.REFUNDED ? "refund" : "no charge";
      if (each.paidToStaff) {
        all.add("paid to staff while at the bank");
        continue;
      }
      boolean approved = each.bank == Bank.APPROVED;
      Map.of(
              "approved in time",
              approved && !each.approvedLate,
              "approved late",
              each.approvedLate,
              "approved, never returned",
              approved && !each.secret.isEmpty() && !each.returned,
              "refused or too late",
              each.bank == Bank.REFUSED,
              "left at the bank",
              each.bank == Bank.WAITING && !each.abandoned,
              "abandoned",
              each.abandoned,
              "paid another way",
              each.followsAbandoned && approved,
              "cancelled by staff",
              each.cancelled,
              "at the bank during a leader change",
              each.metLeaderChange,
              "at the bank during a restore",
              each.metRestore)
          .forEach((name, occurred) -> {
            if (occurred) {
              all.add(name + ": " + end);
            }
          });
    }
    return all;
  }
}
