package io.seatkeeper.server.api.buyers;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.mails.LostOrders;
import io.seatkeeper.server.api.mails.MailDesk;
import io.seatkeeper.server.auth.LoginTries;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.ClientConnection;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.TrustedProxies;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.people.MailAddress;
import io.seatkeeper.server.people.PeopleRequests.Person;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;

/** Where buyers ask for a mail with the links to their orders. */
public final class LostOrderEndpoint {
  /** So many addresses somebody may type in a minute: a whole school may be behind one network. */
  static final int MOST_ASKED = 10;

  private static final JsonBody<Person> PERSON = JsonBody.of(Person.class);

  private final TimeSource time;
  private final LostOrders lost;
  private final MailDesk desk;
  private final TrustedProxies proxies;
  private final LoginTries tries = new LoginTries(MOST_ASKED);

  public LostOrderEndpoint(
      LostOrders lost, MailDesk desk, TrustedProxies proxies, TimeSource time) {
    this.time = time;
    this.lost = lost;
    this.desk = desk;
    this.proxies = proxies;
  }

  public Route route() {
    return Route.ask("/v1/mails/orders", Access.OPEN, Endpoint.blocking(this::ask));
  }

  private Answer ask(Exchange exchange) {
    String address = MailAddress.typed(exchange.body(PERSON).mail());
    desk.requireServer();
    ClientConnection connection = proxies.connection(exchange.request());
    String caller = connection == null ? "nobody" : Long.toHexString(connection.network());
    int waitSeconds = tries.waitSeconds(caller, time.nanos());
    if (waitSeconds > 0) {
      throw Problem.of(
              ProblemCode.TOO_MANY_REQUESTS,
              "Too many mails were asked for from your address. Try again in "
                  + waitSeconds
                  + " seconds.")
          .retryAfter(waitSeconds)
          .thrown();
    }
    tries.wrong(caller, time.nanos());
    if (!lost.ask(address)) {
      throw Problems.overloaded(1).thrown();
    }
    return Answer.empty(204);
  }
}
