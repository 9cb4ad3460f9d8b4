package io.seatkeeper.server.model;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One sequence of operations: its ledger, and the requests that it has sent. */
final class Run {
  static final String EVENT = "/v1/events/{event}";
  static final String ORDER = EVENT + "/orders/{order}";

  static final String TICKET = ORDER + "/tickets/{ticket}";

  final ModelNode node;
  final String name;
  final Ledger ledger = new Ledger();

  final StaffAccess access = new StaffAccess(this);

  /** The successful changes whose idempotency keys have not expired. */
  final List<Sent> history = new ArrayList<>();

  /** Each receipt as it was first seen, by number. */
  final Map<String, JsonObject> receipts = new HashMap<>();

  /** Whether an event exists that a Seats.io client creates and deletes. */
  final Map<Workspace, Boolean> imported = new HashMap<>();

  /** The secret that each workspace's webhook got last. */
  final Map<Workspace, String> webhookSecrets = new HashMap<>();

  /** The times to which the node can be restored, oldest first. */
  final List<Restoring.Moment> moments = new ArrayList<>();

  final List<String> log = new ArrayList<>();
  final Set<String> routes = new TreeSet<>();

  /** What is left of test mode; null until the node goes live. */
  GoingLive.@Nullable Trial trial;

  /** How often a group was archived. */
  int archived;

  /** The choices of the current operation. */
  Random random = new Random(0);

  Fixture fixture = Fixture.PLAIN;

  /** A whole second after all sales of earlier runs, and before the first of this one. */
  final Instant began;

  /** The number of mails that each address had when the current step began. */
  private final Map<String, Integer> earlierMails = new HashMap<>();

  private final Duration timeout;
  private int names;

  /**
   * @param route the method and the path's template
   */
  record Sent(
      String route,
      String path,
      String key,
      @Nullable String body,
      Map<String, String> headers,
      Response response) {
    String method() {
      return route.substring(0, route.indexOf(' '));
    }

    boolean isAbout(Event event) {
      return path.contains(event.key);
    }
  }

  /**
   * @param timeout how long background work may take
   */
  Run(ModelNode node, Duration timeout) {
    this.node = node;
    this.name = node.nextRun();
    this.timeout = timeout;
    this.began = node.server().time().instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    node.advance(Duration.ofSeconds(1));
  }

  String unique(String prefix) {
    return prefix + "-" + name + "-" + ++names;
  }

  <T> Optional<T> pick(List<T> all, Predicate<T> wanted) {
    List<T> some = all.stream().filter(wanted).toList();
    return some.isEmpty() ? Optional.empty() : Optional.of(some.get(random.nextInt(some.size())));
  }

  <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  Optional<Order> order(Predicate<Order> wanted) {
    return pick(ledger.orders, wanted);
  }

  Optional<Event> eventOnSale() {
    return pick(
        ledger.events,
        event -> !event.cancelled && !event.isPaused() && ledger.free(event, 3).size() == 3);
  }

  /** Usually the same event, so that its fans, sellers and buyers meet. */
  Event popular() {
    return ledger.events.get(random.nextInt(16) == 0 ? random.nextInt(3) : fixture.popular());
  }

  Instant now() {
    return node.server().time().instant();
  }

  void beginStep(long seed) {
    random = new Random(seed);
    Consumer<String> count =
        address -> earlierMails.put(address, node.post.emailsTo(address).size());
    ledger.orders.forEach(order -> count.accept(order.mail));
    ledger.friends.forEach(friend -> count.accept(friend.mail()));
    ledger.fans.forEach(fan -> count.accept(fan.mail));
  }

  boolean sendsMail(Event event) {
    return trial == null || event.workspace.isLive();
  }

  /**
   * The texts of the mails to an address since the current step began, by a pattern for their
   * subjects.
   */
  Stream<String> newMails(String address, String subject) {
    return node.post.emailsTo(address).stream()
        .skip(earlierMails.getOrDefault(address, 0))
        .filter(mail -> mail.subject().matches(subject))
        .map(mail -> mail.text("text/plain"));
  }

  /** Waits for such a mail and returns its text; empty if none can be sent. */
  String awaitMail(String rule, Event event, String address, String subject) {
    if (address.isEmpty() || !sendsMail(event)) {
      return "";
    }
    eventually(
        () -> Fault.require(rule, newMails(address, subject).findAny().isPresent(), address));
    return newMails(address, subject).toList().getLast();
  }

  /** Lets the tasks that run every second finish a round. */
  void awaitTasks() {
    node.advance(Duration.ofMillis(1100));
  }

  /** The key of one of the roles that may sell. */
  String seller(Event event) {
    return random.nextBoolean() ? event.workspace.owner() : event.workspace.boxOffice();
  }

  /** Sends a change that must succeed; the arguments fill the route's template. */
  JsonObject change(String key, String route, @Nullable Object body, String... arguments) {
    return changeUnless("", key, route, body, arguments).orElseThrow();
  }

  /** The same for a request that is not replayed, because a replay shows the current state. */
  JsonObject changeOnce(String key, String route, @Nullable Object body, String... arguments) {
    JsonObject response = change(key, route, body, arguments);
    history.removeLast();
    return response;
  }

  /** Sends a change that must succeed, or be rejected with a code that matches a pattern. */
  Optional<JsonObject> changeUnless(
      String codes, String key, String route, @Nullable Object body, String... arguments) {
    Sent sent = attempt(key, route, body, arguments);
    if (!codes.isEmpty()
        && sent.response.status() / 100 == 4
        && sent.response.code().matches(codes)) {
      return Optional.empty();
    }
    Fault.require(route + " succeeds", sent.response.status() < 300, sent.response.body());
    history.add(sent);
    routes.add(route);
    return Optional.of(
        sent.response.body().isEmpty() ? new JsonObject() : new JsonObject(sent.response.body()));
  }

  /** Sends a change that must be rejected. */
  void rejected(String key, String route, @Nullable Object body, String... arguments) {
    Response response = attempt(key, route, body, arguments).response;
    Fault.require(route + " is refused", response.status() / 100 == 4, response);
  }

  /** A step of an order by the shop. */
  JsonObject step(Order order, String step, JsonObject body) {
    return change(
        seller(order.event), "POST " + ORDER + "/" + step, body, order.event.key, order.reference);
  }

  private Sent attempt(String key, String route, @Nullable Object body, String... arguments) {
    String[] parts = route.split(" ", 2);
    String path = parts[1].replaceAll("\\{\\w+}", "%s").formatted((Object[]) arguments);
    Map<String, String> headers =
        new HashMap<>(Map.of("Idempotency-Key", unique("idempotency-key-of-run")));
    if (body instanceof String) {
      headers.put("Content-Type", "text/csv");
    }
    String text = body == null ? null : body.toString();
    return new Sent(route, path, key, text, headers, send(parts[0], path, key, text, headers));
  }

  Response send(
      String method, String path, String key, @Nullable String body, Map<String, String> headers) {
    Response response = node.entry().send(method, path, key, body, headers);
    if (response.status() == 503 && response.code().equals("GROUP_FROZEN")) {
      // As the response asks: a move leaves a frozen copy behind for a moment.
      Until.holds(
          "no group is frozen",
          () ->
              node.cells().stream()
                  .map(TestServer::router)
                  .allMatch(router ->
                      router.eventShards().stream()
                          .allMatch(shard -> router.groupsThatLeft(shard).isEmpty())));
      response = node.entry().send(method, path, key, body, headers);
    }
    String shown = body == null ? "" : body.substring(0, Math.min(body.length(), 160));
    log.add("  %s %s %s -> %d".formatted(method, path, shown, response.status()));
    return response;
  }

  String text(String key, String path) {
    Response response = node.entry().send("GET", path, key, null, Map.of());
    Fault.require("a read succeeds", response.status() == 200, path + " " + response.body());
    return response.body();
  }

  JsonObject read(String key, String path) {
    return new JsonObject(text(key, path));
  }

  JsonObject read(Order order, String rest) {
    return read(order.event.workspace.owner(), path(order) + rest);
  }

  static String path(Order order) {
    return "/v1/events/" + order.event.key + "/orders/" + order.reference;
  }

  static List<JsonObject> objects(JsonObject parent, String field) {
    return parent.getJsonArray(field, new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .toList();
  }

  /**
   * Waits until a check of background work passes, and throws its fault if it never does. Advances
   * the time by less than an open order lives.
   */
  void eventually(Runnable check) {
    long deadline = System.nanoTime() + timeout.toNanos();
    AtomicInteger advances = new AtomicInteger();
    Until.holds(
        "background work is done",
        timeout.multipliedBy(2),
        () -> {
          try {
            check.run();
            return true;
          } catch (Fault fault) {
            if (System.nanoTime() - deadline > 0) {
              throw fault;
            }
          }
          if (advances.incrementAndGet() <= 40) {
            node.advance(Duration.ofMillis(250));
          }
          return false;
        });
  }
}
