package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Books.Method;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Payments at a bank or wallet, finished within a step. PaymentModelTest interrupts them. */
final class Redirects {
  private static final List<String> METHODS = List.of("ideal", "paypal");

  private Redirects() {}

  /** Returns the method; empty if the checkout's rules reject the buyer. */
  static Optional<Method> pay(Run run, Order order) {
    String method = run.pick(METHODS);
    String secret = start(run, order, method);
    if (secret == null) {
      return Optional.empty();
    }
    run.node.provider.approve(secret);
    buyerStep(run, order, "/payment");
    return Optional.of(Method.of(method));
  }

  /** The buyer comes back without paying. */
  static void abandon(Run run) {
    run.order(order -> order.is(Stage.OPEN) && Payments.takesCard(order))
        .filter(order -> start(run, order, run.pick(METHODS)) != null)
        .ifPresent(order -> {
          Fault.requireEqual(
              "an abandoned payment fails its order",
              buyerStep(run, order, "/payment/cancellation").getString("state"),
              "failed");
          if (run.ledger.fans.stream().noneMatch(fan -> fan.token.equals(order.token))) {
            Payments.release(run, order);
          }
          order.end();
        });
  }

  private static @Nullable String start(Run run, Order order, String method) {
    String owner = order.event.workspace.owner();
    // A restore may have taken the choice back.
    run.change(owner, "PUT /v1/payment-methods", JsonObject.of("methods", METHODS));
    run.eventually(() ->
        Fault.require(
            "a chosen method is offered",
            run.text(owner, "/v1/events/" + order.event.key + "/payment-ways").contains(method),
            method));
    JsonObject card = JsonObject.of("number", "4242 4242 4242 4242", "methods", List.of(method));
    // It is not replayed, because its status changes with the payment.
    return BuyerRules.pay(run, order, JsonObject.of("card", card))
        ? (String) run.history.removeLast().response().json("approval")
        : null;
  }

  private static JsonObject buyerStep(Run run, Order order, String step) {
    return run.change(
        order.event.workspace.browser(),
        "POST " + Run.ORDER + step,
        JsonObject.of("key", order.key),
        order.event.key,
        order.reference);
  }
}
