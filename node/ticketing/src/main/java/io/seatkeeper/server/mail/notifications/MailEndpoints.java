package io.seatkeeper.server.mail.notifications;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.mail.notifications.MailRequests.MailRule;
import io.seatkeeper.server.mail.notifications.MailRequests.NewMail;
import io.seatkeeper.server.mail.notifications.MailRequests.Reminder;
import io.seatkeeper.server.mail.notifications.MailRequests.ShowReminder;
import io.seatkeeper.server.mail.notifications.MailRequests.WrittenTo;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;

/** Endpoints for emails to buyers that the organiser requests. */
public record MailEndpoints(
    OrderService orders,
    EventDetailsStore eventDetails,
    NotificationService notifications,
    EventReminders reminders) {
  private static final String REMINDER = "/v1/mails/reminder";
  private static final String EVENT_REMINDER = "/v1/events/{event}/mails/reminder";

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/orders/{order}/mails", ORDER, SECRET)
            .allowing(BOX_OFFICE)
            .accepting(NewMail.class)
            .returning(200, WrittenTo.class)
            .handle(this::mailBuyer),
        Route.post("/v1/events/{event}/mails", EVENT, SECRET)
            .accepting(NewMail.class)
            .returning(200, WrittenTo.class)
            .handle(this::mailAllBuyers),
        Route.get(REMINDER, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, MailRule.class)
            .handle(this::readReminder),
        Route.put(REMINDER, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(Reminder.class)
            .returning(200, MailRule.class)
            .handle(this::setReminder),
        Route.get(EVENT_REMINDER, EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, ShowReminder.class)
            .handle(this::readEventReminder),
        Route.put(EVENT_REMINDER, EVENT, SECRET)
            .accepting(Reminder.class)
            .returning(200, ShowReminder.class)
            .handle(this::setEventReminder),
        Route.delete(EVENT_REMINDER, EVENT, SECRET)
            .returning(204)
            .handle(this::removeEventReminder));
  }

  private ApiResponse mailBuyer(Exchange exchange) throws InterruptedException {
    String kind = exchange.body(NewMail.class).kind();
    notifications.requireMailServer();
    EventMetadata metadata = orders.events().find(exchange);
    LoadedOrder loadedOrder = orders.find(metadata, OrderAccess.pathReference(exchange));
    if (!loadedOrder.order().hasTickets()) {
      throw Problem.of(
              ProblemCode.TICKETS_NOT_READY,
              "Order %s has no tickets: it is not paid yet, or it was cancelled."
                  .formatted(loadedOrder.order().reference()))
          .toException();
    }
    if (!notifications.queueForOrder(loadedOrder, kind, minMailNumber(metadata, kind))) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "Order %s has no email address. Add one first."
                  .formatted(loadedOrder.order().reference()))
          .toException();
    }
    return recipientCountResponse(1);
  }

  private ApiResponse mailAllBuyers(Exchange exchange) throws InterruptedException {
    String kind = exchange.body(NewMail.class).kind();
    notifications.requireMailServer();
    EventMetadata metadata = orders.events().find(exchange);
    return recipientCountResponse(
        notifications
            .forEvents()
            .queueForEvent(metadata, kind, minMailNumber(metadata, kind), _ -> true));
  }

  /** Each revision of the event's details is announced once, even if the request is repeated. */
  private long minMailNumber(EventMetadata metadata, String kind) {
    return kind.equals(MailKinds.CHANGED)
        ? Math.max(
            1,
            eventDetails
                .documents()
                .editionOf(eventDetails.get(metadata.workspace(), metadata.key())))
        : 1;
  }

  private static ApiResponse recipientCountResponse(int buyers) {
    return ApiResponse.json(200, new WrittenTo(buyers));
  }

  private ApiResponse readReminder(Exchange exchange) {
    return reminderResponse(reminders.leadHours(exchange.credential().workspace()));
  }

  private ApiResponse setReminder(Exchange exchange) throws InterruptedException {
    Reminder reminder = exchange.body(Reminder.class);
    reminders.setLeadHours(exchange.credential().workspace(), reminder);
    return reminderResponse(reminder.hours());
  }

  private ApiResponse readEventReminder(Exchange exchange) {
    return reminderResponse(findEvent(exchange));
  }

  private ApiResponse setEventReminder(Exchange exchange) throws InterruptedException {
    Reminder reminder = exchange.body(Reminder.class);
    EventMetadata metadata = findEvent(exchange);
    reminders.setLeadHours(metadata, reminder);
    return reminderResponse(metadata);
  }

  private ApiResponse removeEventReminder(Exchange exchange) throws InterruptedException {
    reminders.removeOverride(findEvent(exchange));
    return ApiResponse.empty(204);
  }

  private EventMetadata findEvent(Exchange exchange) {
    EventMetadata metadata = orders.events().find(exchange);
    return metadata;
  }

  private ApiResponse reminderResponse(EventMetadata metadata) {
    return ApiResponse.json(
        200,
        new ShowReminder(
            reminders.leadHours(metadata),
            reminders.hasOverride(metadata),
            notifications.isMailEnabled()));
  }

  private ApiResponse reminderResponse(int hours) {
    return ApiResponse.json(200, new MailRule(hours, notifications.isMailEnabled()));
  }
}
