package io.seatkeeper.server.accounting.taxes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The total of the charges at one tax rate. Net price and tax always add up to the gross price. */
public record TaxSum(TaxRate rate, long net, long gross) {
  private static final Comparator<TaxRate> HIGHEST_FIRST =
      Comparator.comparingInt(TaxRate::thousandths).reversed().thenComparing(TaxRate::reason);

  public long tax() {
    return gross - net;
  }

  /**
   * Sums an order's charges by rate, highest first. Included tax is computed once per rate, from
   * the sum. If tax is added on top, each price was already rounded and buyers saw the net prices,
   * so those are added up.
   */
  public static List<TaxSum> sumByRate(List<TaxedPriceComponent> charges, boolean included) {
    Map<TaxRate, long[]> sums = new TreeMap<>(HIGHEST_FIRST);
    for (TaxedPriceComponent charge : charges) {
      long[] sum = sums.computeIfAbsent(charge.rate(), _ -> new long[2]);
      sum[0] += charge.rate().net(charge.unitPrice()) * charge.quantity();
      sum[1] += charge.amount();
    }
    List<TaxSum> result = new ArrayList<>();
    sums.forEach(
        (rate, sum) -> result.add(new TaxSum(rate, included ? rate.net(sum[1]) : sum[0], sum[1])));
    return result;
  }

  /** The difference between two lists of sums, omitting unchanged rates. */
  public static List<TaxSum> difference(List<TaxSum> before, List<TaxSum> after) {
    Map<TaxRate, TaxSum> changes = new TreeMap<>(HIGHEST_FIRST);
    after.forEach(sum -> changes.put(sum.rate, sum));
    for (TaxSum sum : before) {
      TaxSum now = changes.getOrDefault(sum.rate, new TaxSum(sum.rate, 0, 0));
      changes.put(sum.rate, new TaxSum(sum.rate, now.net - sum.net, now.gross - sum.gross));
    }
    return changes.values().stream().filter(sum -> sum.net != 0 || sum.gross != 0).toList();
  }
}
