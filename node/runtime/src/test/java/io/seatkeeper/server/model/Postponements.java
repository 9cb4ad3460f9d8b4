package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An event moves to a later or an earlier start, while its orders and offers are open. Half of the
 * steps also play a {@link RunPostponement}.
 */
final class Postponements {
  private static final ZoneId ZONE = ZoneId.of("Europe/Zurich");

  /** Nearer events would meet the ledger's other rules, such as those of payment methods. */
  private static final Duration FAR = Duration.ofDays(100);

  private Postponements() {}

  static void move(Run run) {
    run.pick(
            run.ledger.events,
            event ->
                !event.cancelled
                    && !event.starts.equals(Instant.MAX)
                    && event.starts.isAfter(run.now().plus(FAR)))
        .ifPresent(event -> move(run, event));
    if (run.random.nextBoolean()) {
      RunPostponement.play(run);
    }
  }

  private static void move(Run run, Event event) {
    Map<Order, String> deadlines = deadlines(run, event);
    Instant from = event.starts;
    Instant to = from.plus(Duration.ofDays(run.pick(List.of(-40, -1, 1, 180))));
    JsonObject rest =
        JsonObject.of("timeZone", ZONE.getId(), "place", JsonObject.of("name", run.unique("hall")));
    JsonObject details = times(from).mergeIn(rest);
    Organiser.put(run, event, "/show", details.copy().put("rescheduling", silently()));
    details.put("startsAt", to.toString());
    String owner = event.workspace.owner();
    if (hasTwin(run, event, to)) {
      run.rejected(owner, "PUT " + EVENT + "/show", details, event.key);
    }
    // A postponement gives a reservation the deadline of today's time zone and payment methods.
    // Other steps change those, so only RunPostponement lets deadlines follow a later start.
    List<String> kept = to.isAfter(from) ? List.of("payment-deadlines") : List.of();
    details.put(
        "rescheduling", JsonObject.of("allowSameTime", hasTwin(run, event, to), "keep", kept));

    JsonObject show =
        run.change(owner, "PUT " + EVENT + "/show", details, event.key).getJsonObject("show");

    event.starts = to;
    Fault.requireEqual("the other times move with the start", show, times(to).mergeIn(rest));
    run.node.advance(Duration.ofSeconds(6));
    HeldTicket.pick(run, ticket -> ticket.event() == event)
        .ifPresent(held ->
            run.awaitMail("a holder is told of a new date", event, held.mail(), "Event up.*"));
    deadlines(run, event)
        .forEach((order, deadline) ->
            Fault.requireEqual(
                "a deadline that does not depend on the start stays",
                deadline,
                deadlines.getOrDefault(order, deadline)));
    Organiser.schedule(run, event, to);
  }

  /** The options of a change that the ledger has no consequences for. */
  static JsonObject silently() {
    return JsonObject.of(
        "notifyBuyers",
        false,
        "allowSameTime",
        true,
        "keep",
        List.of("tiers", "payment-deadlines"));
  }

  private static JsonObject times(Instant starts) {
    return JsonObject.of(
        "startsAt", starts.toString(),
        "doorsAt", local(starts, -6),
        "endsAt", local(starts, 6),
        "saleEndsAt", local(starts, -12));
  }

  private static String local(Instant starts, int hours) {
    return starts
        .atZone(ZONE)
        .toLocalDateTime()
        .plus(hours, ChronoUnit.HOURS)
        .atZone(ZONE)
        .toInstant()
        .toString();
  }

  private static boolean hasTwin(Run run, Event event, Instant starts) {
    return run.ledger.events.stream()
        .anyMatch(other ->
            other != event
                && other.group().equals(event.group())
                && other.workspace.equals(event.workspace)
                && !other.cancelled
                && other.starts.equals(starts));
  }

  /** Those of reservations that have no nearer event. */
  private static Map<Order, String> deadlines(Run run, Event event) {
    return run.ledger.orders.stream()
        .filter(order -> order.is(Stage.RESERVED) && order.events.equals(Set.of(event)))
        .collect(
            Collectors.toMap(
                order -> order,
                order -> run.read(order, "").getJsonObject("awaited").getString("until")));
  }
}
