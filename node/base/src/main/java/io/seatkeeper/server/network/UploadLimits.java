package io.seatkeeper.server.network;

/** Upload limits that the importer, nodes and gateways share. */
public final class UploadLimits {
  /** The largest seating chart file, in bytes. */
  public static final int MAX_DRAWING_BYTES = 256 << 20;

  private UploadLimits() {}
}
