package io.seatkeeper.server.accounting.taxes;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.accounting.taxes.TaxHistory.TaxVersion;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Taxes;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the tax rates of events. Rates are append-only, so each order keeps the rates that applied
 * at the time. The documents are keyed by event number and outlive a deleted event, because its
 * receipts can still be requested.
 */
public final class TaxStore {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

  public static final DocumentKind<TaxHistory> KIND =
      new DocumentKind<>(
          "taxes/",
          TaxHistory.class,
          TaxHistory.NONE,
          new DocumentOwner.EventNumber(),
          Location.CELL,
          OnGoLive.CUSTOM,
          OnRestore.CUSTOM,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private static final int MAX_VERSIONS = 500;

  private final TimeSource time;
  private final DocumentStore<TaxHistory> documents;

  public TaxStore(DocumentStore<TaxHistory> documents, TimeSource time) {
    this.documents = documents;
    this.time = time;
  }

  public DocumentStore<TaxHistory> documents() {
    return documents;
  }

  public TaxHistory historyOf(String workspace, int event) {
    return documents.get(workspace, Integer.toString(event)).record();
  }

  /** The taxes of future orders; null if none were ever set. */
  public @Nullable Taxes currentTaxes(EventMetadata event) {
    TaxVersion latest = historyOf(event.workspace(), event.number()).latest();
    return latest == null ? null : latest.taxes();
  }

  /**
   * Sets the taxes for future orders.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is rejected
   */
  public void setTaxes(EventMetadata event, Taxes taxes) throws InterruptedException {
    setTaxes(
        event.workspace(), event.number(), taxes, lastIssuedMillis(event.shard(), event.number()));
  }

  private void setTaxes(String workspace, int event, Taxes taxes, long lastIssuedWallMillis)
      throws InterruptedException {
    String name = Integer.toString(event);
    Versioned<TaxHistory> document = documents.get(workspace, name);
    TaxVersion latest = document.record().latest();
    if (latest != null && latest.taxes().equals(taxes)) {
      return;
    }
    if (document.record().versions().size() == MAX_VERSIONS) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "This event's tax rates have been changed "
                  + MAX_VERSIONS
                  + " times, which is the maximum.")
          .toException();
    }
    TaxHistory before =
        latest == null ? new TaxHistory(List.of(), lastIssuedWallMillis) : document.record();
    TaxHistory history = before.withVersion(time.millis(), taxes);
    documents.store(workspace, name, document.revision(), history);
  }

  /** Copies an event's latest taxes to an event of another workspace, unless that has some. */
  public void copyTaxes(String workspace, int event, String toWorkspace, int toEvent)
      throws InterruptedException {
    TaxVersion latest = historyOf(workspace, event).latest();
    if (latest != null && historyOf(toWorkspace, toEvent).latest() == null) {
      setTaxes(toWorkspace, toEvent, latest.taxes(), 0);
    }
  }

  /** Returns an upper bound for the time of an event's receipts; 0 if it has none. */
  public static long lastIssuedMillis(Shard shard, int event) {
    ShardReads.catchUp(List.of(shard), CATCH_UP_TIMEOUT);
    return shard.read(view -> view.orders(event)).stream()
        .filter(OrderView::wasCaptured)
        .mapToLong(OrderView::changedWallMillis)
        .max()
        .orElse(0);
  }
}
