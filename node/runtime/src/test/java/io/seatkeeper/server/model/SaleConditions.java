package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The organiser changes the conditions of a sale while offers and baskets are open. */
final class SaleConditions {

  /** Longer than a near event is away. */
  private static final Duration MONTH = Duration.ofDays(30);

  /** A setting that stays on until it is switched off. */
  enum Condition {
    PAUSED,
    RETURNS_OFF,
    CLOSES_EARLY,
    ONLY_SLOW_TRANSFERS,
    EARLY_TIER_ENDED
  }

  private SaleConditions() {}

  static void toggle(Run run) {
    Event event = run.popular();
    if (event.cancelled) {
      return;
    }
    Condition condition =
        run.pick(
            event.conditions.isEmpty() || run.random.nextInt(3) == 0
                ? List.of(Condition.values())
                : List.copyOf(event.conditions));
    if (!event.conditions.remove(condition)) {
      event.conditions.add(condition);
    }
    switch (condition) {
      case PAUSED ->
          Organiser.put(
              run,
              event,
              "/sale/state",
              JsonObject.of("state", event.isPaused() ? "paused" : "on-sale"));
      case RETURNS_OFF, CLOSES_EARLY -> putResale(run, event);
      case ONLY_SLOW_TRANSFERS -> putPaymentMethods(run, event);
      case EARLY_TIER_ENDED -> putPrices(run, event);
    }
  }

  static boolean isClosed(Run run, Event event) {
    return event.cancelled
        || (event.conditions.contains(Condition.CLOSES_EARLY) && isNear(run, event));
  }

  static boolean takesReturns(Run run, Event event) {
    return !isClosed(run, event) && !event.conditions.contains(Condition.RETURNS_OFF);
  }

  static boolean hasUsualPayments(Event event) {
    return !event.conditions.contains(Condition.ONLY_SLOW_TRANSFERS);
  }

  /** Whether a fan can order and pay. */
  static boolean sellsToFans(Run run, Event event) {
    return !event.isPaused()
        && !isClosed(run, event)
        && (hasUsualPayments(event) || !isNear(run, event));
  }

  private static boolean isNear(Run run, Event event) {
    return event.starts.isBefore(run.now().plus(MONTH));
  }

  static void putResale(Run run, Event event) {
    Organiser.put(
        run,
        event,
        "/resale",
        JsonObject.of(
            "waitingList",
            true,
            "returns",
            !event.conditions.contains(Condition.RETURNS_OFF),
            "transfers",
            true,
            "closesMinutesBefore",
            event.conditions.contains(Condition.CLOSES_EARLY) ? MONTH.toMinutes() : 0));
  }

  static void putPaymentMethods(Run run, Event event) {
    JsonObject transfer = JsonObject.of("holder", "Theatre", "iban", Organiser.IBAN);
    Organiser.put(
        run,
        event,
        "/payment-ways",
        hasUsualPayments(event)
            ? JsonObject.of(
                "transfer", transfer.put("days", 1), "counter", JsonObject.of("days", 1))
            : JsonObject.of("card", false, "transfer", transfer.put("days", MONTH.toDays())));
  }

  static void putPrices(Run run, Event event) {
    List<JsonObject> types = new ArrayList<>();
    List<JsonObject> prices = new ArrayList<>();
    List<String> scarce = run.fixture.scarceTypes();
    for (String type :
        Stream.concat(Stream.of(Ticket.ADULT), scarce.stream()).distinct().toList()) {
      types.add(
          JsonObject.of("key", type, "name", run.unique("Type"), "tier", tier(run, event, type)));
      for (String category : scarce.contains(type) ? List.of("1", "2") : List.of("1")) {
        prices.add(
            JsonObject.of(
                "category", category, "ticketType", type, "amount", Fixture.price(event, type)));
      }
    }
    Organiser.put(
        run,
        event,
        "/prices",
        JsonObject.of(
            "currency",
            "EUR",
            "feePerTicket",
            Ledger.TICKET_FEE,
            "feePerOrder",
            Ledger.ORDER_FEE,
            "ticketTypes",
            types,
            "prices",
            prices));
  }

  private static JsonObject tier(Run run, Event event, String type) {
    JsonObject limited = JsonObject.of("quantity", run.fixture.quantity(type));
    return switch (type) {
      case "early" ->
          hasEnded(event, type) ? limited.put("until", "2020-01-01T00:00:00Z") : limited;
      case "late" -> limited.put("after", "early");
      case Ticket.ADULT ->
          event.hasAdultTier ? JsonObject.of("quantity", Audience.TIER_QUANTITY) : new JsonObject();
      default -> new JsonObject();
    };
  }

  private static boolean hasEnded(Event event, String type) {
    return type.equals("early") && event.conditions.contains(Condition.EARLY_TIER_ENDED);
  }

  /** The tickets of a type that can still be ordered. */
  static long remaining(Run run, Event event, String type) {
    return hasEnded(event, type)
        ? 0
        : Math.max(
            0,
            run.fixture.quantity(type)
                - run.ledger
                    .tickets(order -> !order.is(Stage.ENDED))
                    .filter(ticket -> ticket.event() == event && ticket.type.equals(type))
                    .count());
  }
}
