package io.seatkeeper.server.accounting.settlements;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.SourceSales;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.text.OrderSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Sums booked tickets by source. Anyone can invent sources, so only the largest are named. */
final class SourceTotals {
  private static final int MAX_NAMED = 10;

  private final Map<List<String>, SourceSales> totals = new HashMap<>();

  void add(OrderView order, OrderLine line) {
    String name = OrderSource.decode(order.annotations().note().source()).name();
    totals.merge(
        List.of(name, order.currency()),
        new SourceSales(
            name.isEmpty() ? "direct" : "named",
            name,
            line.quantity(),
            line.amount(),
            order.currency(),
            Currencies.decimals(order.currency())),
        SourceTotals::sum);
  }

  /** The best-selling sources, then all others, then the sales without one. */
  List<SourceSales> toList() {
    List<SourceSales> ranking = new ArrayList<>(totals.values());
    ranking.sort(
        Comparator.comparingInt(SourceSales::tickets)
            .reversed()
            .thenComparing(SourceSales::source)
            .thenComparing(SourceSales::currency));
    List<SourceSales> namedSources = new ArrayList<>();
    Map<String, SourceSales> others = new TreeMap<>();
    List<SourceSales> direct = new ArrayList<>();
    for (SourceSales sales : ranking) {
      if (sales.source().isEmpty()) {
        direct.add(sales);
      } else if (namedSources.size() < MAX_NAMED) {
        namedSources.add(sales);
      } else {
        others.merge(
            sales.currency(),
            new SourceSales(
                "other",
                "",
                sales.tickets(),
                sales.amount(),
                sales.currency(),
                sales.currencyDigits()),
            SourceTotals::sum);
      }
    }
    return Stream.of(namedSources, others.values(), direct).flatMap(Collection::stream).toList();
  }

  private static SourceSales sum(SourceSales first, SourceSales other) {
    return new SourceSales(
        first.kind(),
        first.source(),
        first.tickets() + other.tickets(),
        first.amount() + other.amount(),
        first.currency(),
        first.currencyDigits());
  }
}
