package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.events.seatingcharts.ImportLimiter.Permit;

/**
 * Reserves the heap for each stage of a guest import before that stage begins, so that a list that
 * cannot fit is rejected before anything is stored.
 */
public final class GuestImportMemory {
  /** A row while it is read and compared with the earlier imports. */
  private static final long ROW_BYTES = 1_500;

  /** A booked order with its buyer and a queued email. */
  private static final long ORDER_BYTES = 3_500;

  /** An order's line with its barcode. */
  private static final long PLACE_BYTES = 300;

  private static final int PLACES_PER_STEP = 10_000;

  private final Permit permit;
  private final int earlierOrders;
  private long rowBytes;
  private int reservedPlaces;

  public GuestImportMemory(Permit permit, int earlierOrders) {
    this.permit = permit;
    this.earlierOrders = earlierOrders;
  }

  public void reserveForRows(int rows) {
    rowBytes = Math.max(rows, earlierOrders) * ROW_BYTES;
    reservedPlaces = rows + PLACES_PER_STEP;
    permit.reserve(rowBytes, ROW_BYTES + ORDER_BYTES + PLACE_BYTES, "rows");
  }

  /** One row can name a thousand seats. */
  public void reserveForPlaces(int placesSoFar) {
    if (placesSoFar > reservedPlaces) {
      reservedPlaces = placesSoFar + PLACES_PER_STEP;
      permit.reserve(rowBytes + reservedPlaces * PLACE_BYTES, 2 * PLACE_BYTES, "seats");
    }
  }

  public void reserveForOrders(int orders, long places) {
    long bytes = orders * ORDER_BYTES + places * PLACE_BYTES;
    permit.reserve(bytes, Math.max(ORDER_BYTES, bytes / Math.max(1, orders)), "new orders");
  }
}
