package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A view with an archive source shows an archived group as if it were in memory. */
final class ArchiveViewTest {
  private static final OrderCode CODE = new OrderCode("friends", 0, 10, 0, List.of());

  private final ArchiveFixture archives = new ArchiveFixture();
  private final EngineFixture shard = archives.shard;
  private final int first = archives.orders.priced("season.first");
  private final int other = archives.orders.priced("seasonal");
  private final int second = archives.orders.priced("season.second");

  @BeforeEach
  void sell() {
    archives.sell(first, "o1", 0, CODE, "basket");
    archives.sell(second, "o2", 0);
    archives.sell(other, "o3", 0, OrderCode.NONE, "basket");
  }

  private <T> T assertUnchanged(Function<ShardView, T> read) {
    T before = read.apply(archives.view());
    archives.archiveGroup("season");
    assertThat(read.apply(archives.view())).isEqualTo(before);
    return before;
  }

  private static List<Integer> numbers(List<EventView> events) {
    return events.stream().map(EventView::event).toList();
  }

  @Test
  void shouldListEventsByNumber() {
    var read = assertUnchanged(view -> numbers(view.events(WORKSPACE)));

    assertThat(read).containsExactly(first, other, second);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "sea", "season", "season.", "season.s", "season.first", "seasona"})
  void shouldFindEventsByPrefix(String prefix) {
    var read =
        assertUnchanged(
            view -> numbers(view.indexes().eventsWithPrefix(prefix)).stream().sorted().toList());

    assertThat(read).isNotEmpty();
  }

  @Test
  void shouldFindAnEventByKeyWithoutReadingItsFile() {
    archives.archiveGroup("season");

    EventView eventView = requireNonNull(archives.view().eventByKey("season.second"));

    assertThat(eventView.event()).isEqualTo(second);
    assertThat(eventView.archived()).isTrue();
    assertThat(eventView.venue().objectCount()).isEqualTo(EngineFixture.venue().objectCount());
    assertThat(archives.view().eventByKey("season.third")).isNull();
    assertThat(archives.loaded).isEmpty();
  }

  @Test
  void shouldLoadOnlyTheHeaderForAListing() {
    assertUnchanged(view -> {
      EventView event = requireNonNull(view.event(second));
      return List.of(event.version(), event.createdWallMillis(), event.sale(), event.settings());
    });

    assertThat(archives.loaded).containsExactly("header " + second);
  }

  @Test
  void shouldShowTheSameEventStateAfterArchiving() {
    shard.done(EngineFixture.bookFree("guests", "bea", EngineFixture.area(first, 3)));
    shard.done(EngineFixture.status("reserved", first, 1));
    shard.done(
        EngineFixture.update(
            first,
            EngineFixture.block(2, "broken"),
            EngineFixture.channel(3, "club"),
            EngineFixture.extraData(4, "{}"),
            EngineFixture.forSale(5, false)));

    assertUnchanged(view -> describe(requireNonNull(view.event(first))));
  }

  private static List<Object> describe(EventView event) {
    List<Object> all = new ArrayList<>();
    all.addAll(
        List.of(
            event.key(),
            event.workspace(),
            event.group(),
            event.name(),
            event.chart(),
            event.chartVersion(),
            event.fenced(),
            event.deleted()));
    all.addAll(
        List.of(
            event.settings(),
            event.sale(),
            event.prices(),
            event.version(),
            event.createdWallMillis(),
            event.counts(),
            event.freeToPublic()));
    all.addAll(
        List.of(
            event.statusCodeCount(),
            event.hasChannel("club"),
            event.quantityOf("bea"),
            event.codesUsed(),
            event.codeUses("friends")));
    int area = EngineFixture.AREA;
    all.addAll(
        List.of(
            event.areaHeld(area),
            event.areaBooked(area),
            event.allotments(area),
            event.areaShares(area),
            event.bookedBy(area, "guests")));
    for (int at = 0; at < event.venue().objectCount(); at++) {
      all.addAll(
          List.of(
              event.statusName(event.statusCode(at)),
              event.stateByte(at),
              event.forSale(at),
              event.blockReason(at),
              event.channel(at),
              event.extraData(at),
              event.token(at),
              event.order(at)));
    }
    return all;
  }

  @Test
  void shouldShowTheOrdersOfAnEvent() {
    var read = assertUnchanged(view -> view.orders(first));

    assertThat(read).extracting(OrderView::reference).containsExactly("o1");
  }

  @Test
  void shouldNotFindAnOrderThroughAnotherEvent() {
    archives.archiveGroup("season");

    assertThat(archives.view().order(second, "o2")).isNotNull();
    assertThat(archives.view().order(second, "o1")).isNull();
  }

  @Test
  void shouldReportTheSameRevenueAfterArchiving() {
    var read = assertUnchanged(view -> view.revenue(first));

    assertThat(read).isNotEqualTo(EventRevenueView.NONE);
  }

  @Test
  void shouldKeepTheIndexesOfOrders() {
    assertUnchanged(view ->
        List.of(
            view.indexes().ordersOfGroup("season"),
            view.indexes().hashOfOrders("season"),
            view.indexes().groupsWithOrders().stream().sorted().toList(),
            requireNonNull(view.indexes().order(new ShardView.OrderKey("season", "o2")))));
  }

  @Test
  void shouldFindABasketWhicheverOfItsGroupsAreArchived() {
    List<OrderView> basket = archives.view().indexes().ordersOfBasket("basket");
    assertThat(basket).hasSize(2);

    Archive season = archives.archiveGroup("season");
    assertThat(archives.view().indexes().ordersOfBasket("basket")).isEqualTo(basket);
    archives.archiveGroup("seasonal");
    assertThat(archives.view().indexes().ordersOfBasket("basket")).isEqualTo(basket);
    archives.unarchive(season);
    assertThat(archives.view().indexes().ordersOfBasket("basket")).isEqualTo(basket);
  }

  @Test
  void shouldFindEveryOrderOfSeveralBlocks() {
    for (int order = 0; order < 130; order++) {
      archives.sellAndRefund(first, "r" + order, 1);
    }

    List<OrderView> orders = assertUnchanged(view -> view.orders(first));

    assertThat(orders)
        .hasSize(131)
        .allSatisfy(
            order -> assertThat(archives.view().order(first, order.reference())).isEqualTo(order));
    assertThat(List.of("a", "r1x", "z"))
        .allSatisfy(unknown -> assertThat(archives.view().order(first, unknown)).isNull());
  }

  @Test
  void shouldDecodeOneBlockForOneOrder() {
    for (int order = 0; order < 70; order++) {
      archives.sellAndRefund(first, "r" + order, 1);
    }
    archives.archiveGroup("season");

    assertThat(archives.view().order(first, "r9")).isNotNull();

    assertThat(archives.loaded).containsExactly("index", "orders 3");
  }

  @Test
  void shouldCountVisitorsWhoAreStillChoosing() {
    shard.done(new SetRoom(first, RoomFixture.PLAN));
    shard.done(new LetIn(first, shard.lease(1)));

    var read = assertUnchanged(view -> List.of(view.activeBuyers(first)));

    assertThat(read).containsExactly(1);
  }

  @Test
  void shouldFailRatherThanHideContentWithoutASource() {
    archives.archiveGroup("season");

    assertThatThrownBy(() -> shard.engine.view().orders(first))
        .isInstanceOf(IllegalStateException.class);
  }
}
