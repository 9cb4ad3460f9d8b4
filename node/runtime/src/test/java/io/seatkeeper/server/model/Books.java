package io.seatkeeper.server.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An order's movements of money, in their order. Every amount that it reports is a sum of them. */
final class Books {
  private final List<Movement> movements = new ArrayList<>();

  enum Kind {
    PAYMENT(1),
    DEPOSIT(1),
    DUPLICATE_PAYMENT(1),
    REFUND(-1),
    CHARGEBACK(-1),
    REVERSAL(1),
    RETAINED_FEE(0);

    private final int sign;

    Kind(int sign) {
      this.sign = sign;
    }

    String apiName() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * @param till empty if no till counts the money
   */
  record Method(String name, String till) {
    static final Method SHOP = of("shop");
    static final Method CARD = of("card");

    static Method of(String name) {
      return new Method(name, "");
    }
  }

  /**
   * @param number its position among the order's payments
   * @param reference empty if the node chose it
   */
  record Payment(int number, String reference, Method method, boolean byProvider) {}

  /** What the organiser gave up, because more went back than was due. */
  record Waiver(long price, long fee) {
    static final Waiver NONE = new Waiver(0, 0);
  }

  /** One entry. Two with equal amounts are different ones. */
  static final class Movement {
    final long amount;
    final Method method;

    /** The payment that it is, or whose money it moves; null for a retained fee. */
    final @Nullable Payment payment;

    Kind kind;

    /** Empty if the node or the provider chose it. */
    String reference = "";

    /** Whether the provider moved the money, and not a till or the shop. */
    boolean atProvider;

    Waiver waiver = Waiver.NONE;
    boolean reversed;

    /** Whether it and its counterpart cancel out, without a receipt for either. */
    boolean withoutEffect;

    private Movement(Kind kind, long amount, Method method, @Nullable Payment payment) {
      this.kind = kind;
      this.amount = amount;
      this.method = method;
      this.payment = payment;
    }

    long net() {
      return kind.sign * amount;
    }

    boolean is(Kind... kinds) {
      return List.of(kinds).contains(kind);
    }

    boolean isPayment() {
      return is(Kind.PAYMENT, Kind.DEPOSIT, Kind.DUPLICATE_PAYMENT);
    }

    Payment source() {
      return Objects.requireNonNull(payment);
    }
  }

  List<Movement> movements() {
    return List.copyOf(movements);
  }

  boolean has(Predicate<Movement> wanted) {
    return movements.stream().anyMatch(wanted);
  }

  List<Payment> payments() {
    return movements.stream().filter(Movement::isPayment).map(Movement::source).toList();
  }

  void pay(Kind kind, long amount, String reference, Method method, boolean byProvider) {
    Payment payment = new Payment(payments().size(), reference, method, byProvider);
    add(kind, amount, method, payment).reference = reference;
  }

  Movement add(Kind kind, long amount, Method method, @Nullable Payment payment) {
    movements.add(new Movement(kind, amount, method, payment));
    return movements.getLast();
  }

  void retain(long fee) {
    if (fee > 0) {
      add(Kind.RETAINED_FEE, fee, Method.of(""), null);
    }
  }

  /** The money of a refund or a chargeback comes back. */
  void reverse(Movement undone, boolean restoresWaiver) {
    Movement reversal = add(Kind.REVERSAL, undone.amount, undone.method, undone.payment);
    reversal.reference = undone.reference;
    undone.reversed = true;
    undone.withoutEffect = !restoresWaiver;
    reversal.withoutEffect = !restoresWaiver;
  }

  /** No other payment will come. The last deposit is the one for the price, if it reached that. */
  long closeDeposits(boolean covered) {
    Movement last = movements.stream().filter(each -> each.is(Kind.DEPOSIT)).toList().getLast();
    last.kind = covered ? Kind.PAYMENT : Kind.DEPOSIT;
    return last.amount;
  }

  long taken() {
    return net(Movement::isPayment);
  }

  /** The refunds and chargebacks that stand. */
  List<Movement> refunds() {
    return movements.stream()
        .filter(each -> each.is(Kind.REFUND, Kind.CHARGEBACK) && !each.reversed)
        .toList();
  }

  long refunded() {
    return refunds().stream().mapToLong(refund -> refund.amount).sum();
  }

  long chargedBack() {
    return -net(each -> each.is(Kind.CHARGEBACK) && !each.reversed);
  }

  long net() {
    return net(_ -> true);
  }

  /** A payment's unrefunded amount. The overdraft of one is set against the earliest others. */
  long leftOf(Payment payment) {
    List<Payment> counted = payments().stream().filter(each -> !isDuplicate(each)).toList();
    long beyond = -counted.stream().mapToLong(each -> Math.min(0, netOf(each))).sum();
    long before =
        counted.stream()
            .filter(each -> each.number() < payment.number())
            .mapToLong(each -> Math.max(0, netOf(each)))
            .sum();
    return Math.max(0, netOf(payment) - (isDuplicate(payment) ? 0 : Math.max(0, beyond - before)));
  }

  private long netOf(Payment payment) {
    return net(each -> payment.equals(each.payment));
  }

  /** What is left of the payments that count towards the price. */
  long balance() {
    return Math.max(0, netWithoutDuplicates());
  }

  /** By how much refunds and chargebacks exceed those payments. */
  long overdraft() {
    return Math.max(0, -netWithoutDuplicates());
  }

  /** The unrefunded amount of the duplicate payments. */
  long duplicates() {
    return net() - netWithoutDuplicates();
  }

  /** The sum of the refunds, without chargebacks, that left the order overdrawn. */
  long overdrawingRefunds() {
    long balance = 0;
    long sum = 0;
    for (Movement each : movements) {
      balance += each.payment == null || isDuplicate(each.payment) ? 0 : each.net();
      sum += balance < 0 && each.is(Kind.REFUND) && !each.reversed ? each.amount : 0;
    }
    return sum;
  }

  private long netWithoutDuplicates() {
    return net(each -> each.payment != null && !isDuplicate(each.payment));
  }

  boolean isDuplicate(Payment payment) {
    return has(each -> each.is(Kind.DUPLICATE_PAYMENT) && payment.equals(each.payment));
  }

  /** Spreads a surplus over the payments, the earliest first. Duplicates follow, in full. */
  Map<Payment, Long> dueByPayment(long surplus) {
    Map<Payment, Long> due = new LinkedHashMap<>();
    long rest = surplus;
    for (Payment payment : payments()) {
      if (!isDuplicate(payment)) {
        long share = Math.min(rest, leftOf(payment));
        due.put(payment, share);
        rest -= share;
      }
    }
    payments().stream().filter(this::isDuplicate).forEach(each -> due.put(each, leftOf(each)));
    due.values().removeIf(amount -> amount == 0);
    return due;
  }

  private long net(Predicate<Movement> wanted) {
    return movements.stream().filter(wanted).mapToLong(Movement::net).sum();
  }
}
