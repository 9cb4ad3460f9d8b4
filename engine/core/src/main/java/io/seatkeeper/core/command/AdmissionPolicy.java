package io.seatkeeper.core.command;

/**
 * The organiser's policy for admitting people from the waiting room.
 *
 * @param perMinute admissions per minute; 0 for as many as the sale can serve
 */
public record AdmissionPolicy(boolean paused, int perMinute) {
  /** Admits as many visitors as the sale can serve. */
  public static final AdmissionPolicy ADAPTIVE = new AdmissionPolicy(false, 0);
}
