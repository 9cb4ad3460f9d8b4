package io.seatkeeper.testbed.load;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * The behaviour parameters of simulated buyers.
 *
 * @param holdMillis how long their hold tokens last
 * @param thinkMillis how long they think at most before they pay
 * @param bestPercent how many ask for the best available
 * @param areaPercent how many want to stand, where there is an area
 * @param abandonPercent how many leave what they hold
 * @param ditherPercent how many pay only when their hold is about to end
 * @param latePercent how many try to pay long after it has ended: a sound engine sells them nothing
 */
record BuyerProfile(
    long holdMillis,
    long thinkMillis,
    int bestPercent,
    int areaPercent,
    int abandonPercent,
    int ditherPercent,
    int latePercent) {
  /** As fast as they can, with short holds. */
  static final BuyerProfile HASTY = new BuyerProfile(2_000, 100, 30, 20, 8, 2, 0);

  /** Slow enough to watch. */
  static final BuyerProfile LEISURELY = new BuyerProfile(8_000, 3_000, 30, 20, 10, 3, 3);

  private static final List<String> FIRST_NAMES =
      List.of(
          "Ada", "Ben", "Chloe", "Dev", "Elena", "Finn", "Grace", "Hugo", "Imani", "Jonas", "Kira",
          "Luca", "Mei", "Noah", "Olga", "Priya", "Rosa");
  private static final List<String> LAST_NAMES = List.of("Sample", "Example", "Demo");

  /** Returns 1 to 6, most often 2. */
  static int randomPartySize(RandomGenerator random) {
    int chance = random.nextInt(100);
    if (chance < 20) {
      return 1;
    }
    if (chance < 65) {
      return 2;
    }
    return chance < 80 ? 3 : chance < 94 ? 4 : 5 + random.nextInt(2);
  }

  /** Returns the name and address, as JSON, of a buyer who is evidently not a real person. */
  static String sampleContact(int buyer) {
    String first = FIRST_NAMES.get(buyer % FIRST_NAMES.size());
    String last = LAST_NAMES.get(buyer % LAST_NAMES.size());
    String mail = (first + "." + last + buyer + "@example.org").toLowerCase(Locale.ROOT);
    return JsonObject.of("name", first + " " + last, "mail", mail).encode();
  }
}
