package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.WaitingListCommand.HideTicketTypes;
import io.seatkeeper.core.command.WaitingListCommand.SuspendOffer;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The category "back" is sold out. Row A, objects 0 to 5, is "front", which members may buy. */
final class WaitingListPublicPriceTest {
  private static final int VERSION = VersionedFeature.PUBLIC_CATEGORIES.sinceVersion();
  private static final Price BACK = new Price("back", "adult", 2000);
  private static final Price FRONT_FOR_MEMBERS = new Price("front", "member", 4000);

  private final ResaleFixture show = backSoldOut(VERSION);

  @Test
  void shouldLetAFanJoinWhileOnlySeatsThatNeedACodeAreLeft() {
    show.shard.done(show.joining(1, 1));

    assertThat(show.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldLetAFanJoinWhileOnlySeatsWithoutAPriceAreLeft() {
    setPrices(show, BACK);

    show.shard.done(show.joining(1, 1));

    assertThat(show.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldRejectAFanWhileSeatsAlsoHaveAPublicPrice() {
    setPrices(show, BACK, FRONT_FOR_MEMBERS, new Price("front", "adult", 5000));

    show.shard.rejected(show.joining(1, 1), Rejection.PLACES_AVAILABLE);
  }

  @Test
  void shouldLeaveAReleasedSeatThatNeedsACodeOnSale() {
    show.book(0, 1, 2, 3, 4, 5);
    show.shard.done(show.joining(1, 1));

    show.release(3);

    assertThat(show.shard.statusOf(show.event, 3)).isEqualTo("free");
  }

  @Test
  void shouldOfferSeatsOnceTheyNeedNoCode() {
    show.shard.done(show.joining(1, 6));

    show.shard.done(new HideTicketTypes(show.event, List.of()));

    assertThat(show.offered(1)).containsExactly(0, 1, 2, 3, 4, 5);
  }

  @Test
  void shouldEndASuspendedOfferWhoseSeatsNowNeedACode() {
    show.shard.done(show.joining(1, 6));
    show.shard.done(new HideTicketTypes(show.event, List.of()));
    show.shard.done(new HideTicketTypes(show.event, List.of("member")));

    show.shard.done(new SuspendOffer(show.event, show.entry(1).token()));

    assertThat(show.status(1)).isEqualTo(Status.WAITING);
    assertThat(show.shard.statusOf(show.event, 0)).isEqualTo("free");
  }

  @Test
  void shouldReplayTheRejectionOfAnEarlierFeatureVersion() {
    ResaleFixture earlier = backSoldOut(VERSION - 1);

    earlier.shard.rejected(earlier.joining(1, 1), Rejection.PLACES_AVAILABLE);
  }

  private static ResaleFixture backSoldOut(int version) {
    ResaleFixture show = new ResaleFixture(version);
    show.book(6, 7, 8, 9);
    show.shard.done(EngineFixture.bookFree("sold", "", EngineFixture.area(show.event, 10)));
    setPrices(show, BACK, FRONT_FOR_MEMBERS);
    show.shard.done(new HideTicketTypes(show.event, List.of("member")));
    return show;
  }

  private static void setPrices(ResaleFixture show, Price... prices) {
    List<TicketType> types =
        List.of(new TicketType("adult", "Adult"), new TicketType("member", "Member"));
    show.shard.done(new SetPrices(show.event, new Prices("EUR", 0, 0, types, List.of(prices))));
  }
}
