package io.seatkeeper.deploymenttests;

import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.GeneratedVenue;
import java.net.URI;

/** One seat of a small venue, sold over HTTP. */
final class SoldSeat implements AutoCloseable {
  private final ApiClient organiser;

  /**
   * At a node.
   *
   * @param keys the file that its first start wrote
   */
  SoldSeat(URI node, String keys) {
    String secret =
        keys.lines()
            .filter(line -> line.startsWith("secret: "))
            .map(line -> line.substring("secret: ".length()))
            .findFirst()
            .orElseThrow();
    organiser = new ApiClient(node, secret);
  }

  /** Puts the venue on sale and books the seat. */
  void sell() {
    organiser.putOnSale("night", "The night", new GeneratedVenue(1, 2, 0, 0, 0).drawing(), "");
    organiser.post("/v1/events/night/bookings", "{'objects':['R1-1']}");
  }

  /** What the node says of it. */
  String read() {
    return organiser.get("/v1/events/night/objects/R1-1");
  }

  @Override
  public void close() {
    organiser.close();
  }
}
