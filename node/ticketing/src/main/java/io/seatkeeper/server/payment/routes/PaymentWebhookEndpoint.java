package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.Route.Step;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.route.RequestBody;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Receives webhooks from payment providers, authenticated by their signature. */
public record PaymentWebhookEndpoint(Providers providers) {
  @io.avaje.jsonb.Json
  @ResponseSchema
  record Received(boolean received) {}

  public Route route() {
    return Route.postUnkeyed("/v1/payments/webhook", WORKSPACE, OPEN)
        .routedTo(CellRouting.merging(Received.class, List::getFirst))
        .purchaseStep(Step.REPORTS)
        .accepting(
            new Content.Inline(
                Content.JSON, Map.of("type", "object", "additionalProperties", true)),
            RequestBody.DEFAULT_MAX_BYTES)
        .returning(200, Received.class)
        .handleOnLoop(this::receive);
  }

  private void receive(Exchange exchange) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    exchange.request().headers().forEach(header -> headers.put(header.getKey(), header.getValue()));
    exchange.offload(() -> dispatchToProviders(exchange, headers), exchange::respond);
  }

  private ApiResponse dispatchToProviders(Exchange exchange, Map<String, String> headers)
      throws Exception {
    byte[] body;
    try (InputStream in = exchange.body().open()) {
      body = in.readAllBytes();
    }
    String fault = "This node has no payment provider.";
    for (PaymentProvider provider : providers.all()) {
      fault = provider.hear(headers::get, body);
      if (fault == null) {
        return ApiResponse.json(200, new Received(true));
      }
    }
    throw Problem.of(ProblemCode.WEBHOOK_INVALID, fault).toException();
  }
}
