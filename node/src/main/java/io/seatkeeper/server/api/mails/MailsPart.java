package io.seatkeeper.server.api.mails;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.money.MoneyPart;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.texts.TextsPart;
import io.seatkeeper.server.api.tickets.Evenings;
import io.seatkeeper.server.api.tickets.TicketsPart;
import io.seatkeeper.server.people.MailBook;
import io.seatkeeper.server.people.MailRequests.Reminder;
import io.seatkeeper.server.people.PeopleBook;
import java.time.Duration;

/** Mails to buyers. */
public final class MailsPart extends ApiPart {
  public final MailDesk desk;
  public final LostOrders lost;

  /**
   * The part that sends mails.
   *
   * @param handover how long a node that begins to send mail leaves it to the one before
   */
  public MailsPart(
      Ground ground,
      ShowsPart shows,
      TextsPart texts,
      OrdersPart part,
      MoneyPart money,
      TicketsPart tickets,
      Duration handover) {
    OrderBook orders = part.orders;
    PeopleBook people = ground.people();
    MailBook book = new MailBook(people, ground.time());
    desk = new MailDesk(orders, people, book, part.times, ground.mail());
    PaperFolder<Reminder> hours = ground.papers("reminder/", Reminder.class, new Reminder(0));
    keeps(hours);
    Reminders reminders =
        new Reminders(
            ground.events(), shows.book, shows.calledOff, people, desk, hours, ground.time());
    answers(new MailEndpoints(orders, shows.book, desk, reminders).routes());
    lost = new LostOrders(ground.shards(), orders, people, book, ground.time());
    Outbox outbox =
        new Outbox(
            ground.mail(),
            settings ->
                new LetterWriter(
                    orders,
                    tickets.tickets,
                    money.ways,
                    new Evenings(ground.past(), shows.book, shows.calledOff),
                    people,
                    texts.texts.pages(),
                    settings,
                    new OrdersLetter(lost, shows.book, texts.texts.pages(), settings),
                    shows.profiles));
    Postman postman = new Postman(book, outbox, handover, ground.time());
    MailRound round =
        new MailRound(ground.shards(), orders, people, desk, reminders, postman, ground.time());
    ends(round::close);
    repeats(round::start);
    repeats(lost::start);
    MailMeters.watch(ground.meters(), postman);
  }
}
