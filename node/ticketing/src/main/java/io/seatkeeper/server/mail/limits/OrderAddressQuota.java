package io.seatkeeper.server.mail.limits;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;

/**
 * Limits the addresses that an order's links can have emailed, by transfers and by corrections of
 * the buyer. The count is stored, so neither time nor another node renews it. Not for event loops.
 */
public final class OrderAddressQuota {
  /** It names nobody, but expires with the order's buyer, which a document would not. */
  public static final PersonalDataKind<UsedAddresses> KIND =
      new PersonalDataKind<>(
          "addresses",
          UsedAddresses.class,
          RecordGroup.inKey(1, 2),
          Location.CELL,
          OnGoLive.SKIP_SALES);

  private static final int PER_ORDER = 10;
  private static final int PER_TICKET = 5;

  private final PersonalDataStore personalData;
  private final BuyerRetentionPolicy retention;

  @io.avaje.jsonb.Json
  record UsedAddresses(int count) {}

  public OrderAddressQuota(PersonalDataStore personalData, BuyerRetentionPolicy retention) {
    this.personalData = personalData;
    this.retention = retention;
  }

  /**
   * Counts an address before the change that enters it, so that concurrent requests cannot exceed
   * the quota, and takes that back if the change is rejected.
   */
  <T> T countDuring(LoadedOrder order, CommandDispatcher.Attempt<T> change)
      throws InterruptedException {
    add(order, 1);
    try {
      return change.run();
    } catch (ProblemException failure) {
      // After a server error, the address may have been stored.
      if (failure.problem().status() < 500) {
        add(order, -1);
      }
      throw failure;
    }
  }

  private void add(LoadedOrder loadedOrder, int addresses) throws InterruptedException {
    String workspace = loadedOrder.event().workspace();
    String key =
        PersonalDataStore.key(loadedOrder.event().group(), loadedOrder.order().reference());
    long ends = retention.endWallMillis(loadedOrder, true);
    while (true) {
      PersonalDataRecord record = personalData.record(workspace, KIND, key);
      int usedCount = record == null ? 0 : KIND.parse(record).count();
      if (addresses > 0 && usedCount >= quotaOf(loadedOrder.order())) {
        throw Problem.of(
                ProblemCode.TOO_MANY_ADDRESSES,
                "Too many email addresses were entered for this order. Ask the organiser to enter"
                    + " the next one.")
            .toException();
      }
      UsedAddresses next = new UsedAddresses(Math.max(0, usedCount + addresses));
      long revision = record == null ? 0 : record.revision();
      if (CommandDispatcher.tryRun(
          () -> personalData.store(workspace, KIND, key, revision, ends, next),
          Rejection.PAPER_CHANGED)) {
        return;
      }
      personalData.catchUp(workspace);
    }
  }

  /** An invitation that was accepted has reached no stranger. */
  private static long quotaOf(OrderView order) {
    return PER_ORDER
        + PER_TICKET * order.lines().stream().mapToLong(OrderLine::quantity).sum()
        + order.annotations().tickets().transfers().size();
  }
}
