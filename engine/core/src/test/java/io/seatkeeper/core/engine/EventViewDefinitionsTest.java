package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.allotments;
import static io.seatkeeper.core.engine.EngineFixture.area;
import static io.seatkeeper.core.engine.EngineFixture.block;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.channel;
import static io.seatkeeper.core.engine.EngineFixture.status;
import static io.seatkeeper.core.engine.EngineFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.InventoryCounts;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The default methods of {@link EventView} define figures that the engine's view takes from its
 * counters and indexes. Both must give the same.
 */
final class EventViewDefinitionsTest {
  private final ResaleFixture resale = new ResaleFixture();
  private final EngineFixture shard = resale.shard;
  private final int event = resale.event;

  /** Of 13 single objects, 5 are not on public sale; of the area's 10 places, 4 are the club's. */
  @BeforeEach
  void sellSome() {
    shard.done(shard.hold(101, event, 0));
    shard.done(bookFree("a", "", Selection.of(event, 1)));
    shard.done(status("reserved", event, 2));
    shard.done(
        update(
            event,
            block(3, "camera"),
            channel(4, "club"),
            allotments(AREA, new ChannelCapacity("club", 4))));
    shard.done(shard.holdArea(102, event, 2));
    shard.done(bookFree("a", "", area(event, 1)));
    ChannelAccess club = new ChannelAccess(false, List.of("club"));
    shard.done(new BookObjects(0, "b", "", List.of(area(event, 2)), club));
    shard.done(shard.holdArea(103, event, 1, "club"));
  }

  private <T> void assertBothGive(T expected, Function<EventView, T> figure) {
    EventView view = shard.view(event);
    InvocationHandler withoutOverrides =
        (proxy, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(view, arguments);
    EventView definition =
        (EventView)
            Proxy.newProxyInstance(
                EventView.class.getClassLoader(),
                new Class<?>[] {EventView.class},
                withoutOverrides);
    assertThat(figure.apply(definition)).as("by definition").isEqualTo(expected);
    assertThat(figure.apply(view)).as("in the engine").isEqualTo(expected);
  }

  @Test
  void shouldCountEachPlaceUnderOneStatus() {
    assertBothGive(new InventoryCounts(9 + 4, 1 + 3, 1 + 3, 1, 1), EventView::counts);
  }

  @Test
  void shouldOfferThePublicOnlyFreePlacesOutsideChannels() {
    assertBothGive(8L + 3, view -> view.freeToPublic());
  }

  @Test
  void shouldCountWhatATokenHoldsOutsideChannels() {
    assertBothGive(2, view -> view.heldInGeneral(AREA, 102));
    assertBothGive(0, view -> view.heldInGeneral(AREA, 103));
  }

  @Test
  void shouldCountABookingOnlyInItsAllotment() {
    assertBothGive(2, view -> view.bookedInAllotment(AREA, "club", "b"));
    assertBothGive(0, view -> view.bookedInAllotment(AREA, "", "b"));
  }

  @Test
  void shouldCountOnlyThePlacesOfTheGivenReference() {
    assertBothGive(1, view -> view.bookedBy(1, "a"));
    assertBothGive(0, view -> view.bookedBy(1, "b"));
    assertBothGive(2, view -> view.bookedBy(AREA, "b"));
  }

  @Test
  void shouldListAnUnclaimedReturnOnlyUnderItsSeat() {
    resale.sell("o1", 6, 7);
    shard.done(resale.offering("o1", 6));

    assertBothGive(1, view -> view.returnOffers(6, false).size());
    assertBothGive(0, view -> view.returnOffers(6, true).size());
    assertBothGive(0, view -> view.returnOffers(7, false).size());
  }
}
