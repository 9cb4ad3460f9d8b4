package io.seatkeeper.server.payment.unmatched;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The stored form and the response bodies of unmatched payments. */
public final class UnmatchedPaymentBodies {
  private UnmatchedPaymentBodies() {}

  /**
   * A stored payment.
   *
   * @param amount in minor units; null, like the currency, unless the purged order tells it
   * @param dismissed whether staff have dealt with it
   */
  @Json
  public record StoredUnmatchedPayment(
      String payment,
      String event,
      String order,
      boolean purged,
      @Nullable Long amount,
      @Nullable String currency,
      boolean dismissed) {
    static final StoredUnmatchedPayment NONE =
        new StoredUnmatchedPayment("", "", "", false, null, null, true);

    StoredUnmatchedPayment asDismissed() {
      return new StoredUnmatchedPayment(payment, event, order, purged, amount, currency, true);
    }
  }

  @Json
  @ResponseSchema
  public record UnmatchedPayment(
      @ApiDoc("The provider's reference.") String payment,
      String event,
      String order,
      @ApiDoc(
              "Whether the order's event was deleted permanently. Otherwise the order is unknown,"
                  + " and may belong to another installation that uses the same account.")
          boolean purged,
      @ApiDoc("In minor units; absent if only the provider knows it.") @Nullable Long amount,
      @Nullable String currency,
      @Nullable Integer currencyDigits,
      @ApiDoc(format = "date-time") String reportedAt) {}

  @Json
  @ResponseSchema
  public record UnmatchedPayments(List<UnmatchedPayment> items) {}
}
