package io.seatkeeper.server.model;

import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.model.Run.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What happens to a sale from outside: retries, restarts, strangers, and time. */
final class Disturbances {
  /** Steps of a purchase: their replay shows the order or the hold as it is now. */
  private static final Pattern SHOWS_CURRENT_STATE =
      Pattern.compile(
          "POST /v1/(baskets|events(/\\{event}/(holds|purchases|orders"
              + "(/\\{order}/(confirmation|failure|voiding|payments?|payment/cancellation))?))?)"
              + "|PUT .*/buyer");

  private Disturbances() {}

  /** Sends earlier requests again, with their idempotency keys. */
  static void replay(Run run) {
    replay(run, _ -> true);
  }

  static void replay(Run run, Predicate<Sent> wanted) {
    List<Sent> history = run.history.stream().filter(wanted).toList();
    for (int count = 0; count < 4 && !history.isEmpty(); count++) {
      int recent = count % 2 == 0 ? history.size() : Math.min(6, history.size());
      Sent sent = history.get(history.size() - 1 - run.random.nextInt(recent));
      Response again =
          run.send(sent.method(), sent.path(), sent.key(), sent.body(), sent.headers());
      if (run.trial != null && run.trial.workspace().has(sent.key()) && again.status() / 100 == 4) {
        // Its event's key belongs to the live workspace by now.
        continue;
      }
      String rule = "a replay of " + sent.route() + " gets the first response";
      Fault.require(rule, again.status() == sent.response().status(), again.body());
      if (!SHOWS_CURRENT_STATE.matcher(sent.route()).matches()) {
        Fault.requireEqual(rule, again.body(), sent.response().body());
      }
    }
  }

  static void restart(Run run) {
    // A mail whose sender stops may be sent twice with different texts, so none is under way.
    run.eventually(() -> MailChecks.all(run));
    run.node.restart(run.random.nextBoolean());
  }

  /**
   * Archives some events and documents. It has choices of its own, so that it can come between any
   * two steps without changing them.
   */
  static void archive(Run run, Random random) {
    for (Event event : run.ledger.events) {
      if (random.nextInt(4) == 0
          && !isReselling(run, event)
          && TestArchives.group(run.node.homeOf(event.key), event.key)) {
        run.log.add("  archived " + event.key);
        run.archived++;
      }
      if (random.nextInt(4) == 0) {
        TestArchives.documents(run.node.homeOf(event.key), event.key);
      }
    }
  }

  /** A node archives only groups that are over, whose returns and waiting lists have closed. */
  private static boolean isReselling(Run run, Event event) {
    String group = event.key.substring(0, event.key.indexOf('.') + 1);
    return Stream.concat(
            run.ledger.validTickets().filter(ticket -> ticket.offered).map(Ticket::event),
            run.ledger.fans.stream().map(fan -> fan.event))
        .anyMatch(affectedEvent -> affectedEvent.key.startsWith(group));
  }

  /** Another workspace and the roles that may not sell try an earlier change, and read an order. */
  static void intrude(Run run) {
    Event event = run.pick(run.ledger.events);
    Workspace stranger =
        run.trial != null
            ? run.trial.workspace()
            : run.pick(run.node.workspaces, workspace -> !workspace.equals(event.workspace))
                .orElseThrow();
    run.pick(run.history, sent -> sent.isAbout(event) && event.workspace.has(sent.key()))
        .ifPresent(sent -> {
          for (String key :
              List.of(stranger.owner(), event.workspace.reader(), event.workspace.door())) {
            Response response =
                run.send(sent.method(), sent.path(), key, sent.body(), sent.headers());
            Fault.require(
                "a change needs its role and workspace", response.status() / 100 == 4, response);
          }
        });
    run.order(order -> order.event == event)
        .ifPresent(order -> {
          for (String rest : List.of("", "/buyer", "/receipt", "/tickets")) {
            Response response =
                run.send("GET", Run.path(order) + rest, stranger.owner(), null, Map.of());
            Fault.require(
                "no workspace reads another's order", response.status() / 100 == 4, response);
          }
        });
  }

  /** The time to pay for open orders runs out. */
  static void expire(Run run) {
    pass(run, Duration.ofMinutes(16), Stage.OPEN);
  }

  /**
   * Reservations lapse. Idempotency keys expire, and so do the names of those who bought nothing.
   */
  static void lapse(Run run) {
    run.eventually(() -> MailChecks.all(run));
    run.ledger.orders.stream()
        .filter(order -> MailChecks.received(run, order).isEmpty())
        .forEach(order -> order.mail = "");
    run.history.clear();
    pass(run, Duration.ofDays(3), Stage.OPEN, Stage.RESERVED);
  }

  private static void pass(Run run, Duration time, Stage... ending) {
    // A jump in time fails what waits for the log, so a mail under way would be sent again.
    run.eventually(() -> MailChecks.all(run));
    // An added shard's backup must begin before its first snapshot, or earlier points are lost.
    run.node.advanceUntilEveryShardIsBackedUp();
    run.node.advance(time.minus(ModelNode.BACKUP_INTERVAL));
    run.ledger.carts.clear();
    run.ledger.orders.stream().filter(order -> order.is(ending)).forEach(Order::end);
    run.eventually(() -> OrderChecks.orders(run));
  }
}
