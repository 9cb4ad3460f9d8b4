package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Basket;
import io.seatkeeper.server.model.Ledger.Order;
import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.model.Ledger.Till;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What happens to an order and its money, through each entry point that can do it. */
final class Payments {
  private static final String BASKET = "POST /v1/baskets/{basket}/";
  private static final String TILL = "POST /v1/tills/{till}/";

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
    run.order(order -> !order.free && !order.byCard)
        .ifPresent(order -> {
          boolean same = order.is(Stage.AUTHORISED) && run.random.nextBoolean();
          String payment = same ? order.payment : run.unique("charge");
          run.step(order, "payments", JsonObject.of("payment", payment));
          order.pay(payment);
        });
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

  /** Pays an open order, or what an exchange costs more. The live workspace takes no test card. */
  static void card(Run run) {
    run.order(Payments::takesCard).ifPresent(order -> payByCard(run, order));
  }

  static boolean takesCard(Order order) {
    return !order.event.workspace.isLive()
        && SaleConditions.hasUsualPayments(order.event)
        && (order.is(Stage.OPEN) ? !order.free : order.byCard && order.owed() > 0);
  }

  private static boolean payByCard(Run run, Order order) {
    boolean paid =
        (order.is(Stage.OPEN) && run.random.nextInt(3) == 0)
            ? Redirects.pay(run, order)
            : BuyerRules.pay(
                run, order, JsonObject.of("card", JsonObject.of("number", "4242 4242 4242 4242")));
    if (!paid) {
      return false;
    }
    if (order.byCard) {
      order.payMore(order.owed());
    } else {
      order.pay("");
    }
    order.byCard = true;
    run.eventually(() -> OrderChecks.order(run, order));
    return true;
  }

  static void reserve(Run run) {
    run.order(order ->
            order.is(Stage.OPEN) && !order.free && SaleConditions.hasUsualPayments(order.event))
        .ifPresent(order -> {
          String way = run.pick(List.of("transfer", "counter"));
          if (!BuyerRules.pay(run, order, JsonObject.of("way", way))) {
            return;
          }
          order.way = way;
          order.stage = Stage.RESERVED;
          order.reservedTotal = order.total();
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
          order.payFirst(payment, order.reservedTotal);
        });
  }

  /** Ends an order by a cancellation, or by a payment that is declined or given up. */
  static void end(Run run) {
    run.order(order -> !order.is(Stage.ENDED))
        .ifPresent(order -> {
          boolean cancels = order.is(Stage.BOOKED) || run.random.nextBoolean();
          String step = cancels ? "cancellation" : order.is(Stage.OPEN) ? "failure" : "voiding";
          if (cancels && run.random.nextBoolean()) {
            run.step(order, "cancellation-with-refund", new JsonObject());
            order.end();
            if (order.byCard) {
              order.refund();
            }
            return;
          }
          run.step(order, step, new JsonObject());
          if (step.equals("failure")
              && run.ledger.fans.stream().noneMatch(fan -> fan.token.equals(order.token))) {
            release(run, order);
          }
          order.end();
        });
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

  static void refund(Run run) {
    run.order(order -> order.due() > 0)
        .ifPresent(order -> {
          if (order.byCard) {
            run.step(order, "refund", new JsonObject());
          } else {
            for (JsonObject due : objects(run.read(order, ""), "paymentsDue")) {
              run.step(order, "refunds", due.put("refund", run.unique("refund")));
            }
          }
          order.refund();
        });
  }

  /** Staff refund the whole of an order's only payment in the provider's dashboard. */
  static void refundAtProvider(Run run) {
    run.order(order ->
            order.is(Stage.BOOKED)
                && order.byCard
                && order.taken == order.charged
                && order.refunded == 0
                && order.worth() > 0)
        .ifPresent(order -> {
          run.node.provider.report(
              new OrderName(order.event.key, order.reference),
              run.read(order, "").getString("payment"),
              new MadeRefund(run.unique("refund"), order.taken, MadeRefund.State.RETURNED));
          order.end();
          order.refund();
        });
  }

  static void payAtTill(Run run) {
    run.order(order -> order.is(Stage.OPEN, Stage.RESERVED) || (order.owed() > 0 && !order.byCard))
        .ifPresent(order -> {
          Till till = atTill(run, order, "payments");
          long before = order.taken;
          if (order.free) {
            order.authorise("");
          } else if (order.owed() > 0) {
            order.payMore(order.owed());
          } else {
            order.pay("");
            MoneyChecks.sameDay(run, order, till);
          }
          till.cash += order.taken - before;
        });
  }

  static void refundAtTill(Run run) {
    run.order(order -> order.due() > 0 && !order.byCard)
        .ifPresent(order -> atTill(run, order, "refunds").cash -= order.refund());
  }

  private static Till atTill(Run run, Order order, String step) {
    String key = run.seller(order.event);
    JsonObject opening = JsonObject.of("name", "Till", "currency", "EUR", "change", 0);
    Till till =
        run.ledger.openTills.computeIfAbsent(
            order.event.workspace,
            _ -> new Till(run.change(key, "POST /v1/tills", opening).getString("till")));
    JsonObject body =
        JsonObject.of("event", order.event.key, "order", order.reference, "way", "cash");
    run.change(key, TILL + step, body, till.id);
    return till;
  }

  static void closeTills(Run run) {
    for (Workspace workspace : run.node.workspaces) {
      Till till = run.ledger.openTills.remove(workspace);
      if (till != null) {
        JsonObject closed =
            run.change(workspace.owner(), TILL + "closing", JsonObject.of("counted", 0), till.id);
        Fault.requireEqual("a till has what was paid at it", closed.getLong("expected"), till.cash);
      }
    }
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
    basket(run, orders -> orders.stream().noneMatch(order -> order.byCard))
        .ifPresent(basket -> {
          List<Order> orders = basket.orders();
          boolean broken =
              orders.stream().anyMatch(order -> order.is(Stage.ENDED))
                  && orders.stream().noneMatch(order -> MoneyChecks.hasReceipt(run, order));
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

  static void endBasket(Run run) {
    basket(run, _ -> true)
        .ifPresent(basket -> {
          List<Order> orders = basket.orders();
          if (orders.stream().allMatch(order -> order.charged == 0) && run.random.nextBoolean()) {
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
                    && orders.stream().noneMatch(order -> order.byCard))
        .ifPresent(basket -> {
          step(run, basket, "refunds", JsonObject.of("refund", run.unique("refund")));
          basket.orders().forEach(Order::refund);
        });
  }

  private static Optional<Basket> basket(Run run, Predicate<List<Order>> wanted) {
    return run.pick(run.ledger.baskets, basket -> wanted.test(basket.orders()));
  }

  private static void step(Run run, Basket basket, String step, JsonObject body) {
    run.change(run.seller(basket.orders().getFirst().event), BASKET + step, body, basket.name());
  }
}
