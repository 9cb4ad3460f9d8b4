package io.seatkeeper.server.payment.processing;

import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.telemetry.CurrentTrace;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The payments that buyers are waiting for: one per order, each on its own thread. */
final class InFlightPayments {
  private static final Logger LOG = LoggerFactory.getLogger(InFlightPayments.class);

  private final Map<OrderName, CompletableFuture<Standing>> inFlight = new ConcurrentHashMap<>();
  private final PaymentScheduler scheduler;

  @FunctionalInterface
  interface Driver {
    /**
     * Advances an order's payment as far as it can go for now.
     *
     * @return the provider's last status; null if no provider could know of the payment, or the
     *     provider did not respond
     */
    @Nullable Standing drive() throws InterruptedException;
  }

  InFlightPayments(PaymentScheduler scheduler) {
    this.scheduler = scheduler;
  }

  int count() {
    return inFlight.size();
  }

  /** Returns the order's payment in progress; null for none. */
  @Nullable CompletableFuture<Standing> find(OrderName name) {
    return inFlight.get(name);
  }

  CompletableFuture<Standing> startOrJoin(
      OrderName name, @Nullable Card card, String approval, Driver driver) {
    CompletableFuture<Standing> flight = new CompletableFuture<>();
    CompletableFuture<Standing> existingFlight = inFlight.putIfAbsent(name, flight);
    if (existingFlight != null) {
      return existingFlight;
    }
    PaymentScheduler.Turn turn;
    try {
      turn = scheduler.acquireTurn(name, card, approval);
    } catch (ProblemException rejection) {
      inFlight.remove(name, flight);
      flight.completeExceptionally(rejection);
      throw rejection;
    }
    CommandTrace trace = CurrentTrace.get();
    String key = CurrentApiKey.name();
    Runnable flying =
        () -> CurrentTrace.runWith(trace, () -> runPayment(name, driver, turn, flight));
    Thread.ofVirtual().name("payment").start(() -> CurrentApiKey.runAs(key, flying));
    return flight;
  }

  private void runPayment(
      OrderName name,
      Driver driver,
      PaymentScheduler.Turn turn,
      CompletableFuture<Standing> flight) {
    Throwable failure = null;
    Standing standing = new Unknown();
    try (turn) {
      if (turn.await()) {
        standing = Objects.requireNonNullElse(driver.drive(), standing);
      }
    } catch (Throwable e) {
      LOG.info("The payment of {} has stalled for now: {}", name, e.toString());
      failure = e;
    } finally {
      inFlight.remove(name, flight);
    }
    if (failure == null) {
      flight.complete(standing);
    } else {
      flight.completeExceptionally(failure);
    }
  }
}
