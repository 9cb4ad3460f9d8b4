package io.seatkeeper.server.charts.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The drawing of a simple venue for benchmarks: rows of forty seats and a standing area. */
public final class BenchmarkVenue {
  private static final int SEATS_A_ROW = 40;
  private static final int DISTANCE = 20;
  private static final int SMALL_PLACES = 520;

  private BenchmarkVenue() {}

  /** Returns a drawing in Seats.io's format: twelve rows and about fifty standing places. */
  public static byte[] small() {
    return drawing("Small house", SMALL_PLACES);
  }

  /**
   * Returns a drawing in Seats.io's format with at least that many places, a tenth of them
   * standing.
   */
  public static byte[] drawing(String name, int places) {
    int floor = Math.max(1, places / 10);
    int rows = Math.max(1, Math.ceilDiv(places - floor, SEATS_A_ROW));
    String rowsJson =
        IntStream.rangeClosed(1, rows)
            .mapToObj(row -> "{\"label\":\"%d\",\"seats\":[%s]}".formatted(row, seats(row)))
            .collect(Collectors.joining(","));
    return """
    {"name":"%s","categories":{"list":[{"key":1,"label":"All","color":"#888888"}]},
     "subChart":{"rows":[%s],
       "generalAdmissionAreas":[{"label":"Floor","capacity":%d,"categoryKey":1,
         "center":{"x":400,"y":0}}]}}
    """
        .formatted(name, rowsJson, floor)
        .getBytes(UTF_8);
  }

  private static String seats(int row) {
    return IntStream.rangeClosed(1, SEATS_A_ROW)
        .mapToObj(seat ->
            "{\"label\":\"%d\",\"categoryKey\":1,\"x\":%d,\"y\":%d}"
                .formatted(seat, seat * DISTANCE, row * DISTANCE))
        .collect(Collectors.joining(","));
  }
}
