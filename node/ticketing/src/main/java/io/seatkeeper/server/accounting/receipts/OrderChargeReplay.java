package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.taxes.TaxRate;
import io.seatkeeper.server.accounting.taxes.TaxRates;
import io.seatkeeper.server.accounting.taxes.TaxSum;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Taxes an order's statements, one at a time. A correction's tax is the tax on the order's new
 * total minus the tax already stated, so an order's receipts always add up to the tax on their sum.
 */
public final class OrderChargeReplay {
  private static final Comparator<OrderLine> BY_PLACE =
      Comparator.comparingInt(OrderLine::event)
          .thenComparingInt(OrderLine::object)
          .thenComparing(OrderLine::ticketType)
          .thenComparingLong(OrderLine::price);

  private final OrderView order;
  private final IntFunction<TaxRates> rates;
  private final boolean included;
  private final List<TaxedPriceComponent> charges = new ArrayList<>();
  private final List<ReceiptAmounts> statements = new ArrayList<>();
  private List<TaxSum> statedTaxes = List.of();

  private OrderChargeReplay(OrderView order, IntFunction<TaxRates> rates, boolean included) {
    this.order = order;
    this.rates = rates;
    this.included = included;
  }

  /**
   * The amounts of each receipt of a paid order.
   *
   * @param facts with at least one statement
   * @param rates the tax rates by event
   * @param included whether displayed prices include tax
   */
  public static List<ReceiptAmounts> receiptAmounts(
      OrderView order, IssuedFacts facts, IntFunction<TaxRates> rates, boolean included) {
    return itemisedChanges(order, facts, rates, included).stream()
        .filter(change -> !change.taxes().isEmpty())
        .map(change ->
            new ReceiptAmounts(
                change.wallMillis(), mergeEqualCharges(change.charges()), change.taxes()))
        .toList();
  }

  /**
   * Like {@link #receiptAmounts}, but without merging charges, and with changes that left the
   * amounts equal.
   */
  public static List<ReceiptAmounts> itemisedChanges(
      OrderView order, IssuedFacts facts, IntFunction<TaxRates> rates, boolean included) {
    OrderChargeReplay replay = new OrderChargeReplay(order, rates, included);
    replay.replayPayment(facts.statements().getFirst());
    facts.statements().stream().skip(1).forEach(replay::replayCorrection);
    if (facts.endedWallMillis() != 0) {
      replay.replayCancellation(facts.endedWallMillis());
      order.ledger().movements().forEach(replay::replayFeeWaiver);
    }
    return replay.statements;
  }

  private void replayPayment(Statement sale) {
    List<TaxedPriceComponent> charges = new ArrayList<>(chargesForLines(sale.added()));
    if (order.orderFee() > 0) {
      charges.add(
          new TaxedPriceComponent(Kind.FEE, null, feeRate(order.event()), order.orderFee(), 1));
    }
    long rest = sale.amount() - sum(charges);
    if (rest != 0) {
      charges.add(new TaxedPriceComponent(Kind.ALLOWANCE, null, feeRate(order.event()), rest, 1));
    }
    addStatement(sale.wallMillis(), charges);
  }

  private void replayCorrection(Statement correction) {
    List<TaxedPriceComponent> changes = new ArrayList<>();
    chargesForLines(correction.returned()).forEach(charge -> changes.add(charge.negate()));
    changes.addAll(chargesForLines(correction.added()));
    if (isAllowanceTakenBack(correction)) {
      changes.addAll(allowanceReversal(correction.adjustment()));
    } else if (correction.adjustment() > 0) {
      long goodwill = goodwillSetAgainst(correction);
      changes.addAll(allowanceReversal(goodwill));
      changes.addAll(retainedCharges(correction.returned(), correction.adjustment() - goodwill));
    } else if (correction.adjustment() < 0) {
      changes.addAll(allowanceCharges(changes, -correction.adjustment()));
    }
    addStatement(correction.wallMillis(), changes);
  }

  /** Reverses all charges except the amounts retained, earlier and now. */
  private void replayCancellation(long wallMillis) {
    List<TaxedPriceComponent> changes = new ArrayList<>();
    long keptAmount = 0;
    for (TaxedPriceComponent charge : charges) {
      if (charge.kind() == Kind.KEPT) {
        keptAmount += charge.amount();
      } else {
        changes.add(charge.negate());
      }
    }
    long remainder = retainedInAll() - keptAmount;
    changes.addAll(remainder == 0 ? List.of() : retainedCharges(order.lines(), remainder));
    long unpaid =
        order.ledger().movements().stream()
            .filter(movement -> movement.kind() == Movement.Kind.RETAINED_FEE)
            .mapToLong(movement -> movement.waiver().fee())
            .sum();
    changes.addAll(unpaid == 0 ? List.of() : allowanceCharges(changes, unpaid));
    addStatement(wallMillis, changes);
  }

  /**
   * A retained fee that goes back to the buyer after the cancellation gets a receipt of its own.
   */
  private void replayFeeWaiver(Movement movement) {
    long fee = movement.waiver().fee();
    if (fee != 0 && movement.net() != 0 && movement.stamp() != null) {
      addStatement(
          movement.stamp().wallMillis(),
          fee > 0 ? allowanceCharges(List.of(), fee) : allowanceReversal(-fee));
    }
  }

  /** The earlier goodwill that a correction took back, because it counts towards the refund. */
  private long goodwillSetAgainst(Statement correction) {
    return order.ledger().movements().stream()
        .filter(movement ->
            movement.kind() == Movement.Kind.RETAINED_FEE
                && movement.stamp() != null
                && movement.stamp().wallMillis() == correction.wallMillis()
                && movement.amount() - movement.waiver().price() == correction.adjustment())
        .mapToLong(movement -> -movement.waiver().price())
        .findFirst()
        .orElse(0);
  }

  /** Only the reversal of a chargeback raises the total without touching a ticket. */
  private boolean isAllowanceTakenBack(Statement correction) {
    return correction.adjustment() > 0
        && correction.returned().isEmpty()
        && correction.adjustment() <= sum(allowancesGiven());
  }

  private List<TaxedPriceComponent> allowancesGiven() {
    return charges.stream()
        .filter(charge -> charge.kind() == Kind.ALLOWANCE)
        .map(TaxedPriceComponent::negate)
        .toList();
  }

  private List<TaxedPriceComponent> allowanceReversal(long amount) {
    return chargesByRate(Kind.ALLOWANCE, divideByRate(allowancesGiven(), amount), 1);
  }

  /** The amount that the organiser retains of an ended order. */
  private long retainedInAll() {
    return order.corrections().retainedAtEnd()
        + order.events().stream().mapToLong(order.corrections()::retainedIn).sum();
  }

  private void addStatement(long wallMillis, List<TaxedPriceComponent> changes) {
    charges.addAll(changes);
    List<TaxSum> now = TaxSum.sumByRate(charges, included);
    statements.add(new ReceiptAmounts(wallMillis, changes, TaxSum.difference(statedTaxes, now)));
    statedTaxes = now;
  }

  /** Tickets and their fees, in an order that later changes do not affect. */
  private List<TaxedPriceComponent> chargesForLines(List<OrderLine> lines) {
    Map<OrderLine, Integer> quantities = new LinkedHashMap<>();
    lines.stream()
        .sorted(BY_PLACE)
        .forEach(line -> quantities.merge(line.withQuantity(1), line.quantity(), Integer::sum));
    List<TaxedPriceComponent> result = new ArrayList<>();
    quantities.forEach((line, quantity) -> {
      TaxRate rate = rates.apply(line.event()).ticketRate(line.ticketType());
      result.add(new TaxedPriceComponent(Kind.TICKET, line, rate, line.price(), quantity));
      if (line.fee() > 0) {
        result.add(
            new TaxedPriceComponent(
                Kind.FEE, null, line, feeRate(line.event()), line.fee(), quantity));
      }
    });
    return result;
  }

  private TaxRate feeRate(int event) {
    return rates.apply(event).feeRate();
  }

  /** A retained amount comes from the fees first, then from the prices, line by line. */
  private List<TaxedPriceComponent> retainedCharges(List<OrderLine> returnedLines, long amount) {
    Map<TaxRate, Long> parts = new LinkedHashMap<>();
    long left = amount;
    for (OrderLine line : returnedLines) {
      long fee = Math.min(left, line.fee() * line.quantity());
      parts.merge(feeRate(line.event()), fee, Long::sum);
      left -= fee;
    }
    for (OrderLine line : returnedLines) {
      long price = Math.min(left, line.price() * line.quantity());
      parts.merge(rates.apply(line.event()).ticketRate(line.ticketType()), price, Long::sum);
      left -= price;
    }
    parts.merge(feeRate(order.event()), left, Long::sum);
    return chargesByRate(Kind.KEPT, parts, 1);
  }

  /** An allowance lowers all prices proportionally. */
  private List<TaxedPriceComponent> allowanceCharges(
      List<TaxedPriceComponent> changes, long amount) {
    List<TaxedPriceComponent> now = new ArrayList<>(charges);
    now.addAll(changes);
    return chargesByRate(Kind.ALLOWANCE, divideByRate(now, amount), -1);
  }

  private Map<TaxRate, Long> divideByRate(List<TaxedPriceComponent> weights, long amount) {
    List<TaxSum> sums =
        TaxSum.sumByRate(weights, included).stream().filter(sum -> sum.gross() > 0).toList();
    long left = amount;
    long total = sums.stream().mapToLong(TaxSum::gross).sum();
    Map<TaxRate, Long> parts = new LinkedHashMap<>();
    for (TaxSum sum : sums) {
      long part = Math.round((double) left * sum.gross() / total);
      parts.merge(sum.rate(), part, Long::sum);
      left -= part;
      total -= sum.gross();
    }
    parts.merge(feeRate(order.event()), left, Long::sum);
    return parts;
  }

  private static List<TaxedPriceComponent> chargesByRate(
      Kind kind, Map<TaxRate, Long> parts, int quantity) {
    return parts.entrySet().stream()
        .filter(part -> part.getValue() != 0)
        .map(part -> new TaxedPriceComponent(kind, null, part.getKey(), part.getValue(), quantity))
        .toList();
  }

  private static long sum(List<TaxedPriceComponent> charges) {
    return charges.stream().mapToLong(TaxedPriceComponent::amount).sum();
  }

  /** Charges with equal items share a line on the receipt. */
  private record Item(Kind kind, @Nullable OrderLine line, TaxRate rate, long unitAmount) {}

  private static List<TaxedPriceComponent> mergeEqualCharges(List<TaxedPriceComponent> charges) {
    Map<Item, Integer> items = new LinkedHashMap<>();
    for (TaxedPriceComponent charge : charges) {
      Item item = new Item(charge.kind(), charge.line(), charge.rate(), charge.unitPrice());
      items.merge(item, charge.quantity(), Integer::sum);
    }
    List<TaxedPriceComponent> result = new ArrayList<>();
    items.forEach((item, quantity) -> {
      if (quantity != 0) {
        result.add(
            new TaxedPriceComponent(item.kind, item.line, item.rate, item.unitAmount, quantity));
      }
    });
    result.sort(Comparator.comparing(TaxedPriceComponent::kind));
    return result;
  }
}
