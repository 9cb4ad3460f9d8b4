package io.seatkeeper.server.api.mails;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderBook.Found;
import io.seatkeeper.server.api.orders.OrderEndpoints;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.people.MailRequests.MailRule;
import io.seatkeeper.server.people.MailRequests.NewMail;
import io.seatkeeper.server.people.MailRequests.Reminder;
import io.seatkeeper.server.people.MailRequests.ShowReminder;
import io.seatkeeper.server.people.MailRequests.WrittenTo;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.ticket.TicketRule;
import io.vertx.core.http.HttpMethod;
import java.util.List;

/** Mails to buyers that the organiser asks for. */
public final class MailEndpoints {
  private static final String REMINDER = "/v1/mails/reminder";
  private static final String SHOW_REMINDER = "/v1/events/{event}/mails/reminder";
  private static final JsonBody<NewMail> NEW = JsonBody.of(NewMail.class);
  private static final JsonBody<Reminder> HOURS = JsonBody.of(Reminder.class);

  private final OrderBook orders;
  private final ShowBook shows;
  private final MailDesk desk;
  private final Reminders reminders;

  public MailEndpoints(OrderBook orders, ShowBook shows, MailDesk desk, Reminders reminders) {
    this.orders = orders;
    this.shows = shows;
    this.desk = desk;
    this.reminders = reminders;
  }

  public List<Route> routes() {
    return List.of(
        Route.change(
                HttpMethod.POST,
                "/v1/events/{event}/orders/{order}/mails",
                Access.SECRET,
                Endpoint.blocking(this::write))
            .allowing(BOX_OFFICE),
        Route.change(
            HttpMethod.POST,
            "/v1/events/{event}/mails",
            Access.SECRET,
            Endpoint.blocking(this::writeToAll)),
        Route.get(REMINDER, Access.SECRET, Endpoint.blocking(this::reminder))
            .allowing(READER, BOX_OFFICE),
        Route.put(REMINDER, Access.SECRET, Endpoint.blocking(this::setReminder)),
        Route.get(SHOW_REMINDER, Access.SECRET, Endpoint.blocking(this::showReminder))
            .allowing(READER, BOX_OFFICE),
        Route.put(SHOW_REMINDER, Access.SECRET, Endpoint.blocking(this::setShowReminder)),
        Route.delete(SHOW_REMINDER, Access.SECRET, Endpoint.blocking(this::forgetShowReminder)));
  }

  private Answer write(Exchange exchange) throws InterruptedException {
    String kind = exchange.body(NEW).kind();
    desk.requireServer();
    KnownEvent event = orders.events().find(exchange);
    Found found = orders.find(event, OrderEndpoints.reference(exchange));
    if (!TicketRule.hasTickets(found.order())) {
      throw Problem.of(
              ProblemCode.TICKETS_NOT_READY,
              "Order %s has no tickets: it is not paid yet, or it was cancelled."
                  .formatted(found.order().reference()))
          .thrown();
    }
    if (!desk.write(found, kind, leastNumber(event, kind))) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "Nobody has said a mail address for order %s. Add one first."
                  .formatted(found.order().reference()))
          .thrown();
    }
    return answer(1);
  }

  private Answer writeToAll(Exchange exchange) throws InterruptedException {
    String kind = exchange.body(NEW).kind();
    desk.requireServer();
    KnownEvent event = orders.events().find(exchange);
    return answer(desk.writeToAll(event, kind, leastNumber(event, kind), _ -> true));
  }

  /** Each change of a show is told once, also when somebody asks for it again. */
  private long leastNumber(KnownEvent event, String kind) {
    return kind.equals(MailDesk.CHANGED)
        ? Math.max(1, shows.of(event.workspace(), event.key()).revision())
        : 1;
  }

  private static Answer answer(int buyers) {
    return Answer.json(200, Json.type(WrittenTo.class), new WrittenTo(buyers));
  }

  private Answer reminder(Exchange exchange) {
    return told(reminders.hours(exchange.credential().workspace()));
  }

  private Answer setReminder(Exchange exchange) throws InterruptedException {
    Reminder reminder = exchange.body(HOURS);
    reminders.setHours(exchange.credential().workspace(), reminder);
    return told(reminder.hours());
  }

  private Answer showReminder(Exchange exchange) {
    return told(event(exchange));
  }

  private Answer setShowReminder(Exchange exchange) throws InterruptedException {
    Reminder reminder = exchange.body(HOURS);
    KnownEvent event = event(exchange);
    reminders.setHours(event, reminder);
    return told(event);
  }

  private Answer forgetShowReminder(Exchange exchange) throws InterruptedException {
    reminders.forgetHours(event(exchange));
    return Answer.empty(204);
  }

  private KnownEvent event(Exchange exchange) {
    KnownEvent event = orders.events().find(exchange);
    return event;
  }

  private Answer told(KnownEvent event) {
    return Answer.json(
        200,
        Json.type(ShowReminder.class),
        new ShowReminder(reminders.hours(event), reminders.hasOwn(event), desk.sends()));
  }

  private Answer told(int hours) {
    return Answer.json(200, Json.type(MailRule.class), new MailRule(hours, desk.sends()));
  }
}
