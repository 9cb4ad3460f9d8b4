package io.seatkeeper.server.api.shop.tickets;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.inventory.context.EventArchive;
import io.seatkeeper.server.api.shop.orders.OrderEndpoints;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.ticketing.ticket.TicketBodies.TicketHolder;
import io.seatkeeper.server.ticketing.ticket.TicketBodies.TicketHolderList;
import io.seatkeeper.server.ticketing.ticket.TicketBodies.TicketResale;
import io.seatkeeper.server.ticketing.ticket.TicketEligibility;
import io.seatkeeper.server.ticketing.ticket.TicketPlace;
import io.seatkeeper.server.ticketing.ticket.TicketPlaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Lists an order's tickets with their states and holders, for staff. */
record TicketHolderEndpoint(
    OrderService orders,
    EventArchive events,
    TicketPlaceLookup places,
    TicketHolders holders,
    TicketAccess access) {

  Route route() {
    return Route.read("/v1/events/{event}/orders/{order}/holders", ORDER, SECRET)
        .allowing(KeyRole.BOX_OFFICE)
        .returning(200, TicketHolderList.class)
        .handle(this::list);
  }

  private ApiResponse list(Exchange exchange) {
    String reference = OrderEndpoints.pathReference(exchange);
    LoadedOrder found = orders.find(orders.findEvent(exchange, reference), reference);
    OrderView order = found.order();
    List<TicketHolder> items = new ArrayList<>();
    for (HeldTicket ticket :
        TicketEligibility.hasTickets(order)
            ? holders.ticketsOf(found.event().shard(), order)
            : List.<HeldTicket>of()) {
      findEvent(found, ticket.place())
          .ifPresent(
              event ->
                  items.add(
                      new TicketHolder(
                          ticket.place().name(),
                          reference + "-" + ticket.number(),
                          event.key(),
                          event.labelsOf(ticket.place().object()).label(),
                          Objects.requireNonNullElse(
                              access.resaleStatus(
                                  order, event.key(), ticket, TicketAccess.Holder.STAFF),
                              new TicketResale(ticket.state(), false, false, null)),
                          ticket.recipientName(),
                          ticket.recipientMail(),
                          ticket.invitations().stream()
                              .map(each -> each.recipient().mail())
                              .findFirst()
                              .orElse(""))));
    }
    for (TicketChange resale : order.annotations().tickets().changesOf(TicketAction.RESELL)) {
      TicketPlace place =
          new TicketPlace(resale.event(), resale.object(), resale.ordinal(), resale.ticketType());
      findEvent(found, place)
          .ifPresent(
              event ->
                  items.add(
                      new TicketHolder(
                          place.name(),
                          resoldTicketNumber(found, resale, place),
                          event.key(),
                          event.labelsOf(place.object()).label(),
                          new TicketResale("resold", false, false, null),
                          "",
                          "",
                          "")));
    }
    return ApiResponse.json(200, new TicketHolderList(items));
  }

  /** The ticket that ended an order is still in its lines. */
  private String resoldTicketNumber(LoadedOrder found, TicketChange resale, TicketPlace place) {
    TicketPlaces all = places.placesOf(found.event().shard(), found.order());
    int at = all.places().indexOf(place);
    int number =
        all.resold().getOrDefault(resale.corrections(), at < 0 ? 0 : all.numbers().get(at));
    return found.order().reference() + (number == 0 ? "" : "-" + number);
  }

  private Optional<TicketEventDetails> findEvent(LoadedOrder found, TicketPlace place) {
    return Optional.ofNullable(
        events.readUnpurged(found.event().shard(), place.event(), TicketEventDetails::of));
  }
}
