package io.seatkeeper.server.http;

/** The former name of {@link GeneratedVenue}, for ClusterSaleTest and CrowdSaleTest only. */
public record TestHouse(GeneratedVenue venue) {
  public TestHouse(int rows, int seats, int tables, int booths, int standing) {
    this(new GeneratedVenue(rows, seats, tables, booths, standing));
  }

  public byte[] drawing() {
    return venue.drawing();
  }

  public long places() {
    return venue.places();
  }
}
