package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * Restores the node to a random moment, reconciles and promotes it. The organiser's settings go
 * back. The ledger's orders, which are what buyers, the bank and the shop have seen, do not.
 */
final class Restoring {
  private static final String RECONCILE = "POST /v1/restore/reconciliations";

  private Restoring() {}

  /** What a restore takes back. */
  record Settings(
      Map<Event, Ledger.EventSettings> events,
      Map<Workspace, Boolean> imported,
      StaffAccess.Mark access) {}

  /** The start of a step. */
  record Moment(long wallMillis, String step, Settings settings) {}

  static void mark(Run run, String step) {
    Settings settings =
        new Settings(
            run.ledger.events.stream().collect(Collectors.toMap(event -> event, Event::settings)),
            Map.copyOf(run.imported),
            run.access.mark());
    run.moments.add(
        new Moment(
            run.node.cells().stream().mapToLong(TestServer::restorePoint).max().orElseThrow(),
            step,
            settings));
  }

  static void restore(Run run) {
    run.eventually(() -> MailChecks.all(run));
    int at = run.random.nextInt(run.moments.size());
    Moment moment = run.moments.get(at);
    long point = moment.wallMillis + withinStep(run, at);
    run.log.add("  to the step " + moment.step + ", " + (run.moments.size() - at) + " steps back");
    run.node.restore(point);
    run.node.enterAt(run.node.server());
    Set<String> undecided = laterChanges(run, moment);
    Map<Event, Integer> raised = raisedCapacities(run, moment);
    goBack(run, moment);
    run.access.restoredTo(moment.settings.access);
    checkQuarantine(run);
    // A second restore may return to before the decision.
    mark(run, "reconcile");
    raised.forEach((event, capacity) -> event.capacity = capacity);
    boolean early = run.random.nextBoolean();
    for (TestServer cell : run.node.cells()) {
      run.node.enterAt(cell);
      // Replays go to the last cell, and these routes answer for one.
      run.history.removeIf(sent -> sent.route().contains("/v1/restore/"));
      run.node.workspaces.forEach(
          workspace -> undecided.removeAll(discardEventChanges(run, workspace, raised.keySet())));
      if (early) {
        promote(run);
        run.node.workspaces.forEach(workspace -> checkPendingTickets(run, workspace));
      }
      for (Workspace workspace : run.node.workspaces) {
        applySomeAlone(run, workspace);
        JsonObject result =
            run.change(workspace.owner(), RECONCILE, JsonObject.of("decision", "apply"));
        Fault.requireEqual(
            "all later sales are applied: " + result.getValue("conflicts"),
            result.getLong("pending"),
            0L);
      }
      promote(run);
    }
    Fault.require("a later change of an event awaits a decision", undecided.isEmpty(), undecided);
    run.node.enterAt(null);
    run.node.attachCells();
    forgetCheckouts(run);
    run.node.passMailHandover();
    resynchronise(run);
    // Holds are back whose orders are not.
    Disturbances.expire(run);
    run.node.advance(Duration.ofMinutes(5));
    OrderChecks.receipts(run);
  }

  /** The changes of events since a moment that their buyers may know of. */
  private static Set<String> laterChanges(Run run, Moment moment) {
    Set<String> changes = new HashSet<>();
    moment.settings.events.forEach((event, before) -> {
      if (run.ledger.events.contains(event) && !event.starts.equals(before.starts())) {
        changes.add(event.key + " date");
      }
      if (run.ledger.events.contains(event) && event.capacity != before.capacity()) {
        changes.add(event.key + " capacity");
      }
      if (run.ledger.events.contains(event) && event.cancelled && !before.cancelled()) {
        changes.add(event.key + " cancellation");
      }
    });
    return changes;
  }

  /** Later sales may need the new places, so a raise is applied with them. */
  private static Map<Event, Integer> raisedCapacities(Run run, Moment moment) {
    Map<Event, Integer> raised = new HashMap<>();
    moment.settings.events.forEach((event, before) -> {
      if (run.ledger.events.contains(event) && event.capacity > before.capacity()) {
        raised.put(event, event.capacity);
      }
    });
    return raised;
  }

  /** Discards all but the raised capacities, and returns the changes that were pending. */
  private static Set<String> discardEventChanges(Run run, Workspace workspace, Set<Event> raised) {
    JsonObject page = run.read(workspace.owner(), "/v1/restore/later-sales");
    Set<String> pending = new HashSet<>();
    for (JsonObject item : objects(page, "eventChanges")) {
      String event = item.getString("event");
      JsonObject sale = run.read(workspace.owner(), "/v1/events/" + event + "/sale");
      Fault.require(
          "an event with a pending change sells nothing", sale.getBoolean("stopped"), sale);
      List<String> changes = List.of(item.getString("change"));
      if (!changes.contains("capacity")
          || raised.stream().noneMatch(raisedEvent -> raisedEvent.key.equals(event))) {
        run.changeOnce(
            workspace.owner(),
            RECONCILE,
            JsonObject.of("decision", "discard", "event", event, "changes", changes));
      }
      pending.add(event + " " + changes.getFirst());
    }
    return pending;
  }

  private static void promote(Run run) {
    run.change(
        run.node.workspaces.getFirst().owner(), "POST /v1/restore/promotion", new JsonObject());
  }

  private static List<JsonObject> pendingSales(Run run, Workspace workspace) {
    return objects(run.read(workspace.owner(), "/v1/restore/later-sales"), "items");
  }

  /** No order of decisions may keep the remaining sales from being applied. */
  private static void applySomeAlone(Run run, Workspace workspace) {
    for (JsonObject sale : pendingSales(run, workspace)) {
      if (run.random.nextInt(3) == 0) {
        List<String> orders = List.of(sale.getString("order"));
        run.change(
            workspace.owner(), RECONCILE, JsonObject.of("decision", "apply", "orders", orders));
      }
    }
  }

  /** Applying a later sale would undo whatever happened to its order's tickets meanwhile. */
  private static void checkPendingTickets(Run run, Workspace workspace) {
    String owner = workspace.owner();
    for (JsonObject sale : pendingSales(run, workspace)) {
      String order = sale.getString("order");
      String tickets = "/v1/events/%s/orders/%s/tickets".formatted(sale.getString("event"), order);
      Response restored = run.send("GET", tickets, owner, null, Map.of());
      for (JsonObject ticket : objects(new JsonObject(restored.body()), "tickets")) {
        String[] path = {ticket.getString("event"), order, ticket.getString("ticket")};
        JsonObject friend = JsonObject.of("mail", "pending@example.org");
        run.rejected(owner, "PUT " + Run.TICKET + "/transfer", friend, path);
        run.rejected(owner, "PUT " + Run.TICKET + "/return", new JsonObject(), path);
        run.rejected(owner, "DELETE " + Run.TICKET + "/return", null, path);
      }
    }
  }

  /** Some way into a step, unless that changes what a restore takes back. */
  private static long withinStep(Run run, int at) {
    Moment moment = run.moments.get(at);
    Moment next = run.moments.get(Math.min(at + 1, run.moments.size() - 1));
    boolean safe =
        moment.settings.equals(next.settings)
            && !Set.of("delete event", "spare seats", Resharding.ADD, Resharding.MOVE)
                .contains(moment.step);
    return safe ? (long) (run.random.nextDouble() * (next.wallMillis - moment.wallMillis)) : 0;
  }

  private static void goBack(Run run, Moment moment) {
    moment.settings.events.forEach(Event::restore);
    run.ledger.fans.forEach(Fan::forgetPromise);
    run.ledger.orders.forEach(order -> order.cancelledWith.removeIf(event -> !event.cancelled));
    run.imported.clear();
    run.imported.putAll(moment.settings.imported);
    // The idempotency cache begins anew (ADR 0056).
    run.history.clear();
    run.moments.clear();
  }

  private static void checkQuarantine(Run run) {
    run.node.toldToResynchronise.clear();
    run.node.delivered.clear();
    int mails = run.node.post.emails().size();
    run.node.passMailHandover();
    Fault.requireEqual(
        "a quarantined node tells nobody anything",
        List.of(run.node.post.emails().size(), run.node.delivered, run.node.toldToResynchronise),
        List.of(mails, Map.of(), Set.of()));
    Response token =
        run.send("POST", "/v1/hold-tokens", run.node.workspaces.getFirst().owner(), "{}", Map.of());
    Fault.requireEqual("a quarantined node sells nothing", token.code(), "QUARANTINED");
    for (Order order : run.ledger.orders) {
      for (Ticket seat : order.is(Stage.OPEN, Stage.ENDED) ? List.<Ticket>of() : order.seats) {
        if (!seat.offered && !seat.label().equals(Fixture.FLOOR)) {
          requireOffSale(run, seat.event(), seat.label());
        }
      }
    }
    run.ledger.events.forEach(
        event -> event.bookings.forEach(label -> requireOffSale(run, event, label)));
  }

  private static void requireOffSale(Run run, Event event, String label) {
    run.node.enterAt(run.node.homeOf(event.key));
    JsonObject seat =
        run.read(event.workspace.owner(), "/v1/events/" + event.key + "/objects/" + label);
    Fault.require(
        "a sold seat stays off sale after a restore",
        seat.getString("status").equals("booked") || seat.getBoolean("blocked"),
        seat);
  }

  /** Orders that began after the restore point and never got past the checkout are gone. */
  private static void forgetCheckouts(Run run) {
    run.ledger.orders.removeIf(order ->
        order.is(Stage.OPEN, Stage.ENDED)
            && order.charged == 0
            && order.payment.isEmpty()
            && order.way.isEmpty()
            && MailChecks.received(run, order).isEmpty()
            && run.send("GET", Run.path(order), order.event.workspace.owner(), null, Map.of())
                    .status()
                == 404);
    run.ledger.baskets.removeIf(basket -> !run.ledger.orders.containsAll(basket.orders()));
    run.ledger.erased.keySet().retainAll(run.ledger.orders);
  }

  /**
   * The shop, which has dropped its copy, reads the change feed from its start when it is told to.
   */
  private static void resynchronise(Run run) {
    for (Workspace workspace : run.node.workspaces) {
      String path = Organiser.webhookPath(run, workspace);
      run.eventually(() ->
          Fault.require(
              "a shop is told of a restore", run.node.toldToResynchronise.contains(path), path));
      for (Event event : run.ledger.events) {
        if (event.workspace.equals(workspace)) {
          String feed = "/v1/changes?types=order&limit=1000&event=" + event.key;
          run.node
              .delivered
              .computeIfAbsent(path, _ -> new ConcurrentLinkedQueue<>())
              .addAll(objects(run.read(workspace.reader(), feed), "items"));
        }
      }
    }
  }
}
