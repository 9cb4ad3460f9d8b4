package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.ORDER;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Required questions, the limit by address, retention and erasure, over all events of an order. */
final class BuyerRules {

  /** Begins the variants of the one mailbox that many buyers of a run share. */
  private static final String REGULAR = "regular-";

  private static final Duration UNPAID_RETENTION = Duration.ofDays(2);

  private BuyerRules() {}

  static String newAddress(Run run) {
    return (run.fixture.limitsByMail() && run.random.nextBoolean() ? REGULAR + run.name + "+" : "")
        + run.unique("buyer")
        + "@example.org";
  }

  static boolean isLimited(Run run, Event event) {
    return run.fixture.limitsByMail() && run.ledger.events.indexOf(event) == run.fixture.popular();
  }

  private static boolean asksAge(Run run, Event event) {
    return run.fixture.asksAge() && event.key.endsWith(RunChanges.SATURDAY);
  }

  static JsonObject checkoutSettings(Run run, Event event) {
    JsonObject diet = JsonObject.of("key", "diet", "label", "Diet", "type", "text");
    JsonObject age =
        JsonObject.of("key", "age", "label", "I am 18", "type", "checkbox", "required", true);
    return JsonObject.of(
        "asksMarketingConsent",
        true,
        "limitByMail",
        isLimited(run, event),
        "questions",
        asksAge(run, event) ? List.of(diet, age) : List.of(diet),
        "shortReceiptNumbers",
        event.key.endsWith(".concert"));
  }

  /** Pays as the buyer, and returns whether the checkout's rules allowed it. */
  static boolean pay(Run run, Order order, JsonObject body) {
    if (order.is(Stage.OPEN) && !order.mail.isEmpty() && run.random.nextBoolean()) {
      JsonObject buyer = JsonObject.of("name", "Buyer", "mail", order.mail);
      if (needsAnswer(run, order)) {
        buyer.put("answers", JsonObject.of("age", "yes"));
        order.answered = true;
      }
      body.put("buyer", buyer);
    }
    String expected = order.is(Stage.OPEN) ? rejection(run, order) : "";
    boolean paid =
        run.changeUnless(
                expected,
                order.event.workspace.browser(),
                "POST " + ORDER + "/payment",
                body.put("key", order.key),
                order.event.key,
                order.reference)
            .isPresent();
    Fault.require(
        "the checkout's rules cover every event and every order of a buyer",
        paid == expected.isEmpty(),
        expected);
    order.counted |= paid && order.is(Stage.OPEN);
    return paid;
  }

  private static String rejection(Run run, Order order) {
    boolean limited = order.events.stream().anyMatch(event -> isLimited(run, event));
    if ((limited && order.mail.isEmpty()) || needsAnswer(run, order)) {
      return "CHECKOUT_INCOMPLETE";
    }
    long tickets =
        run.ledger
            .tickets(other ->
                other == order
                    || ((other.counted || !other.is(Stage.OPEN))
                        && !other.is(Stage.ENDED)
                        && other.mail.startsWith(REGULAR)))
            .filter(ticket -> isLimited(run, ticket.event()))
            .count();
    return limited && order.mail.startsWith(REGULAR) && tickets > Fixture.PURCHASE_LIMIT
        ? "PURCHASE_LIMIT_EXCEEDED"
        : "";
  }

  private static boolean needsAnswer(Run run, Order order) {
    return (!order.answered || order.mail.isEmpty())
        && order.events.stream().anyMatch(event -> asksAge(run, event));
  }

  static void answer(Run run) {
    run.order(order -> order.is(Stage.OPEN) && !order.mail.isEmpty() && needsAnswer(run, order))
        .ifPresent(order -> {
          putBuyer(run, order, JsonObject.of("answers", JsonObject.of("age", "yes")));
          order.answered = true;
        });
  }

  /** Only before any refund, because the mail checks add up what one address was told. */
  static void correctAddress(Run run) {
    run.order(order ->
            order.is(Stage.BOOKED)
                && !order.mail.isEmpty()
                && order.due() == 0
                && !order.books.has(movement -> movement.net() < 0)
                && run.sendsMail(order.event))
        .ifPresent(order -> {
          run.eventually(() -> MailChecks.all(run));
          String mistyped = order.mail;
          Reissues.Withdrawn old = Reissues.before(run, order);
          if (run.random.nextInt(3) == 0) {
            run.changeOnce(
                order.event.workspace.browser(),
                "PUT " + ORDER + "/buyer",
                JsonObject.of("key", order.key, "name", "Buyer", "mail", ""),
                order.event.key,
                order.reference);
          }
          order.mail = newAddress(run);
          if (!order.free && !run.fixture.limitsByMail() && run.random.nextBoolean()) {
            JsonObject corrected =
                run.changeOnce(
                    order.event.workspace.browser(),
                    "PUT " + ORDER + "/buyer",
                    JsonObject.of("key", order.key, "name", "Buyer", "mail", order.mail),
                    order.event.key,
                    order.reference);
            Fault.requireEqual(
                "a buyer who corrects the address gets the new key",
                corrected.getString("key"),
                run.read(order, "").getString("key"));
          } else {
            putBuyer(run, order, new JsonObject());
          }
          Reissues.follow(run, old);
          requireErased(run, order.event.workspace, mistyped);
          run.eventually(() -> MailChecks.all(run));
        });
  }

  static void putBuyer(Run run, Order order, JsonObject body) {
    run.change(
        run.seller(order.event),
        "PUT " + ORDER + "/buyer",
        body.put("name", "Buyer").put("mail", order.mail),
        order.event.key,
        order.reference);
  }

  static void setRetention(Run run) {
    run.change(
        run.popular().workspace.owner(),
        "PUT /v1/people/rule",
        JsonObject.of("days", 1 + run.random.nextInt(40)));
  }

  private static List<JsonObject> stored(Run run, Workspace workspace, String mail) {
    return objects(
        new JsonObject(
            run.node
                .server()
                .post("/v1/people/copy", JsonObject.of("mail", mail).encode(), workspace.owner())
                .body()),
        "items");
  }

  static void requireErased(Run run, Workspace workspace, String mail) {
    Fault.requireEqual(
        "nothing is stored about an erased address", stored(run, workspace, mail), List.of());
  }

  /** Does not wait for the background task that marks a buyer as bought. */
  static void checkPaidRetention(Run run, Order order) {
    if (!order.is(Stage.BOOKED) || order.mail.isEmpty()) {
      return;
    }
    Stream<JsonObject> copies =
        stored(run, order.event.workspace, order.mail).stream()
            .filter(item -> item.getString("kind").equals("order"))
            .filter(item -> item.encode().contains(order.reference));
    for (JsonObject buyer : Stream.concat(Stream.of(run.read(order, "/buyer")), copies).toList()) {
      Fault.require(
          "a buyer who has paid is kept longer than one who has not",
          Instant.parse(buyer.getString("keptUntil")).isAfter(run.now().plus(UNPAID_RETENTION)),
          buyer);
    }
  }

  static void checkRetention(Run run) {
    // Recipients' retention follows a new date after 60 rounds.
    for (int round = 0; round < 60 && !run.ledger.friends.isEmpty(); round++) {
      run.awaitTasks();
    }
    run.ledger.erased.forEach((order, mail) -> requireErased(run, order.event.workspace, mail));
    for (HeldTicket held : HeldTicket.all(run)) {
      Event event = held.ticket().event();
      if (!held.mail().isEmpty() && !event.starts.equals(Instant.MAX)) {
        run.eventually(() ->
            Fault.require(
                "a holder is kept until after the ticket's event",
                stored(run, event.workspace, held.mail()).stream()
                    .anyMatch(item ->
                        item.getString("kind").matches("order|transfer")
                            && Instant.parse(item.getString("keptUntil")).isAfter(event.starts)),
                held.ticket()));
      }
    }
  }
}
