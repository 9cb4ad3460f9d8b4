package io.seatkeeper.core.command;

/**
 * The organiser's policy for admitting people from the waiting room.
 *
 * @param paused whether nobody is called now
 * @param perMinute how many may come in a minute; 0 for as many as the sale can serve
 */
public record AdmissionPolicy(boolean paused, int perMinute) {
  /** As fast as the sale goes. */
  public static final AdmissionPolicy MEASURED = new AdmissionPolicy(false, 0);
}
