package io.seatkeeper.server.accounting.settlements;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.ledger.OrderCashFlow;
import io.seatkeeper.server.accounting.ledger.OrderCashFlow.Share;
import io.seatkeeper.server.accounting.ledger.OrderCashFlow.UndoneRefund;
import io.seatkeeper.server.accounting.receipts.PaidOrders.Account;
import io.seatkeeper.server.accounting.receipts.ReceiptAmounts;
import io.seatkeeper.server.accounting.receipts.ReceiptEventDetails;
import io.seatkeeper.server.accounting.settlements.EventShares.EventShare;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksEvening;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksMoney;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksRow;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksSheet;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksSums;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksTax;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.payment.method.PaymentMethodName;
import io.seatkeeper.server.payment.tills.TillStore;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sums the receipts of one currency for a settlement, so that the two match to the cent. */
final class SettlementTotals {
  private static final List<String> KINDS = List.of("ticket", "order-fee", "kept", "allowance");
  private static final List<String> METHODS =
      List.of("cash", "terminal", "card", "transfer", "counter", "shop", "mixed", "");

  private static final Comparator<String> METHOD_ORDER =
      Comparator.comparingInt((String method) -> METHODS.indexOf(PaymentMethodName.wayOf(method)))
          .thenComparing(method -> METHODS.contains(method) ? "" : method);
  private static final Comparator<RowKey> ROW_ORDER =
      Comparator.comparingInt((RowKey key) -> KINDS.indexOf(key.kind))
          .thenComparing(RowKey::category)
          .thenComparing(Comparator.comparingLong(RowKey::price).reversed())
          .thenComparing(RowKey::ticketType)
          .thenComparing(RowKey::paidBy, METHOD_ORDER);

  private final String currency;
  private final TillStore tills;
  private final Map<RowKey, BooksSums> rows = new TreeMap<>(ROW_ORDER);
  private final Map<BigDecimal, BooksSums> taxes = new TreeMap<>(Comparator.reverseOrder());
  private final Map<String, BooksMoney> money = new TreeMap<>(METHOD_ORDER);
  private final Map<ReceiptEventDetails, BooksSums> byEvent = new HashMap<>();
  private final List<BooksEvening> eventsOfSheets = new ArrayList<>();
  private long toPay;
  private long toReturn;
  private long deposits;
  private long returnedTwice;

  SettlementTotals(String currency, TillStore tills) {
    this.tills = tills;
    this.currency = currency;
  }

  private record RowKey(
      String kind, String category, String ticketType, String paidBy, long price) {}

  /** The signed effect of one change on one row. */
  private record RowDelta(long tickets, long prices, long fees, long tax) {
    RowDelta plus(RowDelta other) {
      return new RowDelta(
          tickets + other.tickets, prices + other.prices, fees + other.fees, tax + other.tax);
    }

    BooksSums toSums() {
      return new BooksSums(
          Math.max(0, tickets),
          Math.max(0, -tickets),
          Math.max(0, prices),
          Math.max(0, fees),
          Math.max(0, -prices) + Math.max(0, -fees),
          prices + fees,
          tax);
    }
  }

  /**
   * Adds the selected parts of an order. Its payments and its order fee belong to its first event.
   *
   * @param times selects changes and movements by wall time
   * @param events selects tickets by event
   */
  void add(Account account, EventShares eventShares, LongPredicate times, IntPredicate events) {
    OrderView order = account.order();
    if (events.test(order.event()) && !order.ledger().isEmpty()) {
      addUndoneRefunds(order, times);
      addOverdraft(order, times);
    }
    if (account.changes().isEmpty()) {
      addWithoutReceipts(order, times, events);
      return;
    }
    String paidBy = order.isFree() ? "" : tills.paymentMethodOf(order);
    List<List<Share>> shares = OrderCashFlow.sharesByChange(order, account.changes());
    long openAmount = 0;
    for (int i = 0; i < shares.size(); i++) {
      ReceiptAmounts change = account.changes().get(i);
      boolean ownsMoney = events.test(order.event());
      long settled = ownsMoney ? addShares(order, shares.get(i), change.wallMillis(), times) : 0;
      List<EventShare> charges = eventShares.divide(change);
      if (times.test(change.wallMillis())) {
        add(account, charges, paidBy, events);
        // A duplicate payment goes back in full, even while its order owes something.
        long duplicates = ownsMoney ? duplicatesAmong(order, shares.get(i)) : 0;
        toReturn += duplicates;
        long overdraft = ownsMoney && i == shares.size() - 1 ? order.overdraft() : 0;
        openAmount += ownsMoney ? change.gross() - settled + duplicates - overdraft : 0;
      }
    }
    toPay += Math.max(0, openAmount);
    toReturn += Math.max(0, -openAmount);
  }

  private static long duplicatesAmong(OrderView order, List<Share> shares) {
    return shares.stream()
        .filter(share -> OrderCashFlow.isOfDuplicate(order, share.movement()))
        .mapToLong(Share::amount)
        .sum();
  }

  /** What an order that never got tickets holds belongs to the time of its first payment. */
  private void addWithoutReceipts(OrderView order, LongPredicate times, IntPredicate events) {
    long opened = order.openedWallMillis();
    List<Share> shares = OrderCashFlow.effectiveShares(order);
    if (order.awaitsPayment() && !order.events().stream().allMatch(events::test)) {
      // The deposits of an order for several dates are divided as in their revenue.
      for (int event : order.events()) {
        deposits += events.test(event) ? EventRevenueView.NONE.plus(order, event).captured() : 0;
      }
    } else if (order.awaitsPayment()) {
      for (Share share : shares) {
        deposits += times.test(timeOf(share.movement(), opened)) ? share.amount() : 0;
      }
    } else if (events.test(order.event())) {
      long left = addShares(order, shares, opened, times);
      toReturn +=
          times.test(timeOf(order.movements().getFirst(), opened)) ? left + order.overdraft() : 0;
    }
  }

  /** An overdraft belongs to the times of the movements that caused and settled it. */
  private void addOverdraft(OrderView order, LongPredicate times) {
    long balance = 0;
    for (Movement movement : order.movements()) {
      long before = balance;
      balance += OrderCashFlow.isOfDuplicate(order, movement) ? 0 : movement.net();
      if (movement.stamp() != null && times.test(movement.stamp().wallMillis())) {
        returnedTwice += Math.min(0, before) - Math.min(0, balance);
      }
    }
  }

  /** A refund that came back on a later day has moved money on both. */
  private void addUndoneRefunds(OrderView order, LongPredicate times) {
    for (UndoneRefund undone : OrderCashFlow.undoneRefunds(order)) {
      long returned = timeOf(undone.reversal(), order.changedWallMillis());
      if (times.test(returned) != times.test(timeOf(undone.refund(), returned))) {
        List<Share> both =
            Stream.of(undone.refund(), undone.reversal())
                .map(movement -> new Share(movement, movement.net()))
                .toList();
        addShares(order, both, returned, times);
      }
    }
  }

  private static long timeOf(Movement movement, long unstampedMillis) {
    Stamp stamp = movement.stamp();
    return stamp == null ? unstampedMillis : stamp.wallMillis();
  }

  /**
   * Nets the charges first, so that an exchange for an equivalent seat does not count as a return.
   */
  private void add(Account account, List<EventShare> charges, String paidBy, IntPredicate events) {
    Map<RowKey, RowDelta> deltas = new HashMap<>();
    for (EventShare share : charges) {
      TaxedPriceComponent charge = share.charge();
      OrderLine line = charge.tickets();
      int event = share.event();
      if (events.test(event)) {
        boolean fee = charge.kind() == TaxedPriceComponent.Kind.FEE;
        RowDelta net =
            new RowDelta(
                charge.line() == null ? 0 : charge.quantity(),
                fee ? 0 : share.amount(),
                fee ? share.amount() : 0,
                share.tax());
        deltas.merge(rowKey(account, charge, line, paidBy), net, RowDelta::plus);
        taxes.merge(new BigDecimal(charge.rate().percent()), net.toSums(), BooksSums::plus);
        byEvent.merge(account.shows().apply(event), net.toSums(), BooksSums::plus);
      }
    }
    deltas.forEach((key, net) -> rows.merge(key, net.toSums(), BooksSums::plus));
  }

  private static RowKey rowKey(
      Account account, TaxedPriceComponent charge, @Nullable OrderLine line, String paidBy) {
    if (line != null) {
      Line accountLine = account.lines().apply(line);
      return new RowKey(
          "ticket", accountLine.categoryName(), accountLine.ticketTypeName(), paidBy, line.price());
    }
    String kind =
        switch (charge.kind()) {
          case TICKET, FEE -> "order-fee";
          case KEPT -> "kept";
          case ALLOWANCE -> "allowance";
        };
    return new RowKey(kind, "", "", paidBy, 0);
  }

  /**
   * Adds the shares whose money moved at the selected times, and returns the net amount of all.
   *
   * @param unstampedMillis the time of movements from before feature version 34
   */
  private long addShares(
      OrderView order, List<Share> shares, long unstampedMillis, LongPredicate times) {
    long sum = 0;
    for (Share share : shares) {
      if (times.test(timeOf(share.movement(), unstampedMillis))) {
        String method = tills.methodOf(order, share.movement()).name();
        addMoney(
            new BooksMoney(
                PaymentMethodName.wayOf(method),
                Math.max(0, share.amount()),
                Math.max(0, -share.amount()),
                PaymentMethodName.detailOf(method)));
      }
      sum += share.amount();
    }
    return sum;
  }

  private void addMoney(BooksMoney delta) {
    money.merge(
        PaymentMethodName.join(delta.way(), delta.paymentMethod()),
        delta,
        (first, other) ->
            new BooksMoney(
                first.way(),
                first.taken() + other.taken(),
                first.returned() + other.returned(),
                first.paymentMethod()));
  }

  /** Adds the totals of one cell. */
  void addSheet(BooksSheet sheet) {
    for (BooksRow row : sheet.rows()) {
      rows.merge(
          new RowKey(
              row.kind(),
              row.category(),
              row.ticketType(),
              PaymentMethodName.join(row.paidBy(), row.paymentMethod()),
              row.price()),
          row.sums(),
          BooksSums::plus);
    }
    for (BooksTax tax : sheet.taxes()) {
      taxes.merge(
          new BigDecimal(tax.percent()),
          new BooksSums(0, 0, 0, 0, 0, tax.total(), tax.tax()),
          BooksSums::plus);
    }
    sheet.money().forEach(this::addMoney);
    eventsOfSheets.addAll(sheet.evenings());
    toPay += sheet.toPay();
    toReturn += sheet.toReturn();
    deposits += Objects.requireNonNullElse(sheet.deposits(), 0L);
    returnedTwice += Objects.requireNonNullElse(sheet.returnedTwice(), 0L);
  }

  boolean isEmpty() {
    return rows.isEmpty() && money.isEmpty() && deposits == 0;
  }

  BooksSheet toSheet() {
    BooksSums sums = rows.values().stream().reduce(BooksSums.NONE, BooksSums::plus);
    long net = money.values().stream().mapToLong(entry -> entry.taken() - entry.returned()).sum();
    return new BooksSheet(
        currency,
        Math.max(0, Currencies.decimals(currency)),
        rows.entrySet().stream()
            .filter(row -> !row.getValue().equals(BooksSums.NONE))
            .map(row -> toRow(row.getKey(), row.getValue()))
            .toList(),
        sums,
        taxes.entrySet().stream()
            .filter(rate -> rate.getValue().total() != 0 || rate.getValue().tax() != 0)
            .map(rate -> toTaxRow(rate.getKey(), rate.getValue()))
            .toList(),
        List.copyOf(money.values()),
        toPay,
        toReturn,
        sums.total() - net - toPay + toReturn - returnedTwice,
        Stream.concat(
                eventsOfSheets.stream(),
                byEvent.entrySet().stream()
                    .map(evening -> toEventRow(evening.getKey(), evening.getValue())))
            .sorted(
                Comparator.comparing(SettlementTotals::startOf).thenComparing(BooksEvening::event))
            .toList(),
        deposits == 0 ? null : deposits,
        returnedTwice == 0 ? null : returnedTwice);
  }

  private static BooksRow toRow(RowKey key, BooksSums sums) {
    return new BooksRow(
        key.kind,
        key.category,
        key.ticketType,
        PaymentMethodName.wayOf(key.paidBy),
        key.price,
        sums,
        PaymentMethodName.detailOf(key.paidBy));
  }

  private static BooksTax toTaxRow(BigDecimal percent, BooksSums sums) {
    return new BooksTax(
        percent.toPlainString(), sums.total() - sums.tax(), sums.tax(), sums.total());
  }

  private static BooksEvening toEventRow(ReceiptEventDetails show, BooksSums sums) {
    return new BooksEvening(
        show.key(),
        show.name(),
        show.startsAt(),
        show.zone().getId(),
        sums.sold() - sums.returned(),
        sums.total());
  }

  private static Instant startOf(BooksEvening evening) {
    String startsAt = evening.startsAt();
    return startsAt == null ? Instant.MAX : OffsetDateTime.parse(startsAt).toInstant();
  }
}
