package io.seatkeeper.server.accounting.taxes;

import io.seatkeeper.server.accounting.taxes.TaxRequests.Rate;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Taxes;
import io.seatkeeper.server.accounting.taxes.TaxRequests.TypeRate;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tax rates of one event as they apply to an order.
 *
 * @param taxes null if none are set
 */
public record TaxRates(@Nullable Taxes taxes) {
  public TaxRate ticketRate(String ticketType) {
    if (taxes == null) {
      return TaxRate.UNSET;
    }
    for (TypeRate rate : Objects.requireNonNullElse(taxes.ticketTypes(), List.<TypeRate>of())) {
      if (rate.ticketType().equals(ticketType)) {
        return rate(rate.percent(), rate.reason());
      }
    }
    return rate(taxes.tickets());
  }

  public TaxRate feeRate() {
    if (taxes == null) {
      return TaxRate.UNSET;
    }
    return rate(Objects.requireNonNullElse(taxes.fees(), taxes.tickets()));
  }

  public List<BigDecimal> percents() {
    return taxes == null
        ? List.of()
        : Stream.concat(
                Stream.of(
                        taxes.tickets(), Objects.requireNonNullElse(taxes.fees(), taxes.tickets()))
                    .map(TaxRates::rate),
                Objects.requireNonNullElse(taxes.ticketTypes(), List.<TypeRate>of()).stream()
                    .map(type -> rate(type.percent(), type.reason())))
            .map(rate -> new BigDecimal(rate.percent()))
            .toList();
  }

  private static TaxRate rate(Rate rate) {
    return rate(rate.percent(), rate.reason());
  }

  private static TaxRate rate(String percent, @Nullable String reason) {
    return TaxRate.of(percent, Objects.requireNonNullElse(reason, ""));
  }
}
