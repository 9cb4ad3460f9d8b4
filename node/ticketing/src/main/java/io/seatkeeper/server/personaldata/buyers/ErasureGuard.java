package io.seatkeeper.server.personaldata.buyers;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.retention.OpenClaims;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.events.ShardReads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a request to erase a buyer while money is due, because nobody would know afterwards to or
 * from whom. Not for event loops.
 */
final class ErasureGuard {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

  private final OrderService orders;
  private final PersonalDataStore personalData;
  private final OpenClaims claims;
  private final CellCall<Debtor, UnsettledOrders> call;

  @Json
  record Debtor(String workspace, String mail) {}

  @Json
  record UnsettledOrders(List<String> references) {}

  ErasureGuard(
      OrderService orders, PersonalDataStore personalData, OpenClaims claims, Cells cells) {
    this.orders = orders;
    this.personalData = personalData;
    this.claims = claims;
    this.call =
        cells.define("unsettled-orders", Debtor.class, UnsettledOrders.class, this::findUnsettled);
  }

  void requireOrderSettled(String workspace, String group, String order)
      throws InterruptedException {
    personalData.awaitLatest();
    StoredBuyer buyer = personalData.buyer(workspace, group, order);
    if (buyer != null && isUnsettled(workspace, buyer)) {
      throw unsettled(List.of(order)).toException();
    }
  }

  /**
   * Each cell erases its own records, so each asks the others first: a request that one rejects
   * must erase nothing anywhere. A cell that does not respond keeps its records, and its failure
   * fails the request.
   */
  void requirePersonSettled(String workspace, String mail) throws InterruptedException {
    Debtor debtor = new Debtor(workspace, mail);
    List<String> references = new ArrayList<>(findUnsettled(debtor).references);
    call.onOthers(debtor).forEach(other -> references.addAll(other.references));
    if (!references.isEmpty()) {
      throw unsettled(references.stream().distinct().sorted().toList()).toException();
    }
  }

  private UnsettledOrders findUnsettled(Debtor debtor) throws InterruptedException {
    personalData.awaitLatest();
    return new UnsettledOrders(
        personalData.index().buyersWithAddress(debtor.workspace, debtor.mail).stream()
            .filter(buyer -> isUnsettled(debtor.workspace, buyer))
            .map(buyer -> buyer.buyer().order())
            .toList());
  }

  private boolean isUnsettled(String workspace, StoredBuyer buyer) {
    return claims.isOpen(
        workspace, buyer.group(), buyer.buyer().order(), latestOrder(workspace, buyer));
  }

  /** Another node may just have cancelled or refunded the order. */
  private @Nullable OrderView latestOrder(String workspace, StoredBuyer buyer) {
    String event = buyer.buyer().event();
    String reference = buyer.buyer().order();
    LoadedOrder order = orders.findIfReadable(workspace, event, reference);
    if (order == null) {
      return null;
    }
    ShardReads.catchUp(List.of(order.event().shard()), CATCH_UP_TIMEOUT);
    LoadedOrder latest = orders.findIfReadable(workspace, event, reference);
    return (latest == null ? order : latest).order();
  }

  private static Problem unsettled(List<String> references) {
    return Problem.of(
            ProblemCode.BUYER_UNSETTLED,
            "A payment, a refund, a dispute or a decision after a restore is open for "
                + String.join(", ", references)
                + ". Settle it first, or set force to true to erase the buyer all the same.")
        .withObjects(references);
  }
}
