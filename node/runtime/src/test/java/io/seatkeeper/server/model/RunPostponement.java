package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;
import static io.seatkeeper.server.model.Run.ORDER;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;

/**
 * All dates of a run are postponed or advanced, each with an open order and reservations. Every
 * time is predicted from its date's day alone. The run is not in the ledger, whose rules would
 * otherwise all depend on tiers and deadlines that move.
 */
final class RunPostponement {
  private static final ZoneId ZONE = ZoneId.of("Europe/Zurich");
  private static final int DAYS_APART = 7;
  private static final long PRICE = 2000;

  private final Run run;
  private final String owner;
  private final int hoursBefore;
  private int doorsHour = 18;

  private static final class Performance {
    final String key;
    LocalDate day;
    String openOrder = "";
    String reservation = "";
    String transfer = "";
    Instant transferDue = Instant.MIN;

    Performance(String key, LocalDate day) {
      this.key = key;
      this.day = day;
    }
  }

  private RunPostponement(Run run) {
    this.run = run;
    this.owner = run.ledger.events.getFirst().workspace.owner();
    this.hoursBefore = run.pick(List.of(0, 2, 48));
  }

  static void play(Run run) {
    // A restore to before the run existed would find sales that the ledger does not know.
    run.moments.clear();
    new RunPostponement(run).play();
  }

  private void play() {
    LocalDate today = LocalDate.ofInstant(run.now(), ZONE);
    // Any season, so that the clocks change between some of the times.
    Performance first = create(today.plusDays(200 + run.random.nextInt(365)));
    List<Performance> dates = List.of(first, copy(first));
    dates.forEach(this::order);
    if (run.random.nextBoolean()) {
      mistypeAndCorrect(run.pick(dates), today.plusDays(20));
    }

    int days = run.pick(List.of(-40, -DAYS_APART, -1, 1, DAYS_APART, 180));
    List<Performance> leadingFirst = days > 0 ? dates.reversed() : dates;
    if (Math.abs(days) == DAYS_APART) {
      Performance trailing = leadingFirst.getLast();
      run.rejected(
          owner,
          "PUT " + EVENT + "/show",
          withStart(trailing.day, trailing.day.plusDays(days)),
          trailing.key);
    }
    for (Performance date : leadingFirst) {
      LocalDate day = date.day.plusDays(days);
      JsonObject form =
          switch (run.random.nextInt(3)) {
            case 0 -> moveToThePast(date, today.minusDays(3));
            case 1 -> withdrawStart(date);
            default -> times(date.day);
          };
      change(date, "PUT", "/show", form.put("startsAt", start(day).toString()));
      date.day = day;
    }
    if (run.random.nextBoolean()) {
      doorsHour--;
      change(first, "PUT", "/show", times(first.day));
      change(first, "POST", "/run/changes", JsonObject.of("settings", List.of("times")));
    }

    run.node.advance(Duration.ofSeconds(6));
    run.eventually(() -> dates.forEach(this::check));
    for (Performance date : dates) {
      for (String order : List.of(date.openOrder, date.reservation, date.transfer)) {
        run.changeOnce(owner, "POST " + ORDER + "/cancellation", new JsonObject(), date.key, order);
      }
    }
  }

  private Performance create(LocalDate day) {
    Performance date = new Performance(run.unique("tour"), day);
    run.changeOnce(
        owner,
        "POST /v1/events",
        JsonObject.of("key", date.key, "chart", "hall", "name", "Tour", "region", "local"));
    change(date, "PUT", "/show", times(day));
    List<JsonObject> types =
        List.of(
            JsonObject.of("key", Ticket.ADULT, "name", "Adult"),
            JsonObject.of("key", "early", "name", "Early bird", "tier", tier(day)));
    List<JsonObject> prices =
        types.stream()
            .map(type ->
                JsonObject.of(
                    "category", "1", "ticketType", type.getString("key"), "amount", PRICE))
            .toList();
    change(
        date,
        "PUT",
        "/prices",
        JsonObject.of(
            "currency",
            "EUR",
            "feePerTicket",
            0,
            "feePerOrder",
            0,
            "ticketTypes",
            types,
            "prices",
            prices));
    JsonObject transfer = JsonObject.of("holder", "Theatre", "iban", Organiser.IBAN, "days", 3);
    change(
        date,
        "PUT",
        "/payment-ways",
        JsonObject.of("counter", JsonObject.of("hoursBefore", hoursBefore), "transfer", transfer));
    return date;
  }

  private Performance copy(Performance original) {
    LocalDate day = original.day.plusDays(DAYS_APART);
    List<JsonObject> dates = List.of(JsonObject.of("startsAt", start(day).toString()));
    JsonObject copied =
        change(
            original,
            "POST",
            "/copies",
            JsonObject.of("dates", dates, "sameSale", true, "sameGroup", true));
    return new Performance(Run.objects(copied, "items").getFirst().getString("key"), day);
  }

  private void order(Performance date) {
    date.openOrder = purchase(date, "A-1").getString("order");
    date.reservation = reserve(date, "A-2", "counter");
    date.transfer = reserve(date, "A-3", "transfer");
    date.transferDue = deadline(date, date.transfer);
    check(date);
  }

  private String reserve(Performance date, String seat, String way) {
    JsonObject order = purchase(date, seat);
    run.changeOnce(
        owner,
        "POST " + ORDER + "/payment",
        JsonObject.of("way", way, "key", order.getString("key")),
        date.key,
        order.getString("order"));
    return order.getString("order");
  }

  private Instant deadline(Performance date, String order) {
    return read(date, "/orders/" + order).getJsonObject("awaited").getInstant("until");
  }

  private JsonObject purchase(Performance date, String seat) {
    JsonObject item = JsonObject.of("label", seat, "ticketType", Ticket.ADULT);
    return change(date, "POST", "/purchases", JsonObject.of("items", List.of(item)))
        .getJsonObject("order");
  }

  /** The mistyped day is so near that the tier has ended. The deadlines are kept meanwhile. */
  private void mistypeAndCorrect(Performance date, LocalDate mistyped) {
    JsonObject options = JsonObject.of("keep", List.of("payment-deadlines"));
    change(date, "PUT", "/show", withStart(date.day, mistyped).put("rescheduling", options));
    checkTimes(date, mistyped);
    change(date, "PUT", "/show", withStart(mistyped, date.day).put("rescheduling", options));
    check(date);
  }

  /** A detour, which must not affect where the times end. Returns the details after it. */
  private JsonObject moveToThePast(Performance date, LocalDate past) {
    change(date, "PUT", "/show", withStart(date.day, past));
    return pauseAt(date, times(past));
  }

  /** Another detour, in which the event has none of its times. */
  private JsonObject withdrawStart(Performance date) {
    JsonObject form = times(date.day);
    form.remove("startsAt");
    change(date, "PUT", "/show", form);
    return pauseAt(date, JsonObject.of("timeZone", ZONE.getId()));
  }

  /** The next change comes before, during or after the follow-up. */
  private JsonObject pauseAt(Performance date, JsonObject details) {
    if (run.random.nextBoolean()) {
      run.node.advance(Duration.ofSeconds(6));
    }
    Fault.requireEqual(
        "the other times follow a past or withdrawn start",
        read(date, "/show").getJsonObject("show"),
        details);
    return details;
  }

  private void check(Performance date) {
    checkTimes(date, date.day);
    Fault.requireEqual(
        "a sale that a past start has closed reopens",
        read(date, "/sale").getString("state"),
        "on-sale");
    Fault.requireEqual(
        "a reservation is due the chosen hours before the start",
        deadline(date, date.reservation),
        start(date.day).minus(Duration.ofHours(hoursBefore)));
    Fault.requireEqual(
        "a deadline that does not depend on the start stays",
        deadline(date, date.transfer),
        date.transferDue);
    JsonObject open = read(date, "/orders/" + date.openOrder);
    Fault.requireEqual(
        "an open order outlasts a new date",
        List.of(open.getString("state"), open.getLong("total")),
        List.of("open", PRICE));
  }

  private void checkTimes(Performance date, LocalDate day) {
    Fault.requireEqual(
        "each date of a run has its own doors, end and sales end",
        read(date, "/show").getJsonObject("show"),
        times(day));
    Fault.requireEqual(
        "a tier's period moves with the start",
        Run.objects(read(date, "/prices"), "ticketTypes").getLast().getJsonObject("tier"),
        tier(day));
  }

  /** What a form sends in which only the start was edited. */
  private JsonObject withStart(LocalDate oldDay, LocalDate day) {
    return times(oldDay).put("startsAt", start(day).toString());
  }

  private JsonObject times(LocalDate day) {
    return JsonObject.of(
        "startsAt", start(day).toString(),
        "doorsAt", at(day, doorsHour).toString(),
        "endsAt", at(day, 23).toString(),
        "saleEndsAt", at(day.minusDays(1), 12).toString(),
        "timeZone", ZONE.getId());
  }

  private static JsonObject tier(LocalDate day) {
    return JsonObject.of(
        "from", at(day.minusDays(90), 10).toString(),
        "until", at(day.minusDays(30), 12).toString());
  }

  private static Instant start(LocalDate day) {
    return at(day, 20);
  }

  private static Instant at(LocalDate day, int hour) {
    return day.atTime(hour, 0).atZone(ZONE).toInstant();
  }

  /** None of these requests is replayed, because later steps know nothing of the run. */
  private JsonObject change(Performance date, String method, String rest, JsonObject body) {
    return run.changeOnce(owner, method + " " + EVENT + rest, body, date.key);
  }

  private JsonObject read(Performance date, String rest) {
    return run.read(owner, "/v1/events/" + date.key + rest);
  }
}
