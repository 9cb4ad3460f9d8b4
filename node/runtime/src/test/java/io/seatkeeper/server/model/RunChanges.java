package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.SaleConditions.Condition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** One date of a run takes the other's settings, while its orders, offers and baskets are open. */
final class RunChanges {
  /** The suffixes that make two events a run. They say nothing about when those start. */
  static final String FRIDAY = ".2099-03-06";

  static final String SATURDAY = ".2099-03-07";

  private static final List<String> SETTINGS =
      List.of("prices", "taxes", "payment-methods", "name", "times", "checkout");

  private RunChanges() {}

  static void apply(Run run) {
    int from = run.random.nextInt(2);
    Event source = run.ledger.events.get(from);
    Event target = run.ledger.events.get(1 - from);
    List<String> settings = chooseSettings(run);
    JsonObject body = JsonObject.of("settings", settings);
    if (run.random.nextBoolean()) {
      body.put("dates", List.of(target.key));
    }
    JsonObject response =
        run.change(
            source.workspace.owner(), "POST " + Run.EVENT + "/run/changes", body, source.key);
    boolean locked =
        target.cancelled || target.starts.isBefore(run.now().minus(Duration.ofHours(3)));
    List<JsonObject> dates = Run.objects(response, "dates");
    Fault.require(
        "a change to a run reaches its other date, unless that is past or cancelled",
        dates.size() == 1
            && dates
                .getFirst()
                .getString("outcome")
                .matches(locked ? "past|cancelled" : "(un)?changed"),
        response);
    if (!locked && settings.contains("prices")) {
      target.price = source.price;
      target.hasAdultTier = source.hasAdultTier;
      copy(Condition.EARLY_TIER_ENDED, source, target);
    }
    if (!locked && settings.contains("payment-methods")) {
      copy(Condition.ONLY_SLOW_TRANSFERS, source, target);
    }
    checkDate(run, source, target, settings);
    OrderChecks.receipts(run);
  }

  private static List<String> chooseSettings(Run run) {
    List<String> settings = new ArrayList<>(SETTINGS);
    // The ledger takes these rules from the fixture, which does not change.
    if (run.fixture.asksAge() || run.fixture.limitsByMail()) {
      settings.remove("checkout");
    }
    Collections.shuffle(settings, run.random);
    return settings.subList(0, 1 + run.random.nextInt(settings.size()));
  }

  private static void copy(Condition condition, Event source, Event target) {
    target.conditions.remove(condition);
    if (source.conditions.contains(condition)) {
      target.conditions.add(condition);
    }
  }

  private static void checkDate(Run run, Event source, Event target, List<String> settings) {
    JsonObject date =
        Run.objects(
                run.read(source.workspace.owner(), "/v1/events/" + source.key + "/run"), "dates")
            .stream()
            .filter(runDate -> runDate.getString("key").equals(target.key))
            .findFirst()
            .orElseThrow();
    Fault.requireEqual(
        "a date keeps its start", date.getInstant("startsAt", Instant.MAX), target.starts);
    Fault.requireEqual(
        "a date has the ledger's prices",
        date.getJsonObject("priceRange").getLong("min"),
        Fixture.price(target, run.fixture.hasTiers() ? "early" : "child"));
    Fault.require(
        "applied settings no longer differ",
        settings.stream().noneMatch(date.getJsonArray("differences", new JsonArray())::contains),
        date);
  }
}
