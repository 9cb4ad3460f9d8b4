package io.seatkeeper.testbed.rehearsal;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The timeline of a sale as its buyers saw it: when each request was sent and when it was
 * acknowledged. Built from the sale's history.
 */
final class SaleTimeline {
  private static final Set<String> BUYING = Set.of("hold", "best", "book");

  private final List<TimedRequest> requests;

  /**
   * One request for a hold or a booking.
   *
   * @param startMicros since the rehearsal's start
   * @param acknowledged whether it was applied, and its buyer told so
   * @param booking whether it was for a booking
   * @param places the quantity granted
   */
  record TimedRequest(
      long startMicros, long endMicros, boolean acknowledged, boolean booking, int places) {}

  /**
   * One second of the sale.
   *
   * @param sold places whose booking was acknowledged in it
   * @param holds holds acknowledged in it
   * @param medianMillis of these holds; below 0 for none
   * @param maxMillis the longest of them
   */
  record Second(int sold, int holds, double medianMillis, double maxMillis) {}

  /**
   * A time in which nobody was acknowledged anything although somebody asked.
   *
   * @param startMillis since the rehearsal's start
   */
  record Gap(long startMillis, long endMillis) {
    long millis() {
      return endMillis - startMillis;
    }
  }

  SaleTimeline(List<TimedRequest> requests) {
    this.requests =
        requests.stream().sorted(Comparator.comparingLong(TimedRequest::endMicros)).toList();
  }

  /**
   * Reads a history.
   *
   * @param start the rehearsal's start
   * @throws IOException when it cannot be read
   */
  static SaleTimeline read(Path history, Instant start) throws IOException {
    List<TimedRequest> requests = new ArrayList<>();
    try (BufferedReader lines = Files.newBufferedReader(history)) {
      long offsetMicros = offsetMicros(lines.readLine(), start);
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        addRequest(requests, new JsonObject(line), offsetMicros);
      }
    } catch (DecodeException | ClassCastException | NullPointerException e) {
      throw new IOException("The history " + history + " is not what a sale writes.", e);
    }
    return new SaleTimeline(requests);
  }

  private static long offsetMicros(String header, Instant start) {
    Instant startTime = Instant.parse(new JsonObject(header).getString("startedAt"));
    return Duration.between(start, startTime).toNanos() / 1_000;
  }

  private static void addRequest(List<TimedRequest> requests, JsonObject line, long offsetMicros) {
    // The last line is no request.
    String operation = line.getString("operation", "");
    if (!BUYING.contains(operation)) {
      return;
    }
    boolean acknowledged = "ok".equals(line.getString("outcome"));
    requests.add(
        new TimedRequest(
            line.getLong("startMicros") + offsetMicros,
            line.getLong("endMicros") + offsetMicros,
            acknowledged,
            operation.equals("book"),
            acknowledged ? countPlaces(line.getJsonArray("saw", new JsonArray())) : 0));
  }

  private static int countPlaces(JsonArray objects) {
    int places = 0;
    for (Object item : objects) {
      places += item instanceof JsonObject object ? object.getInteger("quantity", 1) : 1;
    }
    return places;
  }

  /** The sale, second by second, of what was acknowledged until a moment. */
  List<Second> perSecond(long untilMillis) {
    int count = (int) Math.max(1, Math.ceilDiv(untilMillis, 1_000));
    int[] soldCounts = new int[count];
    List<List<Double>> millis = new ArrayList<>();
    for (int second = 0; second < count; second++) {
      millis.add(new ArrayList<>());
    }
    for (TimedRequest request : requests) {
      if (request.endMicros() > untilMillis * 1_000) {
        break;
      }
      int second = Math.clamp(request.endMicros() / 1_000_000, 0, count - 1);
      if (request.acknowledged() && request.booking()) {
        soldCounts[second] += request.places();
      } else if (request.acknowledged()) {
        millis.get(second).add((request.endMicros() - request.startMicros()) / 1_000.0);
      }
    }
    List<Second> seconds = new ArrayList<>();
    for (int second = 0; second < count; second++) {
      double[] latencies = millis.get(second).stream().mapToDouble(Double::doubleValue).toArray();
      Arrays.sort(latencies);
      seconds.add(
          new Second(
              soldCounts[second],
              latencies.length,
              latencies.length == 0 ? -1 : latencies[latencies.length / 2],
              latencies.length == 0 ? -1 : latencies[latencies.length - 1]));
    }
    return seconds;
  }

  /**
   * The longest time in which nobody was acknowledged a hold or a booking while at least one
   * request for one was under way: from the last acknowledgement, or from when the first of those
   * requests was sent, whichever came later, to the next acknowledgement.
   *
   * @param fromMillis what began before is taken to begin then
   * @param untilMillis what ends later is taken to end then
   */
  Gap longestGap(long fromMillis, long untilMillis) {
    long until = untilMillis * 1_000;
    long[] ackTimes =
        requests.stream()
            .filter(TimedRequest::acknowledged)
            .mapToLong(TimedRequest::endMicros)
            .sorted()
            .toArray();
    Gap longestGap = new Gap(fromMillis, fromMillis);
    int at = 0;
    long lastMicros = fromMillis * 1_000;
    for (int next = 0; next <= ackTimes.length; next++) {
      long endMicros = next < ackTimes.length ? Math.min(ackTimes[next], until) : until;
      while (at < requests.size() && requests.get(at).endMicros() <= lastMicros) {
        at++;
      }
      if ((endMicros - lastMicros) / 1_000 > longestGap.millis()) {
        long from = earliestRequestStart(at, lastMicros, endMicros);
        Gap gap = new Gap(from / 1_000, Math.max(from, endMicros) / 1_000);
        longestGap = gap.millis() > longestGap.millis() ? gap : longestGap;
      }
      lastMicros = Math.max(lastMicros, endMicros);
    }
    return longestGap;
  }

  /**
   * Returns the earliest start of the requests that end after a moment, but not before that moment.
   */
  private long earliestRequestStart(int at, long lastMicros, long endMicros) {
    long first = endMicros;
    for (int i = at; i < requests.size(); i++) {
      first = Math.min(first, requests.get(i).startMicros());
    }
    return Math.max(first, lastMicros);
  }
}
