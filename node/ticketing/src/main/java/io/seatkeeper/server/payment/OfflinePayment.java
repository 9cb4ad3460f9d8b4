package io.seatkeeper.server.payment;

import io.seatkeeper.core.state.OrderView;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A payment that the organiser collects without a provider. Its reference in the order says all
 * that there is to know of it: the way, until when it must be paid or at which till it was, and the
 * order.
 *
 * @param about for {@link Way#TRANSFER} and {@link Way#COUNTER} the second of the epoch at which
 *     the time to pay is over, otherwise the till
 * @param order the order's reference
 */
public record OfflinePayment(Way way, String about, String order) {
  private static final Pattern FORM = Pattern.compile("([a-z]+)/([a-z0-9]{8,12})/(.+)");
  private static final Pattern SECONDS = Pattern.compile("\\d{9,12}");

  /** How the house gets its money. */
  public enum Way {
    /** To its bank account, until a time. */
    TRANSFER,
    /** At its counter, until a time. */
    COUNTER,
    /** In cash, at a till: it is there already. */
    CASH,
    /** With the till's own card terminal: it is there already. */
    TERMINAL;

    /** The way as references and the API have it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the places are booked before the money is there. */
    public boolean isLater() {
      return this == TRANSFER || this == COUNTER;
    }

    /** The way with a name; null for none. */
    public static @Nullable Way named(String word) {
      for (Way way : values()) {
        if (way.word().equals(word)) {
          return way;
        }
      }
      return null;
    }
  }

  /** A payment that must be there until a time. */
  public static OfflinePayment until(Way way, long wallMillis, String order) {
    return new OfflinePayment(way, Long.toString(wallMillis / 1000), order);
  }

  /**
   * The payment of an order, if the house takes it itself. Shops name their own payments as they
   * like: it is one of ours only if it names the order, too.
   */
  public static @Nullable OfflinePayment of(OrderView order) {
    return of(order.payment(), order.reference());
  }

  /** The payment of an order whose money is to come later, or was; null for any other. */
  public static @Nullable OfflinePayment later(OrderView order) {
    OfflinePayment payment = of(order);
    return payment != null && payment.way().isLater() ? payment : null;
  }

  /** The same of any of an order's payments. */
  static @Nullable OfflinePayment of(String payment, String order) {
    Matcher parts = FORM.matcher(payment);
    Way way = parts.matches() ? Way.named(parts.group(1)) : null;
    if (way == null || !parts.group(3).equals(order)) {
      return null;
    }
    String about = parts.group(2);
    return way.isLater() && !SECONDS.matcher(about).matches()
        ? null
        : new OfflinePayment(way, about, order);
  }

  /** The end of the time to pay, by the wall clock. */
  public long untilMillis() {
    if (!way.isLater()) {
      throw new IllegalStateException(this + " has been paid");
    }
    return Long.parseLong(about) * 1000;
  }

  /** The reference that the order keeps. */
  public String reference() {
    return way.word() + "/" + about + "/" + order;
  }
}
