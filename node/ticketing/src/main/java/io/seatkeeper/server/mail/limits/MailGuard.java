package io.seatkeeper.server.mail.limits;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.mail.limits.MailAllowances.Limit;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ClientConnection;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.RequestValidator;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import java.net.Inet6Address;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Limits the emails that anybody can cause without a secret key. An address stops counting once its
 * owner confirms it, so a real crowd does not reach the limits. Each node counts the hourly limits
 * in memory.
 */
public final class MailGuard {
  /** The network of the node's own machine. */
  public static final String LOCAL = "local";

  private static final int PER_NETWORK = 100;
  private static final int PER_ORDER = 50;
  private static final int MIN_PER_EVENT = 5_000;
  private static final int PER_PLACE = 10;

  /** Enough to tell networks apart, and too few to recover an IP address. */
  private static final int NETWORK_DIGITS = 5;

  private final MailAllowances allowances = new MailAllowances();
  private final TrustedProxies proxies;
  private final ApiKeyCache keys;
  private final OrderAddressQuota addresses;
  private final TimeSource time;

  public MailGuard(
      TrustedProxies proxies, ApiKeyCache keys, OrderAddressQuota addresses, TimeSource time) {
    this.proxies = proxies;
    this.keys = keys;
    this.addresses = addresses;
    this.time = time;
  }

  /** A name for the caller's network; null for a caller who is exempt. */
  public @Nullable String networkOf(Exchange exchange) {
    Credential credential = exchange.credentialOrNull();
    String key = credential == null ? RequestValidator.apiKeyOrNull(exchange.request()) : null;
    if (key != null) {
      // Open routes check no key, and a test key must not lift the limits of live events.
      Credential keyCredential = keys.lookUp(key);
      credential =
          keyCredential != null && (keyCredential.mode() == Mode.LIVE || !keys.hasMode(Mode.LIVE))
              ? keyCredential
              : null;
    }
    if (credential != null && credential.secret()) {
      return null;
    }
    ClientConnection connection = proxies.clientConnection(exchange.request());
    if (connection == null || connection.address().isLoopbackAddress()) {
      return LOCAL;
    }
    // A household often has a whole /56.
    long network =
        connection.network() >>> (connection.address() instanceof Inet6Address ? Byte.SIZE : 0);
    return WorkspaceKeys.hash(Long.toString(network)).substring(0, NETWORK_DIGITS);
  }

  /**
   * Counts a request that causes an email.
   *
   * @throws io.seatkeeper.server.problem.ProblemException with status 429 above a limit
   */
  public void admitRequest(
      Exchange exchange, String address, @Nullable EventMetadata event, @Nullable String order) {
    String network = networkOf(exchange);
    long waitMillis =
        network == null
            ? 0
            : allowances.tryAcquire(
                applicableLimits(network, event, order),
                MailAddress.mailbox(address),
                false,
                time.millis());
    if (waitMillis > 0) {
      int seconds = (int) Math.ceilDiv(waitMillis, 1000);
      throw Problems.tooManyRequests("Too many emails were requested.", seconds).toException();
    }
  }

  /**
   * Runs a change by which the holder of an order or a ticket enters a further address. The address
   * counts unless the change is rejected.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if the order has had too many
   */
  public <T> T withNewAddress(LoadedOrder order, CommandDispatcher.Attempt<T> change)
      throws InterruptedException {
    return addresses.countDuring(order, change);
  }

  /**
   * Counts the address of an unpaid order at sending time, so that a checkout is never rejected.
   */
  public boolean tryAdmitMail(String network, String address, EventMetadata event) {
    return allowances.tryAcquire(
            applicableLimits(network, event, null),
            MailAddress.mailbox(address),
            true,
            time.millis())
        == 0;
  }

  public void onAddressConfirmed(@Nullable String network, String address, EventMetadata event) {
    if (network != null) {
      allowances.release(
          applicableLimits(network, event, null), MailAddress.mailbox(address), time.millis());
    }
  }

  private static List<Limit> applicableLimits(
      String network, @Nullable EventMetadata event, @Nullable String order) {
    List<Limit> limits = new ArrayList<>(List.of(new Limit("network " + network, PER_NETWORK)));
    if (event != null) {
      // Strangers who use up an event's allowance must not stop the transfers of its buyers.
      limits.add(
          order == null
              ? new Limit(
                  "event " + event.number(),
                  Math.max(MIN_PER_EVENT, PER_PLACE * event.venue().totalCapacity()))
              : new Limit("order " + event.group() + "/" + order, PER_ORDER));
    }
    return limits;
  }
}
