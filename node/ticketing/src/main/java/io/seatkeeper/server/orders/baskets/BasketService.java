package io.seatkeeper.server.orders.baskets;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.orders.baskets.BasketMessages.Applied;
import io.seatkeeper.server.orders.baskets.BasketMessages.Change;
import io.seatkeeper.server.orders.baskets.BasketMessages.Found;
import io.seatkeeper.server.orders.baskets.BasketMessages.Member;
import io.seatkeeper.server.orders.baskets.BasketMessages.Opening;
import io.seatkeeper.server.orders.baskets.BasketMessages.Query;
import io.seatkeeper.server.orders.baskets.BasketMessages.Requester;
import io.seatkeeper.server.problem.ProblemException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reaches a basket's orders in any cell. A basket is stored only as a name in its orders, and each
 * step follows from their states, so a retry on any node completes what a failed node started.
 */
final class BasketService {
  private final Cells cells;
  private final Function<String, OrderKeys> orderKeys;
  private final CellCall<Query, Found> find;
  final CellCall<Opening, Empty> validate;
  final CellCall<Opening, Empty> open;
  final CellCall<Change, Empty> apply;

  /** Asks whether the engine has applied a change that has a key. */
  final CellCall<Change, Applied> wasApplied;

  /**
   * @param orderKeys by workspace
   */
  BasketService(Cells cells, LocalBasketOrders orders, Function<String, OrderKeys> orderKeys) {
    this.cells = cells;
    this.orderKeys = orderKeys;
    this.find = cells.define("basket-find", Query.class, Found.class, orders::find);
    this.validate = cells.define("basket-validate", Opening.class, Empty.class, orders::validate);
    this.open = cells.define("basket-open", Opening.class, Empty.class, orders::open);
    this.apply = cells.define("basket-apply", Change.class, Empty.class, orders::apply);
    this.wasApplied =
        cells.define("basket-applied", Change.class, Applied.class, orders::wasApplied);
  }

  /** Returns all of a basket's orders, free ones last, or fails if some may be unreachable. */
  List<Member> findLatest(Requester requester, String basket) throws InterruptedException {
    if (!BasketNames.isValid(basket)) {
      return List.of();
    }
    Query query = new Query(requester, List.of(basket), null, true);
    List<Member> localOrders = findIn(Set.of(cells.here()), query).orders();
    if (!cells.hasEventsElsewhere()
        || isProvablyWhole(requester, basket, localOrders)
        // A basket from before cells is split only by a move.
        || (cells.moves().all().isEmpty()
            && derivesFrom(BasketNames.seed(basket), requester, localOrders))) {
      return localOrders;
    }
    try {
      return findInAll(query).orders();
    } catch (ProblemException e) {
      List<Member> reachableOrders = Found.merge(find.onAllReachable(query)).orders();
      if (isProvablyWhole(requester, basket, reachableOrders)) {
        return reachableOrders;
      }
      throw e;
    }
  }

  /** The same, but without cells it reads this node's state, which has the node's own changes. */
  List<Member> findCurrent(Requester requester, String basket) throws InterruptedException {
    return cells.hasEventsElsewhere()
        ? findLatest(requester, basket)
        : findInAll(new Query(requester, List.of(basket), null, false)).orders();
  }

  /** See {@link BasketNames#seed(String, Collection)}. */
  boolean isProvablyWhole(Requester requester, String basket, List<Member> orders) {
    Set<String> groups = orders.stream().map(Member::group).collect(Collectors.toSet());
    // A moving group may have been found in two cells.
    return groups.size() == orders.size()
        && derivesFrom(BasketNames.seed(basket, groups), requester, orders);
  }

  private boolean derivesFrom(RequestKey seed, Requester requester, List<Member> orders) {
    OrderKeys keys = orderKeys.apply(requester.workspace());
    return !orders.isEmpty()
        && orders.stream()
            .allMatch(part -> keys.deriveIds(part.group(), seed, 0).opened(part.idempotencyId()));
  }

  Found findInAll(Query query) throws InterruptedException {
    return Found.merge(find.onAll(query));
  }

  Found findIn(Set<Integer> homes, Query query) throws InterruptedException {
    List<Found> parts = new ArrayList<>();
    for (int cell : homes) {
      parts.add(find.on(cell, query));
    }
    return Found.merge(parts);
  }
}
