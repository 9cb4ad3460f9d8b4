package io.seatkeeper.server.api.shop.mails;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.shop.orders.OrderEndpoints;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.MailRule;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.NewMail;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.Reminder;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.ShowReminder;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.WrittenTo;
import io.seatkeeper.server.ticketing.ticket.TicketEligibility;
import java.util.List;

/** Endpoints for emails to buyers that the organiser requests. */
public final class MailEndpoints {
  private static final String REMINDER = "/v1/mails/reminder";
  private static final String SHOW_REMINDER = "/v1/events/{event}/mails/reminder";

  private final OrderService orders;
  private final EventDetailsStore shows;
  private final NotificationService service;
  private final EventReminders reminders;

  public MailEndpoints(
      OrderService orders,
      EventDetailsStore shows,
      NotificationService service,
      EventReminders reminders) {
    this.orders = orders;
    this.shows = shows;
    this.service = service;
    this.reminders = reminders;
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/orders/{order}/mails", ORDER, SECRET)
            .allowing(BOX_OFFICE)
            .accepting(NewMail.class)
            .returning(200, WrittenTo.class)
            .handle(this::write),
        Route.post("/v1/events/{event}/mails", EVENT, SECRET)
            .accepting(NewMail.class)
            .returning(200, WrittenTo.class)
            .handle(this::writeToAll),
        Route.get(REMINDER, WORKSPACE, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, MailRule.class)
            .handle(this::reminder),
        Route.put(REMINDER, WORKSPACE, SECRET)
            .accepting(Reminder.class)
            .returning(200, MailRule.class)
            .handle(this::setReminder),
        Route.get(SHOW_REMINDER, EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, ShowReminder.class)
            .handle(this::showReminder),
        Route.put(SHOW_REMINDER, EVENT, SECRET)
            .accepting(Reminder.class)
            .returning(200, ShowReminder.class)
            .handle(this::setShowReminder),
        Route.delete(SHOW_REMINDER, EVENT, SECRET).returning(204).handle(this::forgetShowReminder));
  }

  private ApiResponse write(Exchange exchange) throws InterruptedException {
    String kind = exchange.body(NewMail.class).kind();
    service.requireServer();
    EventMetadata metadata = orders.events().find(exchange);
    Found found = orders.find(metadata, OrderEndpoints.reference(exchange));
    if (!TicketEligibility.hasTickets(found.order())) {
      throw Problem.of(
              ProblemCode.TICKETS_NOT_READY,
              "Order %s has no tickets: it is not paid yet, or it was cancelled."
                  .formatted(found.order().reference()))
          .thrown();
    }
    if (!service.write(found, kind, leastNumber(metadata, kind))) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "Order %s has no email address. Add one first.".formatted(found.order().reference()))
          .thrown();
    }
    return answer(1);
  }

  private ApiResponse writeToAll(Exchange exchange) throws InterruptedException {
    String kind = exchange.body(NewMail.class).kind();
    service.requireServer();
    EventMetadata metadata = orders.events().find(exchange);
    return answer(service.writeToAll(metadata, kind, leastNumber(metadata, kind), _ -> true));
  }

  /** Each revision of the event's details is announced once, even if the request is repeated. */
  private long leastNumber(EventMetadata metadata, String kind) {
    return kind.equals(NotificationService.CHANGED)
        ? Math.max(1, shows.of(metadata.workspace(), metadata.key()).revision())
        : 1;
  }

  private static ApiResponse answer(int buyers) {
    return ApiResponse.json(200, new WrittenTo(buyers));
  }

  private ApiResponse reminder(Exchange exchange) {
    return told(reminders.hours(exchange.credential().workspace()));
  }

  private ApiResponse setReminder(Exchange exchange) throws InterruptedException {
    Reminder reminder = exchange.body(Reminder.class);
    reminders.setHours(exchange.credential().workspace(), reminder);
    return told(reminder.hours());
  }

  private ApiResponse showReminder(Exchange exchange) {
    return told(event(exchange));
  }

  private ApiResponse setShowReminder(Exchange exchange) throws InterruptedException {
    Reminder reminder = exchange.body(Reminder.class);
    EventMetadata metadata = event(exchange);
    reminders.setHours(metadata, reminder);
    return told(metadata);
  }

  private ApiResponse forgetShowReminder(Exchange exchange) throws InterruptedException {
    reminders.forgetHours(event(exchange));
    return ApiResponse.empty(204);
  }

  private EventMetadata event(Exchange exchange) {
    EventMetadata metadata = orders.events().find(exchange);
    return metadata;
  }

  private ApiResponse told(EventMetadata metadata) {
    return ApiResponse.json(
        200,
        new ShowReminder(reminders.hours(metadata), reminders.hasOwn(metadata), service.sends()));
  }

  private ApiResponse told(int hours) {
    return ApiResponse.json(200, new MailRule(hours, service.sends()));
  }
}
