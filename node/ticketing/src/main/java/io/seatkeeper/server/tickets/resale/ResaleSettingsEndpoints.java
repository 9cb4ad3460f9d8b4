package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.core.waitinglist.WaitingListView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.ResalePolicy;
import io.seatkeeper.server.tickets.ResalePolicy.ResaleSettings;
import io.seatkeeper.server.tickets.resale.ResaleBodies.CategoryDemand;
import io.seatkeeper.server.tickets.resale.ResaleBodies.ListDemand;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The organiser's settings and report for the waiting list, returns and transfers. */
record ResaleSettingsEndpoints(
    ActiveMailServer mailServer,
    EventDirectory events,
    ResalePolicy policy,
    WaitingListService service) {
  private static final String PATH = "/v1/events/{event}/resale";

  List<Route> routes() {
    return List.of(
        Route.read(PATH, EVENT, SECRET)
            .allowing(KeyRole.READER, KeyRole.BOX_OFFICE)
            .returning(200, ResaleSettings.class)
            .handle(this::read),
        Route.put(PATH, EVENT, SECRET)
            .accepting(ResaleSettings.class)
            .returning(200, ResaleSettings.class)
            .handle(this::set),
        Route.read("/v1/events/{event}/waiting-list/demand", EVENT, SECRET)
            .allowing(KeyRole.READER, KeyRole.BOX_OFFICE)
            .returning(200, ListDemand.class)
            .handle(this::readDemand));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    return ApiResponse.json(200, policy.store().get(event.workspace(), event.key()).record());
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    ResaleSettings settings = exchange.body(ResaleSettings.class);
    EventMetadata event = events.find(exchange);
    Reply reply =
        policy
            .store()
            .store(event.workspace(), event.key(), DocumentCommand.ANY_REVISION, settings);
    service.applySettings(event);
    return CommandDispatcher.withCausalToken(ApiResponse.json(200, settings), reply);
  }

  private ApiResponse readDemand(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    ResalePolicy.EffectiveSettings current = policy.currentSettings(event);
    List<TicketChange> changes =
        service.readEvent(event, (view, eventView) -> view.orders(eventView.event())).stream()
            .flatMap(order -> order.annotations().tickets().changes().stream())
            .filter(change -> change.event() == event.number())
            .toList();
    boolean payable = service.canBePaid(event);
    ListDemand demand =
        service.readEvent(
            event,
            (view, eventView) -> {
              WaitingListView list = eventView.waitingList();
              List<CategoryDemand> categories = demandByCategory(view, eventView);
              return new ListDemand(
                  WaitingListEndpoints.listState(current),
                  offerBlockReason(view, eventView, current, categories, payable),
                  list.count(Status.WAITING),
                  list.count(Status.ALLOCATED) + list.count(Status.OFFERED),
                  list.count(Status.PURCHASED),
                  list.count(Status.EXPIRED) + list.count(Status.DECLINED),
                  categories,
                  eventView.returnOffers().size(),
                  countActions(changes, TicketAction.RESELL),
                  countActions(changes, TicketAction.TRANSFER),
                  mailServer.isEnabled());
            });
    return ApiResponse.json(200, demand);
  }

  private static int countActions(List<TicketChange> changes, TicketAction action) {
    return (int) changes.stream().filter(change -> change.action() == action).count();
  }

  private static List<CategoryDemand> demandByCategory(ShardView view, EventView event) {
    List<Category> categories = event.venue().categories();
    int[] setAside = new int[categories.size()];
    TokenView token = view.token(event.waitingList().header().holdToken());
    for (Selection selection : token == null ? List.<Selection>of() : token.selections()) {
      for (int i = 0; selection.event() == event.event() && i < selection.size(); i++) {
        setAside[event.venue().object(selection.object(i)).category()] += selection.quantity(i);
      }
    }
    return IntStream.range(0, categories.size())
        .mapToObj(i ->
            new CategoryDemand(
                categories.get(i).key(),
                categories.get(i).label(),
                event.waitingList().ticketsWanted(categories.get(i).key()),
                setAside[i]))
        .toList();
  }

  private static @Nullable String offerBlockReason(
      ShardView view,
      EventView event,
      ResalePolicy.EffectiveSettings current,
      List<CategoryDemand> categories,
      boolean payable) {
    WaitingListView list = event.waitingList();
    boolean onSale = payable && event.sale().state() == SaleState.ON_SALE;
    if (list.count(Status.ALLOCATED) > 0) {
      boolean buyable =
          list.offers().stream()
              .anyMatch(entry ->
                  entry.status() == Status.ALLOCATED
                      && new OfferQuotes(view, event, entry.token()).quote() != null);
      return onSale && buyable ? "mail" : "not-on-sale";
    }
    if (list.count(Status.WAITING) == 0) {
      return null;
    }
    if (current.mode() != Mode.OPEN) {
      return current.mode().name().toLowerCase(Locale.ROOT);
    }
    if (!onSale) {
      return "not-on-sale";
    }
    return categories.stream().anyMatch(category -> category.setAside() > 0)
        ? "no-fit"
        : "no-places";
  }
}
