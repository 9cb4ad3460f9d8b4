package io.seatkeeper.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.drawing.VenueJson;
import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import java.util.List;

/** Drawings of Seats.io: rejected in words, or a venue that the log and the map can carry. */
public final class SeatsioFuzz {
  private static final String CATEGORIES =
      "\"categories\":{\"list\":[{\"key\":1,\"label\":\"Front\",\"color\":\"#aa0000\"},"
          + "{\"key\":\"back\",\"label\":\"Back\",\"color\":\"#00f\",\"accessible\":true}]}";
  private static final String SEAT = "{\"label\":\"1\",\"x\":1.5,\"y\":2,\"categoryKey\":1}";

  private SeatsioFuzz() {}

  public static void fuzzerTestOneInput(byte[] drawing) {
    ImportResult result = DrawingImporter.read(drawing);
    switch (result) {
      case Success(var venue, _, _, _, _, _, _) -> {
        VenueCodec.decode(VenueCodec.encode(venue));
        VenueJson.write(venue);
      }
      case Failure(var faults, _) -> {
        if (faults.isEmpty() || faults.stream().anyMatch(fault -> fault.message().isBlank())) {
          throw new AssertionError("refused without a word: " + faults);
        }
      }
    }
  }

  static List<byte[]> seeds() {
    return List.of(
        seatsio("\"subChart\":{\"rows\":[{\"label\":\"A\",\"seats\":[" + SEAT + "]}]}"),
        seatsio(
            "\"zones\":[{\"key\":\"z\",\"label\":\"Zone\"}],\"subChart\":{\"tables\":[{\"label\":"
                + "\"T\",\"bookAsAWhole\":true,\"radius\":5,"
                + "\"center\":{\"x\":1,\"y\":2},\"seats\":["
                + SEAT
                + "]}],\"booths\":[{\"label\":\"X\",\"categoryKey\":\"back\",\"center\":{\"x\":9,"
                + "\"y\":9},\"width\":3,\"height\":4}],\"focalPoint\":{\"x\":0,\"y\":0}}"),
        seatsio(
            "\"subChart\":{\"generalAdmissionAreas\":[{\"label\":\"G\",\"capacity\":9,"
                + "\"categoryKey\":1,\"type\":\"polygon\",\"points\":[{\"x\":0,\"y\":0},{\"x\":1,"
                + "\"y\":0},{\"x\":1,\"y\":1}]}]}"),
        seatsio(
            "\"subChartFloors\":[{\"name\":\"1\",\"subChart\":{\"sections\":[{\"label\":\"S\","
                + "\"points\":[{\"x\":0,\"y\":0}],\"subChart\":{\"rows\":[{\"label\":\"A\","
                + "\"seats\":["
                + SEAT
                + "]}]}}]}}]"));
  }

  private static byte[] seatsio(String rest) {
    return ("{\"name\":\"House\"," + CATEGORIES + "," + rest + "}").getBytes(UTF_8);
  }
}
