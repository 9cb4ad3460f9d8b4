package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.model.Ledger.Cart;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Somebody who waits for the scarce places. The node chooses the offers; the ledger notes its
 * promises.
 */
final class Fan {

  private static final String LIST = EVENT + "/waiting-list";
  private static final String ENTRY = LIST + "/entries/{entry}";
  private static final Pattern LINK = Pattern.compile("#entry=(\\w+)\\.([\\w-]+)");

  final Event event;
  final String mail;

  /** The hold token of the offer that the fan claimed last. */
  String token = "";

  private final String entry;
  private final String key;
  private String status = "unconfirmed";
  private int quantity;
  private Instant promisedUntil = Instant.MIN;

  private Fan(Event event, String mail, String text) {
    Matcher link = LINK.matcher(text);
    Fault.require("a fan gets a link", link.find(), text);
    this.event = event;
    this.mail = mail;
    this.entry = link.group(1);
    this.key = link.group(2);
  }

  /** Asks for a confirmation link, or is added by staff. */
  static void join(Run run) {
    Event event = run.popular();
    if (SaleConditions.isClosed(run, event) || !run.sendsMail(event)) {
      return;
    }
    String mail = run.unique("fan") + "@example.org";
    JsonObject wanted =
        JsonObject.of(
            "mail",
            mail,
            "quantity",
            run.pick(List.of(1, 1, 2)),
            "categories",
            List.of("2"),
            "split",
            run.random.nextBoolean());
    if (run.random.nextInt(4) == 0) {
      run.changeOnce(event.workspace.browser(), "POST " + LIST + "/requests", wanted, event.key);
      run.ledger.fans.add(
          new Fan(event, mail, run.awaitMail("a fan is asked to confirm", event, mail, ".*")));
    } else {
      enter(run, event, "POST " + LIST + "/entries", wanted, event.key)
          .ifPresent(added -> run.ledger.fans.add(new Fan(event, mail, added.getString("url"))));
    }
  }

  static void confirm(Run run) {
    pick(run, "unconfirmed")
        .filter(fan -> !SaleConditions.isClosed(run, fan.event))
        .ifPresent(fan ->
            enter(
                run,
                fan.event,
                "PUT " + ENTRY + "/confirmation",
                JsonObject.of("key", fan.key),
                fan.event.key,
                fan.entry));
  }

  private static Optional<JsonObject> enter(
      Run run, Event event, String route, JsonObject body, String... path) {
    Optional<JsonObject> entered =
        run.changeUnless("PLACES_AVAILABLE", run.seller(event), route, body, path);
    if (entered.isPresent()) {
      // An address has one entry, so these requests take no idempotency key.
      run.history.removeLast();
    } else {
      boolean onSale =
          run.fixture.scarceTypes().stream()
                  .anyMatch(type -> SaleConditions.remaining(run, event, type) > 0)
              && run.ledger.taken(event).stream().filter(Fixture.SCARCE::contains).count()
                  < Fixture.scarce(event.capacity).size();
      Fault.require(
          "a fan can either buy or join",
          onSale
              || run.ledger
                  .validTickets()
                  .anyMatch(ticket -> ticket.offered && ticket.event() == event),
          event.key);
    }
    return entered;
  }

  static void leave(Run run) {
    pick(run, "waiting|allocated|offered")
        .ifPresent(fan -> {
          run.change(run.seller(fan.event), "DELETE " + ENTRY, null, fan.event.key, fan.entry);
          run.ledger.fans.remove(fan);
          BuyerRules.requireErased(run, fan.event.workspace, fan.mail);
        });
  }

  /** Opens the order of an offer. Later steps pay it, or let it run out. */
  static void claim(Run run) {
    pick(run, "offered")
        .ifPresent(fan -> {
          JsonObject offer =
              run.changeOnce(
                      fan.event.workspace.browser(),
                      "PUT " + ENTRY + "/claim",
                      JsonObject.of("key", fan.key),
                      fan.event.key,
                      fan.entry)
                  .getJsonObject("offer");
          fan.token = offer.getString("holdToken");
          List<String> labels =
              objects(offer, "places").stream()
                  .flatMap(place ->
                      Collections.nCopies(place.getInteger("quantity"), place.getString("label"))
                          .stream())
                  .toList();
          Cart cart = new Cart(fan.event, fan.token, labels);
          Fault.require(
              "an offer can be bought",
              ScarceSales.order(run, cart, "TICKET_TYPE_.*")
                  .or(() -> ScarceSales.orderQuoted(run, cart, offer))
                  .isPresent(),
              offer);
        });
  }

  private static Optional<Fan> pick(Run run, String statuses) {
    return run.pick(run.ledger.fans, fan -> fan.status.matches(statuses) && !fan.isPaying(run));
  }

  private boolean isPaying(Run run) {
    return run.ledger.orders.stream()
        .anyMatch(order -> order.is(Stage.OPEN) && order.token.equals(token));
  }

  /** A restore makes offers anew, and ends the entries of those who bought later. */
  void forgetPromise() {
    promisedUntil = Instant.MIN;
  }

  /** Checks what a step has done to each entry. */
  static void followAll(Run run) {
    if (run.ledger.events.stream().anyMatch(event -> hasTooManyOffers(run, event))) {
      run.awaitTasks();
    }
    run.ledger.fans.forEach(fan -> fan.follow(run));
    run.ledger.events.forEach(event ->
        Fault.require(
            "running offers do not outnumber the tickets",
            !hasTooManyOffers(run, event),
            event.key));
    run.ledger.fans.removeIf(fan -> !fan.status.matches("unconfirmed|waiting|allocated|offered"));
  }

  private static boolean hasTooManyOffers(Run run, Event event) {
    long tickets =
        run.fixture.scarceTypes().stream()
                .mapToLong(type -> SaleConditions.remaining(run, event, type))
                .sum()
            + run.ledger
                .validTickets()
                .filter(ticket -> ticket.offered && ticket.event() == event)
                .count();
    return run.ledger.fans.stream()
            .filter(fan -> fan.event == event && fan.status.equals("offered") && !fan.isPaying(run))
            .mapToInt(fan -> fan.quantity)
            .sum()
        > tickets;
  }

  private void follow(Run run) {
    Instant promised = promisedUntil;
    boolean sells = SaleConditions.sellsToFans(run, event);
    if (event.conditions.contains(SaleConditions.Condition.EARLY_TIER_ENDED)) {
      run.awaitTasks();
    }
    run.eventually(() -> {
      read(run);
      Fault.require(
          "an offer runs only while it can be bought",
          sells || isPaying(run) || !status.equals("offered"),
          mail);
      Fault.require(
          "an offer that can be bought is mailed",
          !sells
              || !status.equals("allocated")
              || event.conditions.contains(SaleConditions.Condition.EARLY_TIER_ENDED),
          mail);
    });
    if (run.now().isBefore(promised) && !status.matches("offered|purchased")) {
      Fault.require(
          "a fan keeps the turn until the offer's deadline",
          status.matches("waiting|allocated"),
          status);
      run.awaitMail("a fan who loses an offer is told", event, mail, ".*");
    }
  }

  private void read(Run run) {
    Response response =
        run.node
            .entry()
            .send(
                "GET",
                "/v1/events/" + event.key + "/waiting-list/entries/" + entry + "?key=" + key,
                null,
                null,
                Map.of());
    JsonObject shown = new JsonObject(response.body());
    status = response.status() == 404 ? "erased" : shown.getString("status");
    quantity = shown.getInteger("quantity", 0);
    promisedUntil =
        status.equals("offered")
            ? Instant.parse(shown.getJsonObject("offer").getString("expiresAt"))
            : Instant.MIN;
  }
}
