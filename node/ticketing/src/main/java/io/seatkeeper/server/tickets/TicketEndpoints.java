package io.seatkeeper.server.tickets;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.tickets.TicketBodies.PublicTicketKey;
import io.seatkeeper.server.tickets.TicketBodies.Tickets;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.TicketTexts;
import java.util.List;
import java.util.Objects;

/**
 * Endpoints that serve tickets to holders of the order key or a ticket key, and the key that
 * verifies them.
 */
public record TicketEndpoints(TicketService service, PageTexts texts) {
  private static final String ALGORITHM = "ECDSA P-256 SHA-256";

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/orders/{order}/tickets", ORDER, OPTIONAL)
            .allowing(READER, BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key", "ticket", Route.AFTER)
            .returning(200, Tickets.class)
            .handle(exchange -> ApiResponse.json(200, service.read(exchange))),
        Route.read("/v1/events/{event}/orders/{order}/tickets.pdf", ORDER, OPTIONAL)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key", "ticket", Route.AFTER, "lang", "paper")
            .returning(200, Content.PDF)
            .handle(this::renderPdf),
        Route.get("/v1/ticket-key", WORKSPACE, PUBLIC)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .returning(200, PublicTicketKey.class)
            .handle(this::publicKey));
  }

  private ApiResponse renderPdf(Exchange exchange) {
    Tickets tickets = service.read(exchange);
    requirePrintable(tickets);
    if (tickets.tickets().isEmpty() && tickets.transferred() != null) {
      throw Problem.of(Rejection.TICKET_TRANSFERRED, tickets.order()).toException();
    }
    String language = Objects.requireNonNullElse(exchange.query("lang"), "en");
    byte[] pdf =
        new TicketPdf(
                new TicketTexts(texts, language), service.letterhead(exchange), service::poster)
            .print(tickets.tickets(), service.buyerName(exchange, tickets), isRollPaper(exchange));
    return ApiResponse.of(200, "application/pdf", pdf)
        .withHeader("content-disposition", "inline; filename=\"tickets.pdf\"");
  }

  private static void requirePrintable(Tickets tickets) {
    String reason =
        switch (tickets.state()) {
          case VALID -> null;
          case UNPAID ->
              "Order %s is not paid yet. Tickets will be available once payment is received."
                  .formatted(tickets.order());
          case CANCELLED ->
              "Nothing is booked under %s any more, so there is nothing to print."
                  .formatted(tickets.order());
        };
    if (reason != null) {
      throw Problem.of(ProblemCode.TICKETS_NOT_READY, reason).toException();
    }
  }

  private ApiResponse publicKey(Exchange exchange) {
    List<TicketBodies.VerificationKey> keys =
        service.verificationKeys(exchange.credential().workspace());
    return ApiResponse.json(200, new PublicTicketKey(ALGORITHM, keys.getFirst().publicKey(), keys));
  }

  private static boolean isRollPaper(Exchange exchange) {
    String paper = Objects.requireNonNullElse(exchange.query("paper"), "a4");
    if (!paper.equals("a4") && !paper.equals("roll")) {
      throw Problems.invalidQuery("paper", "The parameter paper must be a4 or roll.");
    }
    return paper.equals("roll");
  }
}
