package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Books.Method;
import io.seatkeeper.server.model.Books.Payment;
import io.seatkeeper.server.model.Ledger.Basket;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What happens to an order and its money, through each entry point that can do it. */
final class Payments {
  private static final String BASKET = "POST /v1/baskets/{basket}/";

  private Payments() {}

  static void authorise(Run run) {
    run.order(order -> order.is(Stage.OPEN))
        .ifPresent(order -> {
          String payment = order.free ? "" : run.unique("auth");
          run.step(order, "confirmation", JsonObject.of("payment", payment));
          order.authorise(payment);
        });
  }

  /** The shop has taken the price, perhaps too late or for the second time. */
  static void capture(Run run) {
    run.order(Payments::takesShopPayment)
        .ifPresent(order -> {
          boolean same = order.is(Stage.AUTHORISED) && run.random.nextBoolean();
          String payment = same ? order.payment : run.unique("charge");
          run.step(order, "payments", JsonObject.of("payment", payment));
          order.pay(payment);
        });
  }

  /** Without an amount, it is unclear what a second payment of an order paid in parts repeats. */
  private static boolean takesShopPayment(Order order) {
    return !order.free && !order.byCard() && (order.charged == 0 || !order.inParts);
  }

  /** Pays the latest unpaid order by card, or else through the shop. */
  static void payLatest(Run run) {
    run.ledger.orders.reversed().stream()
        .filter(order -> order.is(Stage.OPEN, Stage.AUTHORISED, Stage.RESERVED))
        .findFirst()
        .ifPresent(order -> {
          if (order.free) {
            run.step(order, "confirmation", JsonObject.of("payment", ""));
            order.authorise("");
          } else if (!(takesCard(order) && run.random.nextBoolean() && payByCard(run, order))) {
            String payment = run.unique("charge");
            run.step(order, "payments", JsonObject.of("payment", payment));
            order.pay(payment);
          }
        });
  }

  /** Pays an open order, a reservation, or what a change costs more. */
  static void card(Run run) {
    run.order(Payments::takesCard).ifPresent(order -> payByCard(run, order));
  }

  /** The same for an order that has its seats already. */
  static void payRestByCard(Run run) {
    run.order(order -> takesCard(order) && !order.is(Stage.OPEN))
        .ifPresent(order -> payByCard(run, order));
  }

  /** The live workspace takes no test card. */
  static boolean takesCard(Order order) {
    return !order.event.workspace.isLive()
        && SaleConditions.hasUsualPayments(order.event)
        && !order.is(Stage.AUTHORISED)
        && order.outstanding() > 0;
  }

  private static boolean payByCard(Run run, Order order) {
    JsonObject card = JsonObject.of("card", JsonObject.of("number", "4242 4242 4242 4242"));
    Optional<Method> method =
        (order.is(Stage.OPEN) && run.random.nextInt(3) == 0)
            ? Redirects.pay(run, order)
            : Optional.of(Method.CARD).filter(_ -> BuyerRules.pay(run, order, card));
    method.ifPresent(used -> {
      order.payInFull(
          order.outstanding(), run.node.provider.latestPayment(order.reference), used, true);
      run.eventually(() -> OrderChecks.order(run, order));
    });
    return method.isPresent();
  }

  static void reserve(Run run) {
    run.order(order ->
            order.is(Stage.OPEN) && !order.free && SaleConditions.hasUsualPayments(order.event))
        .ifPresent(order -> {
          String way = run.pick(List.of("transfer", "counter"));
          if (!BuyerRules.pay(run, order, JsonObject.of("way", way))) {
            return;
          }
          order.reserve(way);
        });
  }

  /** By a minute, so that the reservation still lapses with the others. */
  static void extend(Run run) {
    run.order(order -> order.is(Stage.RESERVED))
        .ifPresent(order -> {
          String before = run.read(order, "").getJsonObject("awaited").getString("until");
          String until = Instant.parse(before).plusSeconds(60).toString();
          run.step(order, "extensions", JsonObject.of("until", until));
          Fault.requireEqual(
              "the payment instructions have the new deadline",
              run.read(order, "/payment").getString("until"),
              until);
        });
  }

  /** A transfer arrives for what a reservation cost before it was changed. */
  static void payEarlierTotal(Run run) {
    run.order(order -> order.is(Stage.RESERVED) && order.reservedTotal != order.total())
        .ifPresent(order -> {
          String payment = run.unique("transfer");
          run.step(
              order, "payments", JsonObject.of("payment", payment, "amount", order.reservedTotal));
          if (order.deposits() > 0) {
            order.payPart(order.reservedTotal, payment, Method.SHOP);
          } else {
            order.payInFull(order.reservedTotal, payment, Method.SHOP, false);
          }
        });
  }

  /**
   * Money arrives for a reservation or a difference: usually too little, and sometimes after the
   * reservation has ended. Under the reference that the order waits for, it has that method.
   */
  static void payPart(Run run) {
    run.order(order ->
            order.is(Stage.RESERVED)
                || order.owed() > 0
                || (order.is(Stage.ENDED) && order.inParts))
        .ifPresent(order -> {
          long rest = order.is(Stage.ENDED) ? order.total() : order.outstanding();
          long amount =
              run.random.nextInt(4) == 0
                  ? rest + 100L * run.random.nextInt(2)
                  : 1 + run.random.nextLong(rest);
          boolean awaited = order.is(Stage.RESERVED) && run.random.nextInt(4) > 0;
          String payment = awaited ? run.read(order, "").getString("payment") : run.unique("part");
          run.step(
              order, "payments", JsonObject.of("payment", payment, "amount", amount, "part", true));
          order.payPart(
              amount, awaited ? "" : payment, awaited ? Method.of(order.way) : Method.SHOP);
          if (order.is(Stage.RESERVED)) {
            Fault.requireEqual(
                "the payment instructions ask for the rest",
                run.read(order, "/payment").getLong("amount"),
                order.outstanding());
          }
        });
  }

  /** Ends an order by a cancellation, or by a payment that is declined or given up. */
  static void end(Run run) {
    run.order(order -> !order.is(Stage.ENDED)).ifPresent(order -> end(run, order));
  }

  /** The same for a reservation with a deposit, which becomes due. */
  static void endWithDeposit(Run run) {
    run.order(order -> order.deposits() > 0).ifPresent(order -> end(run, order));
  }

  private static void end(Run run, Order order) {
    boolean cancels = order.is(Stage.BOOKED) || run.random.nextBoolean();
    String step = cancels ? "cancellation" : order.is(Stage.OPEN) ? "failure" : "voiding";
    if (cancels && run.random.nextBoolean()) {
      run.step(order, "cancellation-with-refund", new JsonObject());
      order.end();
      order.refundAutomatically();
      return;
    }
    run.step(order, step, new JsonObject());
    if (step.equals("failure")
        && run.ledger.fans.stream().noneMatch(fan -> fan.token.equals(order.token))) {
      release(run, order);
    }
    order.end();
  }

  /** The seats of a failed order stay with its hold token. */
  static void release(Run run, Order order) {
    // The orders of a basket share their token.
    if (run.ledger.orders.stream().filter(other -> other.token.equals(order.token)).count() == 1) {
      run.change(
          order.event.workspace.owner(),
          "DELETE " + EVENT + "/hold-tokens/{holdToken}",
          null,
          order.event.key,
          order.token);
      return;
    }
    for (Ticket seat : order.seats) {
      run.change(
          order.event.workspace.owner(),
          "POST " + EVENT + "/releases",
          Sales.held(order.token, seat.label()),
          seat.event().key);
    }
  }

  /** Refunds the cards first. After a failed refund, staff may repay those by hand too. */
  static void refund(Run run) {
    run.order(order -> order.due() > 0)
        .ifPresent(order -> {
          boolean byHand = order.hasFailedRefund() && run.random.nextBoolean();
          if (!byHand && order.dueByPayment().keySet().stream().anyMatch(Payment::byProvider)) {
            run.step(order, "refund", new JsonObject());
            order.refundThroughProvider();
            return;
          }
          for (JsonObject due : objects(run.read(order, ""), "paymentsDue")) {
            run.step(order, "refunds", due.put("refund", run.unique("refund")));
          }
          order.refundByHand();
        });
  }

  static void authoriseBasket(Run run) {
    basket(run, orders -> orders.stream().allMatch(order -> order.is(Stage.OPEN)))
        .ifPresent(basket -> {
          String payment = run.unique("auth");
          step(run, basket, "confirmation", JsonObject.of("payment", payment));
          basket.orders().forEach(order -> order.authorise(order.free ? "" : payment));
        });
  }

  /** If an order has ended before the basket's first payment, none stays booked. */
  static void captureBasket(Run run) {
    basket(run, orders -> orders.stream().noneMatch(order -> order.byCard() || order.inParts))
        .ifPresent(basket -> {
          List<Order> orders = basket.orders();
          boolean broken =
              orders.stream().anyMatch(order -> order.is(Stage.ENDED))
                  && orders.stream().noneMatch(order -> hasReceipt(run, order));
          String payment = run.unique("charge");
          step(run, basket, "payments", JsonObject.of("payment", payment));
          if (broken) {
            undo(run, orders);
          }
          for (Order order : orders) {
            if (!order.free) {
              order.pay(payment);
            } else if (order.is(Stage.OPEN)) {
              order.authorise("");
            }
          }
        });
  }

  private static boolean hasReceipt(Run run, Order order) {
    return run.read(order, "/receipt").getString("state").matches("paid|deferred");
  }

  static void endBasket(Run run) {
    basket(run, _ -> true)
        .ifPresent(basket -> {
          List<Order> orders = basket.orders();
          if (orders.stream().allMatch(order -> order.books.taken() == 0)
              && run.random.nextBoolean()) {
            step(run, basket, "failure", new JsonObject());
            undo(run, orders);
          } else {
            step(run, basket, "cancellation", new JsonObject());
            orders.stream().filter(order -> !order.is(Stage.ENDED)).forEach(Order::end);
          }
        });
  }

  private static void undo(Run run, List<Order> orders) {
    for (Order order : orders) {
      // An open order that was booked before the basket turned out broken holds nothing any more.
      if (order.is(Stage.OPEN) && isHeld(run, order.seats.getFirst())) {
        release(run, order);
      }
      if (!order.is(Stage.ENDED)) {
        order.end();
      }
    }
  }

  private static boolean isHeld(Run run, Ticket seat) {
    String path = "/v1/events/" + seat.event().key + "/objects/" + seat.label();
    return run.read(seat.event().workspace.owner(), path).getString("status").equals("held");
  }

  static void refundBasket(Run run) {
    basket(
            run,
            orders ->
                orders.stream().anyMatch(order -> order.due() > 0)
                    && orders.stream().noneMatch(Order::byCard))
        .ifPresent(basket -> {
          step(run, basket, "refunds", JsonObject.of("refund", run.unique("refund")));
          basket.orders().forEach(Order::refundByHand);
        });
  }

  private static Optional<Basket> basket(Run run, Predicate<List<Order>> wanted) {
    return run.pick(run.ledger.baskets, basket -> wanted.test(basket.orders()));
  }

  private static void step(Run run, Basket basket, String step, JsonObject body) {
    run.change(run.seller(basket.orders().getFirst().event), BASKET + step, body, basket.name());
  }
}
