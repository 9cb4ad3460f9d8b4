package io.seatkeeper.server.api.shop.buyers;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.shop.mailguard.MailGuard;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.mails.OrderLinkRecovery;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.ClientConnection;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.TrustedProxies;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.Person;

/** Lets buyers request an email with links to their orders. */
public final class LostOrderEndpoint {
  /** Per network and minute. A whole school may share one network. */
  static final int MAX_ASKED = 10;

  private final MailGuard guard;
  private final TimeSource time;
  private final OrderLinkRecovery lost;
  private final NotificationService service;
  private final TrustedProxies proxies;
  private final FailedAttemptLimiter limiter = new FailedAttemptLimiter(MAX_ASKED);

  public LostOrderEndpoint(
      OrderLinkRecovery lost,
      NotificationService service,
      TrustedProxies proxies,
      TimeSource time,
      MailGuard guard) {
    this.lost = lost;
    this.service = service;
    this.proxies = proxies;
    this.time = time;
    this.guard = guard;
  }

  public Route route() {
    return Route.postUnkeyed("/v1/mails/orders", WORKSPACE, OPEN)
        .accepting(Person.class)
        .returning(204)
        .handle(this::ask);
  }

  private ApiResponse ask(Exchange exchange) {
    String address = MailAddress.typed(exchange.body(Person.class).mail());
    service.requireServer();
    ClientConnection connection = proxies.connection(exchange.request());
    String caller = connection == null ? "nobody" : Long.toHexString(connection.network());
    int waitSeconds = limiter.waitSeconds(caller, time.nanos());
    boolean outsider = guard.networkOf(exchange) != null;
    if (outsider && waitSeconds > 0) {
      throw Problem.of(
              ProblemCode.TOO_MANY_REQUESTS,
              "Too many email requests from your IP address. Try again in "
                  + waitSeconds
                  + " seconds.")
          .retryAfter(waitSeconds)
          .thrown();
    }
    if (outsider) {
      limiter.wrong(caller, time.nanos());
    }
    guard.admit(exchange, address, null, null);
    if (!lost.ask(address)) {
      throw Problems.overloaded(1).thrown();
    }
    return ApiResponse.empty(204);
  }
}
