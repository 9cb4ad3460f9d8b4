package io.seatkeeper.testbed.years;

import io.seatkeeper.testbed.years.BusinessRate.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The calendar of a history: which events there are, when they are sold and when they take place.
 *
 * @param percent scales the scenario's rate
 * @param pastRounds rounds whose events are over at the end; the rounds ahead are then on sale
 * @param start when the first round is sold
 */
record HistoryPlan(
    Scenario scenario, int percent, int pictureBytes, int pastRounds, Instant start) {
  private static final List<String> TITLES =
      List.of("Aida", "Macbeth", "Nabucco", "Elektra", "Norma", "Orfeo", "Turandot");

  /**
   * One date of a production.
   *
   * @param number counts the history's events from 0
   * @param groupStartsUntil when the last event of its placement group starts
   */
  record PlannedEvent(
      int number, String group, String key, String name, Instant starts, Instant groupStartsUntil) {
    String path() {
      return "/v1/events/" + key;
    }
  }

  /** The plan that {@link #encode} wrote. */
  static HistoryPlan decode(String text) {
    String[] fields = text.split(",", -1);
    return new HistoryPlan(
        Scenario.valueOf(fields[0]),
        Integer.parseInt(fields[1]),
        Integer.parseInt(fields[2]),
        Integer.parseInt(fields[3]),
        Instant.parse(fields[4]));
  }

  String encode() {
    return scenario + "," + percent + "," + pictureBytes + "," + pastRounds + "," + start;
  }

  String name() {
    return scenario.name().toLowerCase(Locale.ROOT);
  }

  BusinessRate rate() {
    return scenario.rate().scaledTo(percent);
  }

  /** The same business, a tenth as old. */
  HistoryPlan tenth() {
    return new HistoryPlan(scenario, percent, pictureBytes, pastRounds / 10, start);
  }

  /** Past rounds, and those that are on sale at the end. */
  int soldRounds() {
    return pastRounds + rate().roundsAhead();
  }

  Instant soldAt(int round) {
    return start.plus(rate().round().multipliedBy(round));
  }

  /** Returns the time by which a round's events are over. */
  Instant overAt(int round) {
    return soldAt(round + rate().roundsAhead() + 1);
  }

  /** A round's events, by date. */
  List<PlannedEvent> events(int round) {
    return IntStream.range(0, rate().events()).mapToObj(i -> event(round, i)).toList();
  }

  private PlannedEvent event(int round, int at) {
    BusinessRate rate = rate();
    int production = round * rate.groups() + at / rate.dates();
    int date = at % rate.dates();
    String title = TITLES.get(production % TITLES.size());
    String group =
        String.format(Locale.ROOT, "%s-%05d", title.toLowerCase(Locale.ROOT), production);
    return new PlannedEvent(
        round * rate.events() + at,
        group,
        String.format(Locale.ROOT, "%s.%02d", group, date),
        title,
        starts(round, at),
        starts(round, at - date + rate.dates() - 1));
  }

  private Instant starts(int round, int at) {
    BusinessRate rate = rate();
    long minutes = rate.round().toMinutes() * (at + 1) / (rate.events() + 1);
    return soldAt(round + rate.roundsAhead()).plus(Duration.ofMinutes(minutes));
  }
}
