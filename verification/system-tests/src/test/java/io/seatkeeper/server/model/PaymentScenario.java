package io.seatkeeper.server.model;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.model.PaymentLedger.Bank;
import io.seatkeeper.server.model.PaymentLedger.Checkout;
import io.seatkeeper.server.model.PaymentLedger.Due;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The buyers, banks and staff of one event with few seats. A step sends at most one change. */
final class PaymentScenario {
  private static final int ACTIVE_ROUNDS = 12;
  private static final List<List<String>> SELECTIONS =
      List.of(
          List.of("Stalls-A-1"),
          List.of("Stalls-A-2"),
          List.of("Stalls-A-1", "Stalls-A-2"),
          List.of("Stalls-A-3"));

  final long seed;
  final String event;
  final PaymentLedger ledger;
  final List<String> log = new ArrayList<>();

  private final PaymentCluster cluster;
  private final Random random;
  private final List<Shopper> shoppers;
  private final List<String> notifications = new CopyOnWriteArrayList<>();
  private final int firstRound;

  /**
   * Stripe lists only the notifications that it could not deliver. The others may be lost for good.
   */
  private final boolean acknowledges;

  private boolean calledOff;

  /** A buyer's browser. */
  private static final class Shopper {
    final String mail;
    String token = "";
    List<String> held = List.of();
    @Nullable Checkout checkout;
    boolean hasAbandoned;

    Shopper(String mail) {
      this.mail = mail;
    }

    void startAgain() {
      token = "";
      held = List.of();
      checkout = null;
      hasAbandoned = false;
    }
  }

  PaymentScenario(PaymentCluster cluster, long seed, int rounds) {
    this.cluster = cluster;
    this.seed = seed;
    this.event = "seed-" + seed;
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.ledger = new PaymentLedger(cluster, "/v1/events/" + event);
    this.firstRound = random.nextInt(rounds - ACTIVE_ROUNDS + 1);
    this.acknowledges = random.nextBoolean();
    this.shoppers =
        Stream.of("ada", "bob").map(name -> new Shopper(name + seed + "@example.org")).toList();
    TestShop.open(cluster.leader(), event);
  }

  /** Keeps a notification for later, and returns the status that Stripe sees. */
  int receive(String body) {
    notifications.add(body);
    return acknowledges ? 200 : 500;
  }

  void play(int round) {
    if (round < firstRound || round >= firstRound + ACTIVE_ROUNDS) {
      return;
    }
    for (int steps = random.nextInt(9); steps > 0; steps--) {
      ledger.checkSeats();
      // Each step has its own choices, so that a race in one does not shift those of the next.
      step(new Random(random.nextLong()));
    }
  }

  private void step(Random choices) {
    int kind = choices.nextInt(200);
    if (kind < 120) {
      shop(pick(shoppers, choices), choices);
    } else if (kind < 165) {
      ledger.checkouts.stream()
          .filter(Checkout::isAtBank)
          .skip(choices.nextInt(4) / 3)
          .findFirst()
          .ifPresent(checkout -> bank(checkout, choices));
    } else if (kind < 196) {
      notifyNode(choices);
    } else if (kind < 199 && !ledger.checkouts.isEmpty()) {
      cancel(pick(ledger.checkouts, choices));
    } else if (ledger.checkouts.size() > 1) {
      callOff();
    }
  }

  private static <T> T pick(List<T> all, Random choices) {
    return all.get(choices.nextInt(all.size()));
  }

  private void shop(Shopper shopper, Random choices) {
    Checkout checkout = shopper.checkout;
    if (calledOff || (checkout != null && checkout.hadTickets && !checkout.cancelled)) {
      return;
    }
    if (checkout == null) {
      select(shopper, choices);
    } else if (!ledger.isOpen(checkout)) {
      if (!checkout.isAtBank() || choices.nextInt(3) == 0) {
        shopper.startAgain();
      }
    } else if (checkout.bank == Bank.NOT_ASKED) {
      pay(checkout, choices);
    } else {
      switch (choices.nextInt(14)) {
        case 0, 3 -> abandon(shopper, checkout);
        case 1, 4 -> {
          succeeded(buyerStep(checkout, "payment", new JsonObject()));
          checkout.returned = true;
        }
        case 2 -> payStaff(checkout);
        default -> log.add(checkout.reference + ": the buyer stays away");
      }
    }
  }

  /** Takes a hold token, holds seats or opens the order. */
  private void select(Shopper shopper, Random choices) {
    JsonObject body = JsonObject.of("holdToken", shopper.token);
    if (shopper.token.isEmpty()) {
      shopper.token =
          (String)
              succeeded(
                      cluster.send(
                          "POST",
                          "/v1/hold-tokens",
                          cluster.leader().publicKey(),
                          new JsonObject()))
                  .json("holdToken");
      return;
    }
    boolean holds = shopper.held.isEmpty();
    List<String> seats = holds ? pick(SELECTIONS, choices) : shopper.held;
    Response response =
        send(
            "POST",
            holds ? "/holds" : "/orders",
            cluster.leader().publicKey(),
            holds ? body.put("objects", seats) : body.put("source", PaymentLedger.SOURCE));
    if (response.status() >= 400) {
      shopper.startAgain();
    } else if (holds) {
      shopper.held = seats;
      ledger.checkouts.stream().filter(other -> other.wantsAnyOf(seats)).forEach(Checkout::raced);
    } else {
      Checkout checkout = new Checkout(shopper.mail, seats, response);
      checkout.followsAbandoned = shopper.hasAbandoned;
      ledger.checkouts.add(checkout);
      shopper.checkout = checkout;
      log.add(checkout.reference + ": " + shopper.mail + " orders " + seats);
    }
  }

  private void pay(Checkout checkout, Random choices) {
    checkout.method =
        choices.nextInt(checkout.followsAbandoned ? 2 : 10) == 0
            ? "card"
            : pick(PaymentCluster.METHODS, choices);
    String token =
        cluster.stripe.token(checkout.method, PaymentCluster.METHODS, FakeStripeCard.GOOD);
    ledger.checkouts.stream()
        .filter(other -> other.buyer.equals(checkout.buyer) && other.due == Due.TICKETS)
        .forEach(Checkout::raced);
    log.add(checkout.reference + ": by " + checkout.method);
    JsonObject body =
        JsonObject.of(
            "card",
            JsonObject.of("number", token, "methods", PaymentCluster.METHODS),
            "buyer",
            JsonObject.of("name", "Buyer", "mail", checkout.buyer));
    Until.holds(
        "the provider has answered",
        () -> noteResult(checkout, buyerStep(checkout, "payment", body)));
  }

  /** Returns false if the response asks the buyer to poll. */
  private static boolean noteResult(Checkout checkout, Response response) {
    if (response.code().equals("ORDER_ENDS_SOON")) {
      return true;
    }
    Map<String, Object> order = succeeded(response).json();
    if (order.get("approval") instanceof String secret) {
      checkout.secret = secret;
      checkout.bank = Bank.WAITING;
      return true;
    }
    if (Set.of("confirmed", "captured").contains(response.json("state"))) {
      checkout.bank = Bank.APPROVED;
      checkout.due = Due.TICKETS;
    }
    return response.status() == 200;
  }

  private void abandon(Shopper shopper, Checkout checkout) {
    if (succeeded(buyerStep(checkout, "payment/cancellation", new JsonObject()))
        .json("state")
        .equals("failed")) {
      Fault.require(
          "a paid order is not abandoned",
          checkout.bank == Bank.WAITING || checkout.bank == Bank.REFUSED,
          checkout.reference);
      checkout.abandoned = true;
      shopper.hasAbandoned = true;
      shopper.checkout = null;
    }
  }

  /** The bank's money, if it still arrives, is then a second payment. */
  private void payStaff(Checkout checkout) {
    if (checkout.bank == Bank.PROCESSING && !checkout.predatesRestore) {
      Response paid =
          send(
              "POST",
              "/orders/" + checkout.reference + "/payments",
              cluster.leader().secretKey(),
              JsonObject.of("payment", "cash"));
      checkout.paidToStaff = true;
      checkout.due =
          succeeded(paid).json("state").equals("captured") ? Due.TICKETS : Due.NO_TICKETS;
    }
  }

  private void bank(Checkout checkout, Random choices) {
    int kind = choices.nextInt(10);
    if (checkout.bank == Bank.WAITING && kind < 5) {
      checkout.bank =
          cluster.stripe.startProcessing(checkout.secret) ? Bank.PROCESSING : Bank.REFUSED;
      log.add(checkout.reference + ": " + checkout.bank);
    } else if (checkout.bank == Bank.WAITING || !ledger.isOpen(checkout) || kind == 0) {
      answer(checkout, kind < 9);
    }
  }

  private void answer(Checkout checkout, boolean approves) {
    if (!approves) {
      cluster.stripe.approve(checkout.secret, false);
    }
    checkout.bank = approves && ledger.approve(checkout) ? Bank.APPROVED : Bank.REFUSED;
    log.add(checkout.reference + ": " + checkout.bank + ", due " + checkout.due);
  }

  /** Any notification so far, so they come late, twice, out of order or never. */
  private void notifyNode(Random choices) {
    if (!notifications.isEmpty()) {
      String body = choices.nextBoolean() ? notifications.getLast() : pick(notifications, choices);
      boolean toLeader = choices.nextBoolean();
      log.add(
          new JsonObject(body).getString("type")
              + (toLeader ? " to the leader" : " to the other node"));
      cluster.deliver(body, toLeader);
    }
  }

  private void cancel(Checkout checkout) {
    if (send(
                "POST",
                "/orders/" + checkout.reference + "/cancellation-with-refund",
                cluster.leader().secretKey(),
                new JsonObject())
            .status()
        == 200) {
      ledger.checkouts.stream()
          .filter(other -> other.due == Due.NO_TICKETS && !other.predatesRestore)
          .forEach(Checkout::raced);
      noteCancelled(checkout);
    }
  }

  private void callOff() {
    succeeded(
        send(
            "PUT",
            "/calling-off",
            cluster.leader().secretKey(),
            JsonObject.of("note", "Storm.", "returnMoney", true)));
    calledOff = true;
    ledger.checkouts.forEach(PaymentScenario::noteCancelled);
  }

  private static void noteCancelled(Checkout checkout) {
    checkout.cancelled = true;
    checkout.due = Due.NO_TICKETS;
  }

  void onLeaderChange() {
    ledger.checkouts.forEach(each -> each.metLeaderChange |= each.isAtBank());
  }

  /** Banks go on while the cluster is quarantined. */
  void onRestore() {
    Random choices = new Random(random.nextLong());
    for (Checkout checkout : ledger.checkouts) {
      checkout.predatesRestore = true;
      checkout.metRestore |= checkout.isAtBank();
      if (checkout.due == Due.TICKETS) {
        checkout.raced();
      }
      if (checkout.isAtBank() && choices.nextInt(3) == 0) {
        answer(checkout, true);
      }
    }
  }

  /** A restore changes the holds. Staff may repeat a cancellation that it has applied already. */
  void onPromotion() {
    ledger.forgetUnpaid();
    for (Shopper shopper : shoppers) {
      if (shopper.checkout == null) {
        shopper.startAgain();
      }
    }
    repeatCancellation();
  }

  void repeatCancellation() {
    if (calledOff) {
      callOff();
    }
  }

  /** No bank stays undecided. */
  void finish() {
    ledger.checkSeats();
    for (Checkout checkout : ledger.checkouts) {
      if (checkout.bank == Bank.PROCESSING) {
        answer(checkout, true);
      }
    }
  }

  private Response buyerStep(Checkout checkout, String step, JsonObject body) {
    return send(
        "POST",
        "/orders/" + checkout.reference + "/" + step,
        cluster.leader().publicKey(),
        body.put("key", checkout.key));
  }

  private Response send(String method, String rest, String key, JsonObject body) {
    Response response = cluster.send(method, "/v1/events/" + event + rest, key, body);
    log.add(
        "%s %s -> %d %s"
            .formatted(
                method,
                rest,
                response.status(),
                response.status() < 400
                    ? response.json().getOrDefault("state", "")
                    : response.code()));
    Fault.require("a request is answered", response.status() < 500, response.body());
    return response;
  }
}
