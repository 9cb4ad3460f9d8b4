package io.seatkeeper.server.mail.notifications;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.FailedAttemptLimiter;
import io.seatkeeper.server.mail.limits.MailGuard;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Person;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.ClientConnection;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.TrustedProxies;

/** Lets buyers request an email with links to their orders. */
public final class LostOrderEndpoint {
  /** Per network and minute. A whole school may share one network. */
  static final int MAX_REQUESTS = 10;

  private final MailGuard mailGuard;
  private final TimeSource time;
  private final OrderLinkRecovery linkRecovery;
  private final NotificationService notifications;
  private final TrustedProxies proxies;
  private final FailedAttemptLimiter limiter = new FailedAttemptLimiter(MAX_REQUESTS);

  public LostOrderEndpoint(
      OrderLinkRecovery linkRecovery,
      NotificationService notifications,
      TrustedProxies proxies,
      TimeSource time,
      MailGuard mailGuard) {
    this.linkRecovery = linkRecovery;
    this.notifications = notifications;
    this.proxies = proxies;
    this.time = time;
    this.mailGuard = mailGuard;
  }

  public Route route() {
    return Route.postUnkeyed("/v1/mails/orders", WORKSPACE, OPEN)
        .routedTo(CellRouting.broadcast())
        .accepting(Person.class)
        .returning(204)
        .handle(this::requestLinks);
  }

  private ApiResponse requestLinks(Exchange exchange) {
    String address = MailAddress.normalise(exchange.body(Person.class).mail());
    notifications.requireMailServer();
    ClientConnection connection = proxies.clientConnection(exchange.request());
    String caller = connection == null ? "nobody" : Long.toHexString(connection.network());
    int waitSeconds = limiter.waitSeconds(caller, time.nanos());
    boolean outsider = mailGuard.networkOf(exchange) != null;
    if (outsider && waitSeconds > 0) {
      throw Problems.tooManyRequests("Too many email requests from your IP address.", waitSeconds)
          .toException();
    }
    if (outsider) {
      limiter.recordFailure(caller, time.nanos());
    }
    mailGuard.admitRequest(exchange, address, null, null);
    if (!linkRecovery.requestLinks(address)) {
      throw Problems.overloaded(1).toException();
    }
    return ApiResponse.empty(204);
  }
}
