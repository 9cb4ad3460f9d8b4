package io.seatkeeper.server.ratelimits;

/**
 * A permitted request rate.
 *
 * @param perSecond requests a second, in the long run; 0 for no limit
 * @param burst requests at once, after a while without any
 */
public record Rate(int perSecond, int burst) {
  public static final Rate UNLIMITED = new Rate(0, 1);

  public static final int MAX = 1_000_000;

  public Rate {
    if (perSecond < 0 || perSecond > MAX || burst < 1 || burst > MAX) {
      throw new IllegalArgumentException("this rate would reject every request");
    }
  }

  public boolean isLimited() {
    return perSecond > 0;
  }
}
