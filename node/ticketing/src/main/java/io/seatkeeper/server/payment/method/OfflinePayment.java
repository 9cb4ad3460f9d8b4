package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.OrderView;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A payment that the organiser collects without a provider. Its reference in the order holds all
 * its state: the payment method, the deadline or the till, and the order.
 *
 * @param deadlineOrTill for {@link Way#TRANSFER} and {@link Way#COUNTER} the payment deadline in
 *     epoch seconds, otherwise the till
 * @param order the order's reference
 */
public record OfflinePayment(Way method, String deadlineOrTill, String order) {
  private static final Pattern FORM = Pattern.compile("([a-z]+)/([a-z0-9]{8,12})/(.+)");
  private static final Pattern SECONDS = Pattern.compile("\\d{9,12}");
  private static final Duration PAY_REST_WITHIN = Duration.ofHours(24);

  public enum Way {
    /** By bank transfer, before a deadline. */
    TRANSFER,
    /** At the box office, before a deadline. */
    COUNTER,
    /** In cash at a till; already paid. */
    CASH,
    /** By the till's own card terminal; already paid. */
    TERMINAL;

    /** The method's name in references and in the API. */
    public String apiName() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the seats are booked before the payment arrives. */
    public boolean isDeferred() {
      return this == TRANSFER || this == COUNTER;
    }

    /** The method with the given name; null for none. */
    public static @Nullable Way fromApiName(String word) {
      for (Way way : values()) {
        if (way.apiName().equals(word)) {
          return way;
        }
      }
      return null;
    }
  }

  /** A payment that is due by a deadline. */
  public static OfflinePayment dueBy(Way way, long wallMillis, String order) {
    return new OfflinePayment(way, Long.toString(wallMillis / 1000), order);
  }

  /** The payment that a sale waits for once a part of it is paid. */
  public static OfflinePayment restAtCounter(OrderView order) {
    long deadline = order.changedWallMillis() + PAY_REST_WITHIN.toMillis();
    return dueBy(Way.COUNTER, deadline, order.reference());
  }

  /**
   * An order's payment, if the organiser collects it. Shops name their own payments freely, so a
   * reference only counts as ours if it also names the order.
   */
  public static @Nullable OfflinePayment of(OrderView order) {
    return of(order.payment(), order.reference());
  }

  /** An order's payment, if it is or was to be paid later; otherwise null. */
  public static @Nullable OfflinePayment deferredOf(OrderView order) {
    OfflinePayment payment = of(order);
    return payment != null && payment.method().isDeferred() ? payment : null;
  }

  /** Parses the reference of any of an order's payments; null unless it is an offline payment. */
  public static @Nullable OfflinePayment of(String payment, String order) {
    Matcher parts = FORM.matcher(payment);
    Way way = parts.matches() ? Way.fromApiName(parts.group(1)) : null;
    if (way == null || !(parts.group(3) + "/").startsWith(order + "/")) {
      return null;
    }
    String detail = parts.group(2);
    return way.isDeferred() && !SECONDS.matcher(detail).matches()
        ? null
        : new OfflinePayment(way, detail, order);
  }

  /**
   * The payment deadline of this payment's order, which may have been moved, in wall-clock time.
   */
  public long deadlineMillis(OrderView order) {
    long extendedUntil = order.annotations().extendedUntilWallMillis();
    return extendedUntil == 0 ? originalDeadlineMillis() : extendedUntil;
  }

  /** The payment deadline when the order was reserved, in wall-clock time. */
  public long originalDeadlineMillis() {
    if (!method.isDeferred()) {
      throw new IllegalStateException(this + " has been paid");
    }
    return Long.parseLong(deadlineOrTill) * 1000;
  }

  /** The reference of one of several payments or refunds, which its request's key tells apart. */
  public String referenceOfPart(RequestKey key) {
    return reference() + "/" + Long.toUnsignedString(key.identityLow(), Character.MAX_RADIX);
  }

  /** The reference stored in the order. */
  public String reference() {
    return method.apiName() + "/" + deadlineOrTill + "/" + order;
  }
}
