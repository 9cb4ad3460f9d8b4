package io.seatkeeper.server.orders;

import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.orders.OrderBodies.Ticket;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The fields of the requests that open an order. */
public interface OrderTerms {
  @Nullable List<Ticket> items();

  @Nullable String presaleCode();

  @Nullable String code();

  @Nullable Boolean withoutFees();

  @Nullable Boolean complimentary();

  @Nullable Long payMillis();

  @Nullable String reference();

  @Nullable Map<String, String> metadata();

  @Nullable Map<String, String> source();

  /** Checks that the caller may set the fields, and resolves the labels. */
  default OrderOpener.OrderSpec toSpec(Exchange exchange, EventMetadata event, HoldToken token) {
    boolean withoutFees = Boolean.TRUE.equals(withoutFees());
    requireSecret(exchange, "withoutFees", withoutFees);
    boolean complimentary = Boolean.TRUE.equals(complimentary());
    requireSecret(exchange, "complimentary", complimentary);
    if (complimentary && code() != null) {
      throw Problems.fieldConflict("code", "complimentary");
    }
    requireSecret(exchange, "payMillis", payMillis() != null);
    requireSecret(exchange, "reference", reference() != null);
    requireSecret(exchange, "metadata", metadata() != null);
    return new OrderOpener.OrderSpec(
        token.lease().token(),
        OrderOpener.resolveItems(event, items()),
        presaleCode(),
        code(),
        complimentary,
        withoutFees,
        payMillis(),
        OrderMetadataMapper.toShopNote(reference(), metadata(), "", source()));
  }

  private static void requireSecret(Exchange exchange, String field, boolean given) {
    if (given && !exchange.credential().secret()) {
      throw Problem.of(
              ProblemCode.SECRET_KEY_NEEDED,
              "Only the organiser can set " + field + ". Use a secret key, or omit it.")
          .withPointer("/" + field)
          .toException();
    }
  }
}
