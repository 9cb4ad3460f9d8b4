package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.ORDER;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;

/** Changes beside the sale. Each must take effect, and leave the ledger's orders alone. */
final class Housekeeping {

  private Housekeeping() {}

  static void settings(Run run) {
    Event event = run.popular();
    String owner = event.workspace.owner();
    String name = run.unique("house");
    String color = "#" + HexFormat.of().toHexDigits(name.hashCode(), 6);
    run.change(owner, "PUT /v1/appearance", JsonObject.of("color", color));
    run.change(owner, "PUT /v1/profile", JsonObject.of("name", name));
    requireShown(run, event, "/v1/appearance", color, true);
    requireShown(run, event, "/v1/profile", name, true);
    String site = color.substring(1) + ".example";
    run.change(owner, "PUT /v1/embed-sites", JsonObject.of("sites", List.of(site)));
    requireShown(run, event, "/v1/embed-sites", site, true);
    run.change(
        owner,
        "PUT /v1/texts/{language}/{text}",
        JsonObject.of("text", name),
        "it",
        "shop.tickets");
    requireShown(run, event, "/v1/texts/it", name, true);
    run.change(owner, "DELETE /v1/texts/{language}/{text}", null, "it", "shop.tickets");
    requireShown(run, event, "/v1/texts/it", name, false);
    run.changeOnce(owner, "POST /v1/keys", JsonObject.of("name", name));
    requireShown(run, event, "/v1/keys", name, true);
    run.changeOnce(owner, "DELETE /v1/keys/{name}", null, name);
    String reminder = "/v1/events/" + event.key + "/mails/reminder";
    run.change(owner, "PUT /v1/mails/reminder", JsonObject.of("hours", 2));
    run.change(owner, "PUT " + EVENT + "/mails/reminder", JsonObject.of("hours", 3), event.key);
    requireShown(run, event, reminder, "\"hours\":3", true);
    run.change(owner, "DELETE " + EVENT + "/mails/reminder", null, event.key);
    requireShown(run, event, reminder, "\"hours\":2", true);
  }

  static void codeList(Run run) {
    Event event = run.popular();
    String owner = event.workspace.owner();
    String route = EVENT + "/code-lists/{list}";
    String list = run.unique("members");
    run.change(
        owner,
        "PUT " + route,
        JsonObject.of("name", list, "codes", 0, "terms", JsonObject.of("percent", 10)),
        event.key,
        list);
    for (String form : List.of("/codes", "/import")) {
      Fault.requireEqual(
          "an imported code is added",
          run.changeOnce(
                  owner,
                  "PUT " + route + form,
                  "Code\n" + run.unique("MEMBER") + "\n",
                  event.key,
                  list)
              .getInteger("added"),
          1);
    }
    run.change(owner, "DELETE " + route, null, event.key, list);
  }

  /** Further events come and go. */
  static void otherEvents(Run run) {
    Event event = run.popular();
    String owner = event.workspace.owner();
    String copy = run.unique("copy");
    String later = run.now().plus(Duration.ofDays(400)).truncatedTo(ChronoUnit.DAYS).toString();
    run.changeOnce(
        owner,
        "POST " + EVENT + "/copies",
        JsonObject.of("dates", List.of(JsonObject.of("startsAt", later, "key", copy))),
        event.key);
    Fault.requireEqual(
        "a copy has no fans",
        run.read(owner, "/v1/events/" + copy + "/waiting-list/demand").getInteger("waiting"),
        0);
    run.changeOnce(
        owner, "PUT " + EVENT + "/sale/schedule", JsonObject.of("onSaleAt", later), copy);
    requireShown(run, event, "/v1/events/" + copy + "/sale", "scheduled", true);
    run.changeOnce(owner, "PUT " + EVENT + "/sale/state", JsonObject.of("state", "draft"), copy);
    run.changeOnce(owner, "POST " + EVENT + "/run/opening", new JsonObject(), copy);
    requireShown(run, event, "/v1/events/" + copy + "/sale", "\"on-sale\"", true);
    run.changeOnce(owner, "PUT " + EVENT + "/sale/state", JsonObject.of("state", "paused"), copy);
    run.changeOnce(owner, "DELETE " + EVENT, null, copy);
    run.changeOnce(owner, "DELETE /v1/deleted-events/{event}", null, copy);
    run.changeOnce(
        owner,
        "POST /seatsio/events/actions/create-multiple",
        JsonObject.of("chartKey", "hall", "events", List.of(JsonObject.of("eventKey", copy))));
    run.changeOnce(owner, "POST /seatsio/events/{event}", JsonObject.of("name", "Renamed"), copy);
    requireShown(run, event, "/seatsio/events/" + copy, "Renamed", true);
    run.changeOnce(owner, "DELETE /seatsio/events/{event}", null, copy);
  }

  /** Staff send an order's tickets again, or tell every holder that the event has changed. */
  static void mail(Run run) {
    HeldTicket.pick(
            run,
            ticket -> run.sendsMail(ticket.event()) && !ticket.event().starts.equals(Instant.MAX))
        .filter(held -> !held.mail().isEmpty())
        .ifPresent(held -> {
          Event event = held.ticket().event();
          run.eventually(() -> MailChecks.all(run));
          if (held.ticket().holder == null && run.random.nextBoolean()) {
            run.step(held.order(), "mails", JsonObject.of("kind", "tickets"));
          } else {
            Organiser.schedule(run, event, event.starts.plusSeconds(60));
            run.change(
                event.workspace.owner(),
                "POST " + EVENT + "/mails",
                JsonObject.of("kind", "changed"),
                event.key);
          }
          run.awaitMail("a holder gets the mail that staff ask for", event, held.mail(), ".*");
        });
  }

  static void invoice(Run run) {
    run.order(order -> order.is(Stage.BOOKED) && !order.free && !order.mail.isEmpty())
        .ifPresent(order -> {
          String company = run.unique("Company");
          run.change(
              run.seller(order.event),
              "PUT " + ORDER + "/receipt/recipient",
              JsonObject.of("name", company),
              order.event.key,
              order.reference);
          requireShown(run, order.event, Run.path(order) + "/receipt", company, true);
        });
  }

  private static void requireShown(Run run, Event event, String path, String text, boolean shown) {
    Fault.require(
        "a change can be read back",
        run.text(event.workspace.owner(), path).contains(text) == shown,
        path);
  }
}
