package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.server.accounting.taxes.TaxRate;
import io.seatkeeper.server.accounting.taxes.TaxSum;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The amounts of one receipt: an order's original receipt, or a correction.
 *
 * @param charges the items charged or refunded
 * @param taxes their totals by rate
 */
public record ReceiptAmounts(
    long wallMillis, List<TaxedPriceComponent> charges, List<TaxSum> taxes) {
  public long net() {
    return taxes.stream().mapToLong(TaxSum::net).sum();
  }

  /** The tax in each charge. The rounding remainder goes to the last charge of each rate. */
  public long[] taxOfCharges() {
    long[] parts = new long[charges.size()];
    Map<TaxRate, Integer> last = new HashMap<>();
    Map<TaxRate, Long> left = new HashMap<>();
    taxes.forEach(sum -> left.put(sum.rate(), sum.tax()));
    for (int i = 0; i < parts.length; i++) {
      TaxedPriceComponent charge = charges.get(i);
      parts[i] = (charge.unitPrice() - charge.rate().net(charge.unitPrice())) * charge.quantity();
      left.merge(charge.rate(), -parts[i], Long::sum);
      if (charge.unitPrice() != 0) {
        last.put(charge.rate(), i);
      }
    }
    last.forEach((rate, at) -> parts[at] += left.getOrDefault(rate, 0L));
    return parts;
  }

  public long gross() {
    return taxes.stream().mapToLong(TaxSum::gross).sum();
  }
}
