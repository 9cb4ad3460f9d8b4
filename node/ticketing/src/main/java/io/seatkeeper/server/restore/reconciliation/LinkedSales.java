package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.server.restore.records.LaterSale;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Splits sales into their connected components. */
final class LinkedSales {
  private LinkedSales() {}

  /**
   * @param links what a sale depends on or provides; sales that share a link belong together
   */
  static <L> List<List<LaterSale>> partition(
      List<LaterSale> sales, Function<LaterSale, List<L>> links) {
    Map<String, List<L>> linksBySale = new HashMap<>();
    Map<L, List<LaterSale>> salesByLink = new HashMap<>();
    for (LaterSale sale : sales) {
      List<L> ownLinks = links.apply(sale);
      linksBySale.put(sale.key(), ownLinks);
      ownLinks.forEach(link -> salesByLink.computeIfAbsent(link, _ -> new ArrayList<>()).add(sale));
    }
    Set<String> seenKeys = new HashSet<>();
    List<List<LaterSale>> components = new ArrayList<>();
    for (LaterSale first : sales) {
      if (seenKeys.add(first.key())) {
        List<LaterSale> component = new ArrayList<>(List.of(first));
        for (int i = 0; i < component.size(); i++) {
          for (L link : Objects.requireNonNull(linksBySale.get(component.get(i).key()))) {
            Objects.requireNonNullElse(salesByLink.remove(link), List.<LaterSale>of()).stream()
                .filter(sale -> seenKeys.add(sale.key()))
                .forEach(component::add);
          }
        }
        components.add(component);
      }
    }
    return components;
  }
}
