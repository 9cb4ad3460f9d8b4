package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The settings that a seed chooses for its events.
 *
 * @param early the quantity of the first tier of the scarce places; 0 if they have no tiers
 * @param late the quantity of the second
 * @param asksAge whether the second date has a required question
 * @param limitsByMail whether the popular event has a purchase limit by address
 * @param popular the position of the event that most fans want
 * @param days how far away the first date is; 0 if the events have no date
 * @param staffAccess whether a person's access changes between steps; hashing passwords is slow
 */
record Fixture(
    int early,
    int late,
    boolean asksAge,
    boolean limitsByMail,
    int popular,
    int days,
    boolean staffAccess) {

  static final Fixture PLAIN = new Fixture(0, 0, false, false, 0, 25, true);
  static final int PURCHASE_LIMIT = 2;
  static final String FLOOR = "Floor";
  static final int FLOOR_CAPACITY = 2;

  /** The places of the second category, which sells out. */
  static final List<String> SCARCE = scarce(FLOOR_CAPACITY);

  static List<String> scarce(int capacity) {
    return Stream.concat(Stream.of("C-1", "C-2"), Stream.generate(() -> FLOOR).limit(capacity))
        .toList();
  }

  static Fixture of(SplittableRandom random) {
    return new Fixture(
        random.nextInt(3),
        1 + random.nextInt(3),
        random.nextInt(3) == 0,
        random.nextInt(3) == 0,
        random.nextInt(3),
        List.of(0, 25, 25, 200).get(random.nextInt(4)),
        random.nextInt(3) == 0);
  }

  boolean hasTiers() {
    return early > 0;
  }

  /** The ticket types of the scarce places. */
  List<String> scarceTypes() {
    return hasTiers() ? List.of("early", "late") : List.of(Ticket.ADULT, "child");
  }

  int quantity(String type) {
    return switch (type) {
      case "early" -> early;
      case "late" -> late;
      default -> Integer.MAX_VALUE;
    };
  }

  /** Without the fee. */
  static long price(Event event, String type) {
    return switch (type) {
      case "early", "child" -> event.price / 2;
      case "late" -> event.price + 500;
      default -> event.price;
    };
  }
}
