package io.seatkeeper.server.payment.unmatched;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentBodies.StoredUnmatchedPayment;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores each captured payment that a provider reports for a purged or unknown order. It refunds
 * none: no order could record that, and an unknown order may be another installation's.
 */
public final class UnmatchedPaymentRecorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UnmatchedPaymentRecorder.class);

  private static final long RETRY_MILLIS = 60_000;

  /** A day's worth. A provider does not repeat a webhook that a node has accepted. */
  private static final int MAX_ATTEMPTS = 1_440;

  private final PaymentOrderAccess orders;
  private final EventDirectory events;
  private final EventArchive archive;
  private final UnmatchedPaymentStore store;
  private final Providers providers;
  private final TimeSource time;
  private final List<PaymentProvider.Listening> listening;
  private volatile boolean closed;

  private record Capture(OrderName order, String payment, Mode mode) {}

  /** Starts listening. */
  public UnmatchedPaymentRecorder(
      PaymentOrderAccess orders,
      EventDirectory events,
      EventArchive archive,
      UnmatchedPaymentStore store,
      Providers providers,
      TimeSource time) {
    this.orders = orders;
    this.events = events;
    this.archive = archive;
    this.store = store;
    this.providers = providers;
    this.time = time;
    this.listening = providers.listen(provider -> provider.listen(new Listener(provider)));
  }

  private final class Listener implements PaymentNews {
    private final PaymentProvider provider;

    private Listener(PaymentProvider provider) {
      this.provider = provider;
    }

    @Override
    public void payment(OrderName order, Standing standing) {
      if (standing instanceof Standing.Taken(String payment)) {
        Mode mode = provider.equals(providers.live()) ? Mode.LIVE : Mode.TEST;
        PeriodicTask.after(time, 0, () -> tryRecord(new Capture(order, payment, mode), 1));
      }
    }

    @Override
    public void refund(OrderName order, String payment) {}

    @Override
    public void dispute(OrderName order, Dispute dispute) {}
  }

  private void tryRecord(Capture capture, int attempt) {
    try {
      if (!closed && isWithoutOrder(capture.order)) {
        record(capture);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ProblemException | ShardException e) {
      if (attempt < MAX_ATTEMPTS) {
        PeriodicTask.after(time, RETRY_MILLIS, () -> tryRecord(capture, attempt + 1));
      } else {
        LOG.warn("Could not list payment {} of {}", capture.payment, capture.order, e);
      }
    }
  }

  /** Nearly every payment has its order, which the cheaper lookup finds. */
  private boolean isWithoutOrder(OrderName name) {
    return !orders.isInAnotherCell(name)
        && orders.find(name) == null
        && orders.findLatest(name) == null;
  }

  private void record(Capture capture) throws InterruptedException {
    OrderName name = capture.order;
    for (EventArchive.PastEvent event : archive.findDeleted(WorkspaceScope.any(), name.event())) {
      OrderView order = event.order(name.reference());
      if (order != null) {
        if (order.amountOf(capture.payment) == 0) {
          store.add(event.name().workspace(), ofPurgedOrder(capture, order));
        }
        return;
      }
    }
    Optional<String> workspace = workspaceFor(capture);
    if (workspace.isPresent()) {
      store.add(
          workspace.get(),
          new StoredUnmatchedPayment(
              capture.payment, name.event(), name.reference(), false, null, null, false));
    }
  }

  /** What a price difference was when its buyer paid it is not stored. */
  private static StoredUnmatchedPayment ofPurgedOrder(Capture capture, OrderView order) {
    boolean isMain = capture.order.difference().isEmpty();
    return new StoredUnmatchedPayment(
        capture.payment,
        capture.order.event(),
        order.reference(),
        true,
        isMain ? Long.valueOf(order.charged()) : null,
        isMain ? order.currency() : null,
        false);
  }

  /** The workspace of the named event or, failing that, the first that uses the provider. */
  private Optional<String> workspaceFor(Capture capture) {
    EventMetadata event = events.findOrNull(WorkspaceScope.any(), capture.order.event());
    if (event != null && event.mode() == capture.mode) {
      return Optional.of(event.workspace());
    }
    return archive.catalogue().read(ShardView::workspaces).stream()
        .filter(workspace -> workspace.mode() == capture.mode)
        .map(workspace -> workspace.workspace())
        .findFirst();
  }

  @Override
  public void close() {
    closed = true;
    listening.forEach(PaymentProvider.Listening::close);
  }
}
