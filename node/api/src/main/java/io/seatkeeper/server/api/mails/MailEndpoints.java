package io.seatkeeper.server.api.mails;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.orders.OrderEndpoints;
import io.seatkeeper.server.api.orders.OrderService;
import io.seatkeeper.server.api.orders.OrderService.Found;
import io.seatkeeper.server.api.shows.EventDetailsStore;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.MailRule;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.NewMail;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.Reminder;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.ShowReminder;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.WrittenTo;
import io.seatkeeper.server.ticketing.ticket.TicketEligibility;
import io.vertx.core.http.HttpMethod;
import java.util.List;

/** Endpoints for emails to buyers that the organiser requests. */
public final class MailEndpoints {
  private static final String REMINDER = "/v1/mails/reminder";
  private static final String SHOW_REMINDER = "/v1/events/{event}/mails/reminder";
  private static final JsonBody<NewMail> NEW = JsonBody.of(NewMail.class);
  private static final JsonBody<Reminder> HOURS = JsonBody.of(Reminder.class);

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
        Route.change(
                HttpMethod.POST,
                "/v1/events/{event}/orders/{order}/mails",
                RouteAccess.SECRET,
                Endpoint.blocking(this::write))
            .allowing(BOX_OFFICE),
        Route.change(
            HttpMethod.POST,
            "/v1/events/{event}/mails",
            RouteAccess.SECRET,
            Endpoint.blocking(this::writeToAll)),
        Route.get(REMINDER, RouteAccess.SECRET, Endpoint.blocking(this::reminder))
            .allowing(READER, BOX_OFFICE),
        Route.put(REMINDER, RouteAccess.SECRET, Endpoint.blocking(this::setReminder)),
        Route.get(SHOW_REMINDER, RouteAccess.SECRET, Endpoint.blocking(this::showReminder))
            .allowing(READER, BOX_OFFICE),
        Route.put(SHOW_REMINDER, RouteAccess.SECRET, Endpoint.blocking(this::setShowReminder)),
        Route.delete(
            SHOW_REMINDER, RouteAccess.SECRET, Endpoint.blocking(this::forgetShowReminder)));
  }

  private ApiResponse write(Exchange exchange) throws InterruptedException {
    String kind = exchange.body(NEW).kind();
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
    String kind = exchange.body(NEW).kind();
    service.requireServer();
    EventMetadata metadata = orders.events().find(exchange);
    return answer(service.writeToAll(metadata, kind, leastNumber(metadata, kind), _ -> true));
  }

  /** Each change of a show is told once, also when somebody asks for it again. */
  private long leastNumber(EventMetadata metadata, String kind) {
    return kind.equals(NotificationService.CHANGED)
        ? Math.max(1, shows.of(metadata.workspace(), metadata.key()).revision())
        : 1;
  }

  private static ApiResponse answer(int buyers) {
    return ApiResponse.json(200, Json.type(WrittenTo.class), new WrittenTo(buyers));
  }

  private ApiResponse reminder(Exchange exchange) {
    return told(reminders.hours(exchange.credential().workspace()));
  }

  private ApiResponse setReminder(Exchange exchange) throws InterruptedException {
    Reminder reminder = exchange.body(HOURS);
    reminders.setHours(exchange.credential().workspace(), reminder);
    return told(reminder.hours());
  }

  private ApiResponse showReminder(Exchange exchange) {
    return told(event(exchange));
  }

  private ApiResponse setShowReminder(Exchange exchange) throws InterruptedException {
    Reminder reminder = exchange.body(HOURS);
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
        Json.type(ShowReminder.class),
        new ShowReminder(reminders.hours(metadata), reminders.hasOwn(metadata), service.sends()));
  }

  private ApiResponse told(int hours) {
    return ApiResponse.json(200, Json.type(MailRule.class), new MailRule(hours, service.sends()));
  }
}
