package io.seatkeeper.server.moves.shards;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Shard;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the balancers know of a placement group in memory.
 *
 * @param version grows with every change of the group's events
 * @param expectsBuyers whether an event has a waiting room, or goes on sale soon
 */
public record GroupActivity(
    String name, int events, long version, long objects, boolean expectsBuyers) {
  private static final Duration BEFORE_ON_SALE = Duration.ofHours(1);

  /** Copying a group blocks both shards, so larger ones are left to the operator. */
  private static final int MAX_ORDERS = 10_000;

  private static final int MAX_OBJECTS = 200_000;

  /** The newest groups first, because they have the most left to sell. */
  public static List<GroupActivity> readFrom(Shard shard, long now) {
    return shard.read(view ->
        view.residentEvents().reversed().stream()
            .filter(event -> view.group(event.group()).state() == GroupState.ACTIVE)
            .collect(
                Collectors.groupingBy(EventView::group, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(events -> of(events, now))
            .toList());
  }

  private static GroupActivity of(List<EventView> events, long now) {
    return new GroupActivity(
        events.getFirst().group(),
        events.size(),
        events.stream().mapToLong(EventView::version).sum(),
        events.stream().mapToLong(event -> event.venue().objectCount()).sum(),
        events.stream().anyMatch(event -> expectsBuyers(event, now)));
  }

  private static boolean expectsBuyers(EventView event, long now) {
    SaleSchedule schedule = event.sale().schedule();
    return (event.room() != null && event.room().settings().on())
        || Stream.concat(
                Stream.of(schedule.onSaleWallMillis()),
                schedule.presales().stream().map(SaleSchedule.PresaleWindow::fromWallMillis))
            .anyMatch(opens -> opens >= now && opens - now < BEFORE_ON_SALE.toMillis());
  }

  public boolean isSmall(Shard shard) {
    return objects <= MAX_OBJECTS
        && shard.read(view -> view.indexes().ordersOfGroup(name).size()) <= MAX_ORDERS;
  }
}
