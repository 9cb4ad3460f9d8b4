package io.seatkeeper.server.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;

/**
 * Operations with their choices. Each picks what it acts on from the ledger, and does nothing where
 * nothing fits, so a scenario stays valid when shrinking removes steps.
 */
record Scenario(Fixture fixture, List<Step> steps) {
  private static final int STEPS = 40;

  /** The number of operations per covering scenario. */
  private static final int COVERED = 10;

  /** The operations that give another one something to act on. */
  private static final Map<String, List<String>> PREPARATIONS =
      Map.ofEntries(
          Map.entry("booking", Collections.nCopies(5, "booking")),
          Map.entry("rename", Collections.nCopies(7, "rename")),
          Map.entry("import again", List.of("guest")),
          Map.entry("authorise", List.of("order")),
          Map.entry("capture", List.of("order")),
          Map.entry("card", List.of("order")),
          Map.entry("abandon redirect", List.of("order")),
          Map.entry("reserve", List.of("order")),
          Map.entry("extend", List.of("order", "reserve")),
          Map.entry("end", List.of("order", "authorise", "order")),
          Map.entry("refund", List.of("order", "capture", "return seat", "order", "card", "end")),
          Map.entry("accept", List.of("order", "capture", "invite")),
          Map.entry("cancel transfer", List.of("order", "capture", "invite")),
          Map.entry("keep", List.of("order", "capture", "offer")),
          Map.entry("lose link", List.of("order", "capture")),
          Map.entry("scan", List.of("hold", "check out", "pay", "offer")),
          Map.entry("mail", List.of("order", "capture")),
          Map.entry("reissue", List.of("order", "capture")),
          Map.entry("invoice", List.of("order", "capture")),
          Map.entry("promo code", List.of("promo code")),
          Map.entry("join", List.of("hold", "hold", "hold", "join", "join", "confirm")),
          Map.entry("leave", List.of("hold", "hold", "hold", "join")),
          Map.entry("claim", List.of("hold", "hold", "hold", "join", "expire")),
          Map.entry("return seat", List.of("order", "capture")),
          Map.entry("pay at till", List.of("order", "reserve", "order")),
          Map.entry("refund at till", List.of("order", "pay at till", "return seat")),
          Map.entry("authorise basket", List.of("basket")),
          Map.entry("capture basket", List.of("basket")),
          Map.entry("end basket", List.of("basket", "end basket", "basket")),
          Map.entry("refund basket", List.of("basket", "capture basket", "end basket")),
          Map.entry("erase buyer", List.of("order", "order", "erase buyer")),
          Map.entry("consent", List.of("order", "capture", "consent")),
          Map.entry("withdraw", List.of("order", "reserve")),
          Map.entry("retain fee", List.of("order", "card")),
          Map.entry("end with fee", List.of("order", "card")),
          Map.entry("goodwill", List.of("order", "card")),
          Map.entry("add seat", List.of("order", "card")),
          Map.entry("part at till", List.of("order")),
          Map.entry("part by transfer", List.of("order", "reserve")),
          Map.entry("rest by card", List.of("order", "part at till", "add seat")),
          Map.entry("end with deposit", List.of("order", "part at till")),
          Map.entry("refund at provider", List.of("add seat", "rest by card")),
          Map.entry("refund fee at provider", List.of("order", "card", "end with fee")),
          Map.entry("fail refund", List.of("refund at provider")),
          Map.entry("lose dispute", List.of("order", "card")),
          Map.entry("return twice", List.of("order", "card", "goodwill", "refund at till")),
          Map.entry("win dispute", List.of("lose dispute")));

  /**
   * Steps that reach their routes only while few orders exist. They begin the first covering
   * scenario.
   */
  private static final List<String> OPENING =
      List.of(
          "delete event",
          "order",
          "end",
          "order",
          "end",
          "order",
          "end",
          "order",
          "card",
          "end",
          "refund",
          "order",
          "card",
          "end",
          "refund");

  private static final Operation RESTORE = new Operation("restore", 0, Restoring::restore);

  /** How often a scenario restores, chosen evenly. */
  private static final int[] RESTORES = {0, 0, 1, 1, 1, 2};

  private static final List<Consumer<Run>> FINAL_CHECKS =
      List.of(
          OrderChecks::receipts,
          Door::checkList,
          Reissues::checkAll,
          Transfers::checkHolders,
          BuyerRules::checkRetention,
          OrderChecks::feed,
          OrderChecks::importedEvents,
          OrderChecks::erasures,
          Audience::checkTiers,
          Audience::checkDailySales,
          Audience::checkExports,
          Capacities::check,
          ListChecks::orders,
          ListChecks::events,
          ListChecks::buyers,
          MovementChecks::all,
          MoneyChecks::figures,
          MoneyChecks::eventList,
          MoneyChecks::refundsDue,
          SettlementChecks::all,
          ExportChecks::all,
          Tills::close,
          run -> run.eventually(() -> MailChecks.all(run)),
          run -> run.eventually(() -> OrderChecks.webhooks(run)),
          GoingLive::checkTestMode,
          KeyRotations::endOldKeys);

  record Operation(String name, double weight, Consumer<Run> action) {}

  record Step(Operation operation, long seed) {}

  /** Each seed leaves some operations out, so that the others meet more often. */
  static Scenario of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    boolean soldOut = random.nextBoolean();
    List<Operation> used = new ArrayList<>();
    for (Operation operation : Operations.ALL) {
      boolean favoured = (soldOut ? Operations.RESALE : Operations.MONEY).contains(operation);
      if (used.isEmpty() || random.nextInt(favoured ? 8 : 3) > 0) {
        used.addAll(Collections.nCopies(favoured ? (soldOut ? 6 : 4) : 1, operation));
      }
    }
    List<Step> steps = new ArrayList<>();
    if (soldOut) {
      Stream.of(
              Collections.nCopies(Fixture.SCARCE.size(), List.of("hold", "check out", "pay")),
              Collections.nCopies(random.nextInt(4), List.of("join")),
              Collections.nCopies(2, List.of("offer")))
          .flatMap(List::stream)
          .flatMap(List::stream)
          .forEach(name -> steps.add(new Step(named(name), random.nextLong())));
    } else {
      Stream.of("order", "card", "order", "card")
          .forEach(name -> steps.add(new Step(named(name), random.nextLong())));
    }
    steps.addAll(weighted(used, random));
    return new Scenario(Fixture.of(random), steps);
  }

  /**
   * Takes every operation in turn, each after orders of the kinds that it may act on. Unlike the
   * weighted scenarios, a few of these reach all routes, whichever operations are added.
   *
   * @param part from 0; each has the next operations, and the list starts over after the last
   */
  static Scenario covering(int part) {
    SplittableRandom random = new SplittableRandom(part);
    List<Step> steps = new ArrayList<>();
    if (part == 0) {
      OPENING.forEach(name -> steps.add(new Step(named(name), random.nextLong())));
    }
    for (int at = part * COVERED; at < (part + 1) * COVERED; at++) {
      Operation next = Operations.ALL.get(at % Operations.ALL.size());
      for (int times = next.weight < 1 ? 1 : 3; times > 0; times--) {
        prepare(next, steps, random);
        steps.add(new Step(next, random.nextLong()));
      }
    }
    steps.add(steps.size() / 2, new Step(RESTORE, random.nextLong()));
    return new Scenario(Fixture.PLAIN, steps);
  }

  private static void prepare(Operation operation, List<Step> steps, SplittableRandom random) {
    for (String name : PREPARATIONS.getOrDefault(operation.name, List.of())) {
      steps.add(new Step(named(name), random.nextLong()));
    }
  }

  private static Operation named(String name) {
    return Operations.ALL.stream()
        .filter(operation -> operation.name.equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static List<Step> weighted(List<Operation> used, SplittableRandom random) {
    double all = used.stream().mapToDouble(Operation::weight).sum();
    List<Step> steps = new ArrayList<>();
    while (steps.size() < STEPS) {
      double left = random.nextDouble(all);
      for (Operation operation : used) {
        left -= operation.weight;
        if (left < 0) {
          if (Operations.MONEY.contains(operation) && random.nextBoolean()) {
            prepare(operation, steps, random);
          }
          steps.add(new Step(operation, random.nextLong()));
          break;
        }
      }
    }
    for (int restores = RESTORES[random.nextInt(RESTORES.length)]; restores > 0; restores--) {
      steps.add(random.nextInt(STEPS / 4, STEPS), new Step(RESTORE, random.nextLong()));
    }
    return steps;
  }

  /** Plays the scenario, and returns the rules that it broke. */
  List<Fault> play(Run run) {
    List<Fault> faults = new ArrayList<>();
    attempt(run, this::takeSteps, faults);
    if (faults.isEmpty()) {
      FINAL_CHECKS.forEach(check -> attempt(run, check, faults));
    }
    run.access.tearDown();
    attempt(run, Organiser::tearDown, faults);
    return faults;
  }

  private static void attempt(Run run, Consumer<Run> action, List<Fault> faults) {
    try {
      action.accept(run);
    } catch (Fault fault) {
      faults.add(fault);
    } catch (RuntimeException | AssertionError e) {
      faults.add(
          new Fault(
              "a scenario ends without " + e.getClass().getSimpleName(),
              Throwables.getStackTrace(e)));
    }
  }

  private void takeSteps(Run run) {
    run.fixture = fixture;
    Organiser.setUp(run);
    run.log.clear();
    run.log.add(fixture.toString());
    Map<Order, List<Object>> checked = new HashMap<>();
    for (Step step : steps) {
      run.access.step(new Random(step.seed * 31));
      run.log.add(step.operation.name);
      Restoring.mark(run, step.operation.name);
      run.beginStep(step.seed);
      List<Ticket> valid = run.ledger.validTickets().toList();
      step.operation.action.accept(run);
      Returns.follow(
          run, run.ledger.validTickets().filter(ticket -> !valid.contains(ticket)).toList());
      Disturbances.archive(run, new Random(~step.seed));
      boolean background = run.ledger.applyCancellations();
      List<Order> changed = new ArrayList<>();
      for (Order order : run.ledger.orders) {
        List<Object> now =
            List.of(order.stage, order.seats.toString(), order.total(), order.books.movements());
        if (now.equals(checked.put(order, now))) {
          continue;
        }
        changed.add(order);
        if (background) {
          run.eventually(() -> OrderChecks.order(run, order));
        } else {
          OrderChecks.order(run, order);
        }
        if (order.books.taken() > 0) {
          OrderChecks.receipts(run, order);
        }
        Transfers.checkNumbers(run, order);
        BuyerRules.checkPaidRetention(run, order);
      }
      MoneyChecks.afterStep(run, changed);
      ScarceSales.checkValidTickets(run);
      Fan.followAll(run);
    }
    OrderChecks.orders(run);
    // From here on no order changes by itself.
    Disturbances.expire(run);
    Disturbances.archive(run, run.random);
  }

  /** A shorter scenario that still fails: removes ever smaller runs of steps. */
  Scenario shrunk(Predicate<Scenario> fails) {
    List<Step> left = steps;
    for (int size = Math.max(1, left.size() / 2); size > 0; size /= 2) {
      for (int end = left.size(); end > 0; end -= size) {
        List<Step> fewer = new ArrayList<>(left);
        fewer.subList(Math.max(0, end - size), end).clear();
        if (fails.test(new Scenario(fixture, fewer))) {
          left = fewer;
        }
      }
    }
    return new Scenario(fixture, left);
  }
}
