package io.seatkeeper.server.api.receipts;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.ask.PastEvents;
import io.seatkeeper.server.api.orders.OrderBook.Shown;
import io.seatkeeper.server.api.orders.OrderDocuments.Line;
import io.seatkeeper.server.api.orders.OrderWords;
import io.seatkeeper.server.api.orders.PaidBy;
import io.seatkeeper.server.api.receipts.PaidOrders.ShowFacts;
import io.seatkeeper.server.api.receipts.SellerRequests.Seller;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.shows.ShowRequests.Show;
import io.seatkeeper.server.api.terms.NewSchedule;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.api.terms.SaleDocuments;
import io.seatkeeper.server.people.PeopleBook;
import io.seatkeeper.server.people.RecipientBook;
import io.seatkeeper.server.people.RecipientBook.KeptRecipient;
import io.seatkeeper.server.receipt.OrderAccount;
import io.seatkeeper.server.receipt.PaidTurn;
import io.seatkeeper.server.receipt.PricePart;
import io.seatkeeper.server.receipt.ReceiptDocuments.Receipt;
import io.seatkeeper.server.receipt.ReceiptDocuments.ReceiptLine;
import io.seatkeeper.server.receipt.ReceiptDocuments.ReceiptSeat;
import io.seatkeeper.server.receipt.ReceiptDocuments.ReceiptSeller;
import io.seatkeeper.server.receipt.ReceiptDocuments.ReceiptTax;
import io.seatkeeper.server.receipt.ReceiptDocuments.Receipts;
import io.seatkeeper.server.receipt.ReceiptDocuments.Recipient;
import io.seatkeeper.server.receipt.Statement;
import io.seatkeeper.server.receipt.TaxRates;
import io.seatkeeper.server.receipt.TaxRequests.Taxes;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The receipts of orders, made whenever they are asked for: everything in them is kept anyway, and
 * none of it changes. Not for event loops.
 */
public final class ReceiptBook {
  private final PastEvents past;
  private final PaidTrail trail;
  private final ShowBook shows;
  private final TaxBook taxes;
  private final SellerEndpoints sellers;
  private final PeopleBook people;
  private final RecipientBook recipients;
  private final ReceiptNumbers numbers;

  public ReceiptBook(
      PastEvents past,
      PaidTrail trail,
      ShowBook shows,
      TaxBook taxes,
      SellerEndpoints sellers,
      PeopleBook people) {
    this.past = past;
    this.trail = trail;
    this.shows = shows;
    this.taxes = taxes;
    this.sellers = sellers;
    this.people = people;
    this.recipients = new RecipientBook(people);
    this.numbers = new ReceiptNumbers(past);
  }

  PaidTrail trail() {
    return trail;
  }

  /** The page of an order's receipts, by that of the order. */
  public static String page(String ofOrder) {
    return ofOrder.replace("?key=", "/receipt?key=");
  }

  /** All rates that the receipts of an event can have. */
  Set<BigDecimal> rates(String workspace, int event) {
    return taxes.of(workspace, event).versions().stream()
        .flatMap(version -> new TaxRates(version.taxes()).percents().stream())
        .collect(Collectors.toSet());
  }

  /** The receipts of an order, for who may see it. */
  public Receipts of(Shown shown, String origin) {
    OrderView order = shown.order();
    Maker maker = new Maker(shown.workspace(), shown.home(), shown.words());
    List<Receipt> receipts = maker.receipts(order, trail.of(order));
    boolean awaited = order.state() == OrderState.OPEN || order.state() == OrderState.CONFIRMED;
    boolean unpaid = awaited && !order.isFree();
    ShowFacts event = maker.facts(order.event());
    Taxes told = maker.rates(order, order.event()).taxes();
    String link =
        page(
            OrderWords.link(
                event.key(),
                order.reference(),
                shown.keys().key(order.group(), order.reference())));
    return new Receipts(
        order.reference(),
        event.key(),
        unpaid ? "unpaid" : receipts.isEmpty() ? "none" : "paid",
        unpaid ? order.total() : order.owed(),
        order.currency(),
        PriceDocuments.digits(order.currency()),
        past.mode(shown.workspace()) == Mode.TEST,
        seller(sellers.of(shown.workspace())),
        recipient(shown.workspace(), order),
        told == null ? null : told.included(),
        told == null ? null : told.name(),
        receipts.isEmpty() ? null : PaidBy.of(order),
        receipts,
        link,
        origin + link);
  }

  private static ReceiptSeller seller(Seller seller) {
    return new ReceiptSeller(
        text(seller.name()),
        text(seller.address()),
        text(seller.taxNumber()),
        text(seller.vatNumber()));
  }

  private @Nullable Recipient recipient(String workspace, OrderView order) {
    KeptRecipient said = recipients.of(workspace, order.group(), order.reference());
    if (said != null) {
      return new Recipient(said.name(), said.address(), said.vatNumber());
    }
    PeopleBook.Kept buyer = people.buyer(workspace, order.group(), order.reference());
    return buyer == null || buyer.buyer().name().isEmpty()
        ? null
        : new Recipient(buyer.buyer().name(), "", "");
  }

  private static String text(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }

  /** Makes receipts of a workspace's orders. */
  Maker maker(String workspace, @Nullable Shard home) {
    return new Maker(workspace, home, new OrderWords(past, home));
  }

  /** What was read of events for one answer. */
  final class Maker {
    private final String workspace;
    private final @Nullable Shard home;
    private final OrderWords words;
    private final Map<Integer, ShowFacts> events = new HashMap<>();

    Maker(String workspace, @Nullable Shard home, OrderWords words) {
      this.workspace = workspace;
      this.home = home;
      this.words = words;
    }

    ShowFacts facts(int event) {
      return events.computeIfAbsent(event, this::find);
    }

    private ShowFacts find(int event) {
      ShowFacts living = past.living(home, event, this::living);
      if (living != null) {
        return living;
      }
      ShowFacts deleted = past.deleted(event, seen -> facts(seen, Show.NONE));
      return deleted == null ? new ShowFacts("", "", null, ZoneId.of("UTC")) : deleted;
    }

    private ShowFacts living(EventView event) {
      return facts(event, shows.of(workspace, event.key()).record());
    }

    private static ShowFacts facts(EventView event, Show show) {
      String zone = NewSchedule.timeZone(show.timeZone());
      return new ShowFacts(
          event.key(),
          event.name(),
          show.startsAt(),
          ZoneId.of(zone.isEmpty() ? SaleDocuments.timeZone(event.sale().schedule()) : zone));
    }

    /** The rates that an order has in an event. */
    TaxRates rates(OrderView order, int event) {
      return taxes.of(workspace, event).at(order.openedWallMillis());
    }

    /**
     * The receipts of an order; none when it was never paid for what it had.
     *
     * @param turns how it stood since it was paid
     */
    List<Receipt> receipts(OrderView order, List<PaidTurn> turns) {
      if (turns.isEmpty()) {
        return List.of();
      }
      Taxes told = rates(order, order.event()).taxes();
      List<Statement> statements =
          OrderAccount.statements(order, turns, event -> rates(order, event), isIncluded(order));
      ShowFacts event = facts(order.event());
      String first = numbers.of(order, event.key());
      List<Receipt> receipts = new ArrayList<>();
      for (Statement statement : statements) {
        int count = receipts.size();
        receipts.add(
            new Receipt(
                count == 0 ? first : ReceiptNumbers.correction(first, count),
                count == 0 ? null : first,
                Instant.ofEpochMilli(statement.wallMillis())
                    .atZone(event.zone())
                    .toLocalDate()
                    .toString(),
                lines(statement, told),
                told == null ? null : taxes(statement),
                statement.net(),
                statement.gross() - statement.net(),
                statement.gross()));
      }
      return receipts;
    }

    /** What the receipts of an order are made of; there is at least one turn. */
    List<Statement> changes(OrderView order, List<PaidTurn> turns) {
      return OrderAccount.changes(order, turns, event -> rates(order, event), isIncluded(order));
    }

    private boolean isIncluded(OrderView order) {
      Taxes told = rates(order, order.event()).taxes();
      return told == null || told.included();
    }

    private List<ReceiptLine> lines(Statement statement, @Nullable Taxes told) {
      return statement.charges().stream().map(charge -> line(charge, told)).toList();
    }

    private ReceiptLine line(PricePart charge, @Nullable Taxes told) {
      boolean onTop = told != null && !told.included();
      long price = onTop ? charge.rate().net(charge.each()) : charge.each();
      Line named = charge.line() == null ? null : words.lines(List.of(charge.line())).getFirst();
      ShowFacts event = charge.line() == null ? null : facts(charge.line().event());
      return new ReceiptLine(
          charge.kind().name().toLowerCase(Locale.ROOT),
          event == null ? "" : event.key(),
          event == null ? "" : event.name(),
          event == null ? null : event.startsAt(),
          event == null ? "" : event.zone().getId(),
          named == null ? "" : named.displayedLabel(),
          named == null
              ? null
              : ReceiptSeat.of(named.displayedLabel(), named.section(), named.row()),
          named == null ? "" : named.ticketTypeName(),
          charge.quantity(),
          price,
          price * charge.quantity(),
          told == null ? null : charge.rate().percent());
    }

    private static List<ReceiptTax> taxes(Statement statement) {
      return statement.taxes().stream()
          .map(
              sum ->
                  new ReceiptTax(
                      sum.rate().percent(), sum.rate().reason(), sum.net(), sum.tax(), sum.gross()))
          .toList();
    }
  }
}
