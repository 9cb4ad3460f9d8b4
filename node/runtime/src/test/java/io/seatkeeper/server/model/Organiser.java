package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What organisers do to their events before, during and after a sale. */
final class Organiser {
  static final String IBAN = "DE02 1203 0000 0000 2020 51";
  private static final String WEBHOOK = " /v1/webhooks/{webhook}";
  private static final List<String> ZONES = List.of("UTC", "Pacific/Kiritimati", "Etc/GMT+12");

  private Organiser() {}

  /** Two dates that can share an order, a concert, a free talk, and another workspace's event. */
  static void setUp(Run run) {
    Workspace main = run.node.workspaces.getFirst();
    List<Event> events =
        List.of(
            new Event(main, run.name + "a" + RunChanges.FRIDAY, 5000),
            new Event(main, run.name + "a" + RunChanges.SATURDAY, 6000),
            new Event(main, run.name + "b.concert", 3000),
            new Event(main, run.name + "c.talk", 0),
            new Event(run.node.workspaces.getLast(), run.name + "d.rival", 4000));
    for (Event event : events) {
      event.hasAdultTier = event.key.endsWith(RunChanges.FRIDAY) || event.key.endsWith(".concert");
      run.ledger.events.add(event);
      JsonObject body =
          JsonObject.of("key", event.key, "chart", "hall", "name", "Event", "region", "local");
      if (BuyerRules.isLimited(run, event)) {
        body.put("settings", JsonObject.of("purchaseLimit", Fixture.PURCHASE_LIMIT));
      }
      run.change(event.workspace.owner(), "POST /v1/events", body);
      if (event.price > 0) {
        SaleConditions.putPrices(run, event);
        SaleConditions.putPaymentMethods(run, event);
      }
      if (run.fixture.days() > 0) {
        schedule(
            run,
            event,
            run.now()
                .truncatedTo(ChronoUnit.DAYS)
                .plus(
                    Duration.ofDays(
                        run.fixture.days() + (event.key.endsWith(RunChanges.SATURDAY) ? 90 : 0))));
      }
      SaleConditions.putResale(run, event);
      put(run, event, "/checkout", BuyerRules.checkoutSettings(run, event));
    }
    tax(run, events.get(0), "7");
    tax(run, events.get(1), "19");
    run.node.workspaces.forEach(workspace -> subscribe(run, workspace));
  }

  static void subscribe(Run run, Workspace workspace) {
    JsonObject webhook =
        JsonObject.of(
            "url",
            run.node.shopUrl(webhookPath(run, workspace)),
            "types",
            List.of("order", "place.blocked"),
            "paused",
            false);
    run.change(workspace.owner(), "PUT" + WEBHOOK, webhook, "shop");
    JsonObject rotated =
        run.change(
            workspace.owner(), "POST" + WEBHOOK + "/secret-rotations", new JsonObject(), "shop");
    run.webhookSecrets.put(workspace, rotated.getString("secret"));
  }

  static String webhookPath(Run run, Workspace workspace) {
    return "/" + run.name + "/" + workspace.name();
  }

  static void tearDown(Run run) {
    run.node.workspaces.forEach(
        workspace -> run.change(workspace.owner(), "DELETE" + WEBHOOK, null, "shop"));
  }

  static void put(Run run, Event event, String rest, JsonObject body) {
    run.change(event.workspace.owner(), "PUT " + EVENT + rest, body, event.key);
  }

  static void schedule(Run run, Event event, Instant starts) {
    event.starts = starts;
    put(
        run,
        event,
        "/show",
        JsonObject.of("startsAt", starts.toString(), "timeZone", run.pick(ZONES))
            .put("rescheduling", Postponements.silently()));
  }

  private static void tax(Run run, Event event, String percent) {
    JsonObject rate = JsonObject.of("percent", percent);
    put(run, event, "/taxes", JsonObject.of("included", true, "tickets", rate));
  }

  /** Changes one of the things that a receipt names. */
  static void rename(Run run) {
    Event event = run.pick(run.ledger.events, candidate -> candidate.price > 0).orElseThrow();
    String owner = event.workspace.owner();
    JsonObject name = JsonObject.of("name", run.unique("Name"));
    switch (run.random.nextInt(5)) {
      case 0 -> run.change(owner, "PATCH " + EVENT, name, event.key);
      case 1 -> run.change(owner, "PUT /v1/seller", name);
      case 2 -> tax(run, event, run.pick(List.of("2.6", "8.1", "21")));
      case 3 ->
          schedule(run, event, run.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(300)));
      default -> {
        event.price = 1000 + 37L * run.random.nextInt(200);
        SaleConditions.putPrices(run, event);
      }
    }
    if (run.random.nextInt(4) == 0) {
      renewChart(run, event);
    }
    OrderChecks.receipts(run);
  }

  /** Moves an event to a new version of its chart, and deletes the versions that are left over. */
  static void renewChart(Run run, Event event) {
    String owner = event.workspace.owner();
    run.changeOnce(owner, "POST /v1/charts/{chart}", Hall.drawing(), "hall");
    run.change(owner, "PATCH " + EVENT, JsonObject.of("chartVersion", 0), event.key);
    run.change(owner, "DELETE /v1/charts/{chart}/unused-versions", null, "hall");
  }

  static void cancelEvent(Run run) {
    run.eventOnSale()
        .ifPresent(event -> {
          put(run, event, "/calling-off", JsonObject.of("note", "Storm.", "returnMoney", false));
          event.cancelled = true;
        });
  }

  /** Deletes an event and brings it back. That is rejected while it holds buyers' money. */
  static void deleteEvent(Run run) {
    Event event = run.pick(run.ledger.events);
    String owner = event.workspace.owner();
    String delete = "DELETE " + EVENT + "?over=true";
    Tills.close(run);
    if (run.ledger.orders.stream()
        .anyMatch(order -> order.events.contains(event) && isUnsettled(order))) {
      run.rejected(owner, delete, null, event.key);
      return;
    }
    boolean ahead =
        !event.starts.equals(Instant.MAX)
            && event.starts.plus(Duration.ofHours(3)).isAfter(run.now());
    boolean paid =
        run.ledger
            .tickets(ticket -> ticket.is(Stage.BOOKED) && !ticket.free)
            .anyMatch(ticket -> ticket.event() == event);
    if (ahead && paid) {
      run.rejected(owner, delete, null, event.key);
      return;
    }
    // Mails that still wait at a deletion are not sent.
    run.eventually(() -> MailChecks.all(run));
    if (!event.cancelled) {
      put(run, event, "/sale/state", JsonObject.of("state", "paused"));
    }
    // An order that has moved to another date still belongs to its first event.
    String allowed =
        (event.workspace.isLive() ? "PLACES_HELD" : "") + (ahead ? "|SHOW_TO_COME" : "");
    if (run.changeUnless(allowed, owner, delete, null, event.key).isPresent()) {
      undelete(run, event);
    }
    if (!event.cancelled) {
      openSale(run, event);
    }
  }

  private static void undelete(Run run, Event event) {
    OrderChecks.receipts(run);
    Disturbances.replay(run, sent -> sent.isAbout(event));
    run.change(
        event.workspace.owner(),
        "PUT /v1/deleted-events/{event}",
        JsonObject.of("deleted", false),
        event.key);
  }

  static void openSale(Run run, Event event) {
    event.conditions.remove(SaleConditions.Condition.PAUSED);
    put(run, event, "/sale/state", JsonObject.of("state", "on-sale"));
  }

  /** Erases a buyer, by order or by mail address. */
  static void erase(Run run) {
    run.order(order -> !order.mail.isEmpty())
        .ifPresent(order -> {
          run.eventually(() -> MailChecks.all(run));
          String owner = order.event.workspace.owner();
          if (run.random.nextBoolean()) {
            eraseBy(
                run,
                order,
                "DELETE " + Run.ORDER + "/buyer",
                null,
                order.event.key,
                order.reference);
          } else {
            eraseBy(run, order, "POST /v1/people/removal", JsonObject.of("mail", order.mail));
          }
          run.ledger.erased.put(order, order.mail);
          order.mail = "";
          // Resending must reach neither the erased buyer nor anybody who has the email.
          run.change(owner, "POST /v1/mails/failures/retries", new JsonObject());
        });
  }

  /**
   * A buyer with money due is erased only by force. An automatic refund may settle the order at any
   * moment, so the order is read before and after the request, and decides only if both agree.
   */
  private static void eraseBy(
      Run run, Order order, String route, @Nullable JsonObject body, String... arguments) {
    String owner = order.event.workspace.owner();
    // A late payment can follow the expiry of an unpaid order's buyer.
    boolean stored = !run.read(order, "/buyer").getString("mail").isEmpty();
    boolean dueBefore = stored && showsMoneyDue(run, order);
    boolean rejected = run.changeUnless("BUYER_UNSETTLED", owner, route, body, arguments).isEmpty();
    Fault.require(
        "an erasure is rejected exactly while money is due",
        rejected == dueBefore || rejected == (stored && showsMoneyDue(run, order)),
        order.reference);
    if (rejected && body == null) {
      run.change(owner, route + "?force=true", null, arguments);
    } else if (rejected) {
      run.change(owner, route, JsonObject.of("mail", order.mail, "force", true), arguments);
    }
  }

  private static boolean showsMoneyDue(Run run, Order order) {
    JsonObject shown = run.read(order, "");
    String state = shown.getString("state");
    JsonObject corrected = shown.getJsonObject("corrected", JsonObject.of("paid", 0, "owed", 0));
    // A free order stays confirmed after a dearer ticket was added and paid.
    return state.equals("refund-due")
        || (state.equals("confirmed")
            && shown.getLong("total") > 0
            && corrected.getLong("paid") == 0)
        || shown.getLong("refundDue") > 0
        || corrected.getLong("owed") > 0;
  }

  private static boolean isUnsettled(Order order) {
    return !order.is(Stage.BOOKED, Stage.ENDED) || order.due() > 0 || order.owed() > 0;
  }

  /** Causes more changes than a webhook's retry queue holds, all of which the shop rejects. */
  static void blockSeats(Run run) {
    run.eventOnSale()
        .ifPresent(event -> {
          int half = Hall.SPARE_SEATS / 2;
          for (int first : List.of(1, 1 + half)) {
            List<JsonObject> updates =
                IntStream.range(first, first + half)
                    .mapToObj(at -> JsonObject.of("label", "B-" + at, "blockReason", "stage"))
                    .toList();
            run.change(
                event.workspace.owner(),
                "PATCH " + EVENT + "/objects",
                JsonObject.of("updates", updates),
                event.key);
          }
        });
  }
}
