package io.seatkeeper.server.sales.seats;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Prevents public keys from booking tickets that cost money. Caches which events are free until
 * they change, so bookings need no read.
 */
public final class FreeEventGuard implements ChangeListener, AutoCloseable {
  private final Set<Integer> freeEvents = ConcurrentHashMap.newKeySet();
  private final AtomicLong changes = new AtomicLong();
  private final Shard.Subscription subscription;

  public FreeEventGuard(ShardRouter shards) {
    this.subscription = shards.subscribe(_ -> this);
  }

  @Override
  public void onEntry(long index, long logMillis, long wallMillis, List<Change> entry) {
    for (Change change : entry) {
      if (change instanceof EventChanged event) {
        changes.incrementAndGet();
        freeEvents.remove(event.event());
      }
    }
  }

  @Override
  public void onReplaced(long index) {
    changes.incrementAndGet();
    freeEvents.clear();
  }

  /** A {@link SaleRequest.Stage} that rejects public keys unless the events cost nothing. */
  @Nullable Runnable requireFree(SaleRequest request) {
    boolean allowed =
        request.exchange().credential().secret()
            || request.events().stream().allMatch(event -> freeEvents.contains(event.number()));
    return allowed ? null : () -> request.events().forEach(this::checkFree);
  }

  private void checkFree(EventMetadata event) {
    long before = changes.get();
    Prices prices = event.read((_, view) -> view.prices());
    if (!prices.isFree()) {
      throw Problem.of(
              ProblemCode.ORDER_NEEDED,
              "Tickets for event "
                  + event.key()
                  + " cost money. Order the held places with POST /v1/events/{event}/orders, then"
                  + " pay for the order. Only the secret key can book directly.")
          .withObjects(List.of(event.key()))
          .toException();
    }
    freeEvents.add(event.number());
    if (changes.get() != before) {
      freeEvents.remove(event.number());
    }
  }

  @Override
  public void close() {
    subscription.close();
  }
}
