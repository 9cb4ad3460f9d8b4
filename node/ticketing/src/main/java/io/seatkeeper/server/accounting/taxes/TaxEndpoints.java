package io.seatkeeper.server.accounting.taxes;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.server.accounting.taxes.TaxHistory.TaxVersion;
import io.seatkeeper.server.accounting.taxes.TaxRequests.KeptTaxes;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Rate;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Taxes;
import io.seatkeeper.server.accounting.taxes.TaxRequests.TypeRate;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints for the tax included in an event's prices, which anyone can read and the organiser
 * sets.
 */
public record TaxEndpoints(EventDirectory events, TaxStore store) {
  private static final String PATH = "/v1/events/{event}/taxes";

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, EVENT, OPEN).returning(200, KeptTaxes.class).handle(this::read),
        Route.put(PATH, EVENT, SECRET)
            .accepting(Taxes.class)
            .returning(200, KeptTaxes.class)
            .handle(this::set));
  }

  private ApiResponse read(Exchange exchange) {
    return taxesResponse(events.find(exchange));
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    Taxes taxes = exchange.body(Taxes.class);
    EventMetadata metadata = events.find(exchange);
    validateTaxes(taxes);
    store.setTaxes(metadata, taxes);
    return taxesResponse(metadata);
  }

  private ApiResponse taxesResponse(EventMetadata metadata) {
    TaxVersion latest = store.historyOf(metadata.workspace(), metadata.number()).latest();
    return ApiResponse.json(
        200,
        latest == null
            ? new KeptTaxes(metadata.key(), null, null)
            : new KeptTaxes(metadata.key(), latest.since(), latest.taxes()));
  }

  private static void validateTaxes(Taxes taxes) {
    validateRate("/tickets", taxes.tickets().percent(), taxes.tickets().reason());
    Rate fees = taxes.fees();
    if (fees != null) {
      validateRate("/fees", fees.percent(), fees.reason());
    }
    List<TypeRate> types = Objects.requireNonNullElse(taxes.ticketTypes(), List.of());
    Set<String> seenTypes = new HashSet<>();
    for (int i = 0; i < types.size(); i++) {
      TypeRate type = types.get(i);
      String place = "/ticketTypes/" + i;
      validateRate(place, type.percent(), type.reason());
      if (!seenTypes.add(type.ticketType())) {
        throw Problems.invalidValue(
            place + "/ticketType",
            "The ticket type " + type.ticketType() + " has two rates. Specify only one.");
      }
    }
  }

  private static void validateRate(String place, String percent, @Nullable String reason) {
    if (!TaxRate.isPercent(percent)) {
      throw Problems.invalidValue(
          place + "/percent",
          "The rate must be a percentage below 100, as a string with at most three decimal"
              + " places, such as 7 or 8.875.");
    }
    if (TaxRate.isZero(percent) && (reason == null || reason.isBlank())) {
      throw Problems.invalidValue(
          place + "/reason",
          "Specify why no tax is due, such as the law that exempts the ticket. The reason is"
              + " printed on receipts.");
    }
  }
}
