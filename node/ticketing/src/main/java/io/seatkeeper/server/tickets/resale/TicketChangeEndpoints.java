package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.mail.limits.MailGuard;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.StoredRecipient;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.tickets.TicketAccess;
import io.seatkeeper.server.tickets.TicketAccess.Holder;
import io.seatkeeper.server.tickets.TicketHolders;
import io.seatkeeper.server.tickets.TicketService;
import io.seatkeeper.server.tickets.resale.ResaleBodies.NewTransfer;
import io.seatkeeper.server.tickets.resale.ResaleBodies.TicketKey;
import io.seatkeeper.server.tickets.resale.ResaleBodies.Transfer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The endpoints that return and transfer single tickets. */
record TicketChangeEndpoints(
    OrderService orders,
    TicketAccess ticketAccess,
    TicketHolders holders,
    ReturnService returns,
    TransferService transfers,
    MailGuard mailGuard) {
  private static final String TICKET = "/v1/events/{event}/orders/{order}/tickets/{ticket}";

  List<Route> routes() {
    return List.of(
        Route.put(TICKET + "/return", ORDER, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .accepting(TicketKey.class)
            .returning(204)
            .handle(this::offerReturn),
        Route.delete(TICKET + "/return", ORDER, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(204)
            .handle(this::withdrawReturn),
        Route.put(TICKET + "/transfer", ORDER, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .accepting(NewTransfer.class)
            .returning(204)
            .handle(this::sendTransfer),
        Route.delete(TICKET + "/transfer", ORDER, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(204)
            .handle(this::cancelTransfer),
        Route.read(TICKET + "/transfer", ORDER, OPEN)
            .query("key")
            .returning(200, Transfer.class)
            .handle(this::readTransfer),
        Route.put(TICKET + "/transfer/acceptance", ORDER, OPEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(TicketKey.class)
            .returning(200, Transfer.class)
            .handle(this::acceptTransfer));
  }

  private ApiResponse offerReturn(Exchange exchange) throws InterruptedException {
    return noContentResponse(
        returns.offerForReturn(
            findAuthorisedTicket(exchange, exchange.body(TicketKey.class).key(), false)));
  }

  private ApiResponse withdrawReturn(Exchange exchange) throws InterruptedException {
    return noContentResponse(
        returns.withdraw(findAuthorisedTicket(exchange, exchange.linkKey(), false)));
  }

  private static ApiResponse noContentResponse(Reply reply) {
    return CommandDispatcher.withCausalToken(ApiResponse.empty(204), reply);
  }

  private ApiResponse sendTransfer(Exchange exchange) throws InterruptedException {
    NewTransfer body = exchange.body(NewTransfer.class);
    String mail = MailAddress.parseRequired(body.mail(), "/mail");
    OrderTicket ticket = findAuthorisedTicket(exchange, body.key(), true);
    mailGuard.admitRequest(
        exchange, mail, ticket.order().event(), ticket.order().order().reference());
    transfers.sendInvitation(
        ticket,
        mail,
        Objects.requireNonNullElse(body.language(), "en"),
        mailGuard.networkOf(exchange) == null);
    return ApiResponse.empty(204);
  }

  private ApiResponse cancelTransfer(Exchange exchange) throws InterruptedException {
    transfers.cancel(findAuthorisedTicket(exchange, exchange.linkKey(), true));
    return ApiResponse.empty(204);
  }

  private ApiResponse readTransfer(Exchange exchange) {
    LoadedOrder order = findOrder(exchange);
    return transferResponse(
        order, transfers.findInvitation(order, exchange.param("ticket"), exchange.linkKey()));
  }

  private ApiResponse acceptTransfer(Exchange exchange) throws InterruptedException {
    TicketKey body = exchange.body(TicketKey.class);
    String name =
        NormalizedText.stripInvisible(Objects.requireNonNullElse(body.name(), "").strip());
    if (NormalizedText.hasControls(name)) {
      throw Problems.invalidValue("/name", "Enter the name on one line.");
    }
    LoadedOrder order = findOrder(exchange);
    StoredRecipient invitation =
        transfers.findInvitation(order, exchange.param("ticket"), body.key());
    transfers.accept(order, invitation, name);
    return transferResponse(orders.find(order.event(), order.order().reference()), invitation);
  }

  private ApiResponse transferResponse(LoadedOrder order, StoredRecipient invitation) {
    return ApiResponse.json(200, transfers.describe(order, invitation.recipient()));
  }

  private LoadedOrder findOrder(Exchange exchange) {
    return orders.findLatest(orders.events().find(exchange), OrderAccess.pathReference(exchange));
  }

  /**
   * The valid ticket that a request names. The link to one of the buyer's own tickets gives no
   * right to dispose of it.
   *
   * @param byRecipient whether the recipient of a transfer may ask too
   */
  private OrderTicket findAuthorisedTicket(
      Exchange exchange, @Nullable String key, boolean byRecipient) throws InterruptedException {
    EventMetadata event = orders.events().find(exchange);
    String name = exchange.param("ticket");
    String reference = OrderAccess.pathReference(exchange);
    Holder holder = ticketAccess.authorise(exchange, event, reference, name, key);
    // Another node may just have stored an invitation.
    transfers.catchUp(event);
    LoadedOrder order = findOrder(exchange);
    OrderTicket ticket =
        OrderTicket.find(
            order,
            holders,
            candidate ->
                TicketAccess.matchesName(order.order(), candidate.place(), event.number(), name));
    if (ticket == null || ticket.place().event() != event.number()) {
      throw TicketService.unknownTicket(name);
    }
    boolean received = ticket.held().transferred();
    if (received && (holder == Holder.ORDER_KEY || !byRecipient)) {
      throw Problem.of(Rejection.TICKET_TRANSFERRED, reference).toException();
    }
    if (!received && holder == Holder.TICKET_KEY) {
      throw Problem.of(
              ProblemCode.ORDER_KEY_NEEDED,
              "Only the buyer can return or transfer this ticket. Send the order's key.")
          .withField("key")
          .toException();
    }
    return ticket;
  }
}
