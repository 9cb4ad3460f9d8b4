package io.seatkeeper.testbed.load;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The results of a load run. {@code docs/internals/testing.md} explains each figure.
 *
 * @param seats objects that are no areas, plus the areas' capacities
 * @param sold of them, booked at the end
 * @param doubleSold objects sold twice; must be 0
 * @param lostAcks acknowledged bookings absent at the end; must be 0
 * @param attempts hold requests, rejected ones in, retries out
 * @param seconds from the start to the last sale
 * @param ok whether nothing was wrong
 * @param faults what was
 * @param strain what it asked of the fans' machine
 * @param askedToWait requests answered that they should be sent again later, and when
 * @param longestPauseSeconds the longest time without a sale while the sale wanted buyers
 */
public record LoadReport(
    long seats,
    long sold,
    long doubleSold,
    long lostAcks,
    long attempts,
    double holdsPerSecond,
    double holdP50Millis,
    double holdP99Millis,
    double seconds,
    boolean ok,
    boolean soldOut,
    long fans,
    long holds,
    long bookings,
    long unknown,
    long retries,
    long lostConnections,
    double holdWireP50Millis,
    double holdWireP99Millis,
    Map<String, Long> rejections,
    List<String> faults,
    LoadGeneratorUsage strain,
    long askedToWait,
    double longestPauseSeconds) {
  public LoadReport {
    rejections = Map.copyOf(rejections);
    faults = List.copyOf(faults);
  }

  /** Returns a copy in which unsold seats are a fault. */
  public LoadReport requiringSoldOut() {
    return soldOut
        ? this
        : withFault(
            (seats - sold) + " of " + seats + " places were not sold before the sale ended");
  }

  private LoadReport withFault(String fault) {
    List<String> newFaults = new ArrayList<>(faults);
    newFaults.add(fault);
    return new LoadReport(
        seats,
        sold,
        doubleSold,
        lostAcks,
        attempts,
        holdsPerSecond,
        holdP50Millis,
        holdP99Millis,
        seconds,
        false,
        soldOut,
        fans,
        holds,
        bookings,
        unknown,
        retries,
        lostConnections,
        holdWireP50Millis,
        holdWireP99Millis,
        rejections,
        newFaults,
        strain,
        askedToWait,
        longestPauseSeconds);
  }

  /** One JSON object on one line, its fields in a fixed order. */
  public String json() {
    return toJsonObject().encode();
  }

  public String jsonWith(String name, long figure) {
    return toJsonObject().put(name, figure).encode();
  }

  private JsonObject toJsonObject() {
    JsonObject byCode = new JsonObject();
    rejections.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(entry -> byCode.put(entry.getKey(), entry.getValue()));
    return new JsonObject()
        .put("seats", seats)
        .put("sold", sold)
        .put("doubleSold", doubleSold)
        .put("lostAcks", lostAcks)
        .put("attempts", attempts)
        .put("holdsPerSecond", rounded(holdsPerSecond, 1))
        .put("holdP50Ms", rounded(holdP50Millis, 3))
        .put("holdP99Ms", rounded(holdP99Millis, 3))
        .put("seconds", rounded(seconds, 3))
        .put("ok", ok)
        .put("soldOut", soldOut)
        .put("fans", fans)
        .put("holds", holds)
        .put("bookings", bookings)
        .put("unknown", unknown)
        .put("retries", retries)
        .put("lostConnections", lostConnections)
        .put("holdWireP50Ms", rounded(holdWireP50Millis, 3))
        .put("holdWireP99Ms", rounded(holdWireP99Millis, 3))
        .put("refusals", byCode)
        .put("faults", faults)
        .put("seatsPerSecond", rounded(sold / Math.max(0.001, seconds), 1))
        .put("longestPauseSeconds", rounded(longestPauseSeconds, 1))
        .put("askedToWait", askedToWait)
        .put("driverCpuSeconds", rounded(strain.cpuSeconds(), 2))
        .put("driverShare", rounded(strain.share(), 2))
        .put("driverLateP99Ms", rounded(strain.lateP99Millis(), 3))
        .put("machineBusy", rounded(strain.machineBusy(), 2));
  }

  public static double rounded(double value, int digits) {
    double scale = Math.pow(10, digits);
    return Math.round(value * scale) / scale;
  }
}
