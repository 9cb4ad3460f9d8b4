package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.server.json.FieldLimits;

/** The limits of a drawing, in whichever format it arrives. */
public final class DrawingLimits {
  public static final int MAX_OBJECTS = 200_000;

  /** The limit on listed errors. */
  public static final int MAX_ERRORS = 1_000;

  /** The maximum distance from the origin along each axis, in drawing units. */
  public static final double MAX_COORDINATE = 1_000_000;

  public static final int MAX_AREA_CAPACITY = 1_000_000;

  /** The longest category key that a request for prices can carry. */
  static final int MAX_KEY_LENGTH = FieldLimits.MAX_CHARACTERS;

  public static final int MAX_LABEL_LENGTH = 200;

  private DrawingLimits() {}
}
