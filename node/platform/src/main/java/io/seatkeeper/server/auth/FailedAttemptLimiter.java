package io.seatkeeper.server.auth;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits the wrong keys or codes that an address may try per minute. Tracks a bounded number of the
 * most recent addresses. Safe for concurrent use.
 */
public final class FailedAttemptLimiter {
  /** The default limit per address and minute. */
  public static final int MAX_WRONG = 10;

  static final int MAX_ADDRESSES = 10_000;
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final int mostWrong;

  private final Map<String, Minute> minutes =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Minute> eldest) {
          return size() > MAX_ADDRESSES;
        }
      };

  public FailedAttemptLimiter() {
    this(MAX_WRONG);
  }

  public FailedAttemptLimiter(int mostWrong) {
    this.mostWrong = mostWrong;
  }

  /**
   * An address's failures in the minute after its first.
   *
   * @param once the IDs of the attempts that count only once
   */
  private record Minute(long beganNanos, int wrong, List<Long> once) {
    Minute oneMore() {
      return new Minute(beganNanos, wrong + 1, once);
    }

    Minute oneMore(long tried) {
      List<Long> all = new ArrayList<>(once);
      all.add(tried);
      return new Minute(beganNanos, wrong + 1, List.copyOf(all));
    }
  }

  /** For how many seconds the address has to wait; 0 when it may try. */
  public synchronized int waitSeconds(String address, long nowNanos) {
    Minute minute = minutes.get(address);
    long leftNanos = minute == null ? 0 : minute.beganNanos + MINUTE_NANOS - nowNanos;
    if (minute == null || leftNanos <= 0 || minute.wrong < mostWrong) {
      return 0;
    }
    return Math.toIntExact(Math.ceilDiv(leftNanos, TimeUnit.SECONDS.toNanos(1)));
  }

  public synchronized void wrong(String address, long nowNanos) {
    minutes.put(address, minute(address, nowNanos).oneMore());
  }

  /**
   * Records a failure that counts only once per minute, however often it is repeated.
   *
   * @param tried identifies the wrong value
   */
  public synchronized void wrongOnce(String address, long tried, long nowNanos) {
    Minute minute = minute(address, nowNanos);
    if (!minute.once.contains(tried)) {
      minutes.put(address, minute.oneMore(tried));
    }
  }

  private Minute minute(String address, long nowNanos) {
    Minute minute = minutes.get(address);
    return minute == null || nowNanos - minute.beganNanos >= MINUTE_NANOS
        ? new Minute(nowNanos, 0, List.of())
        : minute;
  }
}
