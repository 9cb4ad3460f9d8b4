package io.seatkeeper.replication.placement;

/**
 * The failure domains of a node. A zone is part of one region.
 *
 * @param zone empty if not set; such nodes of a region count as one zone
 * @param cell the value of {@code node.cell}; empty if not set
 */
public record Locality(String region, String zone, String cell) {
  public static final Locality DEFAULT = new Locality("local", "");

  public static final int MAX_NAME = 63;

  /** The name of a region or zone. Every value of a Kubernetes label matches. */
  public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0," + (MAX_NAME - 1) + "}";

  public Locality(String region, String zone) {
    this(region, zone, "");
  }
}
