package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.JoinWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.LeaveWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.command.WaitingListCommand.SetWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.StartOffer;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.core.waitinglist.WaitingListView;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Row A, objects 0 to 5, is the category "front". */
final class WaitingListOfferTest {
  private final ResaleFixture resale = new ResaleFixture();
  private final EngineFixture shard = resale.shard;
  private final int event = resale.event;

  @BeforeEach
  void sellOut() {
    resale.book(0, 1, 2, 3, 4, 5);
  }

  @Test
  void shouldOfferAReleasedSeatInTheSameCommand() {
    resale.join(1, 1);
    resale.join(2, 1);

    resale.release(3);

    assertThat(resale.offered(1)).containsExactly(3);
    assertThat(resale.list().position(resale.entry(2))).isEqualTo(1);
    assertThat(resale.list().ticketsWanted("front")).isEqualTo(1);
  }

  @Test
  void shouldSetSeatsAsideUntilAPartyCanSitTogether() {
    resale.join(1, 2);

    resale.release(0, 2);
    assertThat(resale.status(1)).isEqualTo(Status.WAITING);
    assertThat(shard.statusOf(event, 0)).isEqualTo(shard.statusOf(event, 2)).isNotEqualTo("free");

    resale.release(3);
    assertThat(resale.offered(1)).containsExactly(2, 3);
    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
  }

  @Test
  void shouldOfferSeparateSeatsToAPartyThatAcceptsThem() {
    shard.done(new JoinWaitingList(event, 1, new Demand(2, List.of("front"), true)));

    resale.release(0, 4);

    assertThat(resale.offered(1)).containsExactly(0, 4);
  }

  @Test
  void shouldLetFiveSmallerPartiesPassAndThenSaveSeats() {
    resale.join(100, 3);
    IntStream.rangeClosed(1, 6).forEach(id -> resale.join(id, 1));
    resale.release(0);

    for (int id = 1; id <= 5; id++) {
      assertThat(resale.offered(id)).containsExactly(0);
      shard.done(new LeaveWaitingList(event, id));
    }
    resale.release(1);
    assertThat(resale.status(6)).isEqualTo(Status.WAITING);

    resale.release(2);
    assertThat(resale.offered(100)).containsExactly(0, 1, 2);
  }

  @Test
  void shouldOfferToTheEarliestEntryOfAnyCategory() {
    resale.book(6, 7, 8, 9);
    shard.done(EngineFixture.bookFree("sold", "", EngineFixture.area(event, 10)));
    shard.done(resale.joining(1, 1, "back"));
    shard.done(resale.joining(2, 1));
    resale.join(3, 1);

    resale.release(0, 6);

    assertThat(List.of(resale.offered(1), resale.offered(2), resale.offered(3)))
        .containsExactly(List.of(6), List.of(0), List.of());
  }

  @Test
  void shouldOfferStandingPlaces() {
    resale.book(6, 7, 8, 9);
    shard.done(EngineFixture.bookFree("sold", "", EngineFixture.area(event, 10)));
    shard.done(resale.joining(1, 3, "back"));

    shard.done(EngineFixture.releaseBooked("sold", EngineFixture.area(event, 2)));
    shard.done(EngineFixture.releaseBooked("sold", EngineFixture.area(event, 2)));

    assertThat(resale.offered(1)).containsExactly(AREA);
    shard.done(shard.holdArea(9, event, 1));
  }

  @Test
  void shouldOfferAnUnblockedSeat() {
    shard.done(EngineFixture.update(event, EngineFixture.block(0, "stage")));
    resale.join(1, 1);
    resale.release(0);
    assertThat(resale.status(1)).isEqualTo(Status.WAITING);

    shard.done(EngineFixture.update(event, EngineFixture.block(0, "")));

    assertThat(resale.offered(1)).containsExactly(0);
  }

  @Test
  void shouldRunAnOffersTimeOnlyFromItsStart() {
    resale.join(1, 1);
    resale.join(2, 1);
    resale.release(0);
    shard.advance(86_400_000);
    shard.done(resale.starting(1, 1000));
    shard.done(resale.starting(1, 5000));

    shard.advance(1000);

    assertThat(resale.status(1)).isEqualTo(Status.EXPIRED);
    assertThat(resale.offered(2)).containsExactly(0);
  }

  @Test
  void shouldSellAnOfferLikeAnyHold() {
    resale.join(1, 1);
    resale.release(0);
    shard.done(resale.orders.open(event, "fan", resale.entry(1).token()));
    shard.rejected(new LeaveWaitingList(event, 1), Rejection.ORDER_STILL_OPEN);

    resale.pay("fan");

    assertThat(resale.list().count(Status.PURCHASED)).isEqualTo(1);
  }

  @Test
  void shouldMakeNoOffersWhilePaused() {
    resale.join(1, 1);
    shard.done(new SetWaitingList(event, Mode.PAUSED));
    resale.release(0);
    assertThat(resale.status(1)).isEqualTo(Status.WAITING);
    assertThat(shard.statusOf(event, 0)).isNotEqualTo("free");

    shard.done(new SetWaitingList(event, Mode.OPEN));

    assertThat(resale.offered(1)).containsExactly(0);
  }

  @Test
  void shouldReleaseEverythingButKeepPositionsWhenClosed() {
    resale.join(1, 1);
    resale.join(2, 2);
    resale.release(0, 2);

    shard.done(new SetWaitingList(event, Mode.CLOSED));

    assertThat(List.of(shard.statusOf(event, 0), shard.statusOf(event, 2))).containsOnly("free");
    assertThat(resale.list().position(resale.entry(1))).isEqualTo(1);
    shard.rejected(resale.joining(3, 4, "front"), Rejection.WAITING_LIST_CLOSED);
  }

  @Test
  void shouldKeepThePositionOfARepeatedJoinButNotOfOneAfterLeaving() {
    resale.join(1, 1);
    resale.join(2, 1);
    resale.join(1, 1);
    assertThat(resale.list().position(resale.entry(1))).isEqualTo(1);

    shard.done(new LeaveWaitingList(event, 1));
    shard.done(new LeaveWaitingList(event, 1));
    resale.join(1, 1);

    assertThat(resale.list().position(resale.entry(1))).isEqualTo(2);
  }

  @Test
  void shouldKeepTheOrderOfTheDraw() {
    RoomFixture rooms = new RoomFixture(shard, VersionedFeature.RESALE);
    int tour = rooms.scheduled("tour");
    RoomFixture.Joined crowd = rooms.join(tour, 8);
    shard.advance(60_000);
    rooms.draw(tour);
    shard.done(EngineFixture.bookFree("sold", "", Selection.of(tour, 0, 1, 2, 3, 4, 5)));
    shard.done(new SetWaitingList(tour, Mode.OPEN));
    Demand one = new Demand(1, List.of("front"), false);
    shard.done(new JoinWaitingList(tour, 100, one));

    for (int leaf = 0; leaf < 8; leaf++) {
      shard.done(new JoinWaitingList(tour, leaf, one, crowd.slip(leaf), crowd.proof(leaf)));
    }
    shard.done(new JoinWaitingList(tour, 101, one, crowd.slip(0), crowd.proof(0)));

    WaitingListView list = shard.view(tour).waitingList();
    assertThat(
            IntStream.of(0, 1, 2, 3, 4, 5, 6, 7, 100, 101)
                .boxed()
                .sorted(
                    Comparator.comparingInt(
                        id -> list.position(Objects.requireNonNull(list.entry(id))))))
        .containsExactlyElementsOf(
            Stream.concat(
                    IntStream.range(0, 8)
                        .boxed()
                        .sorted(
                            Comparator.comparingLong(leaf -> rooms.position(tour, crowd, leaf))),
                    Stream.of(100, 101))
                .toList());
  }

  @Test
  void shouldRejectAPartyThatCanBuyNow() {
    shard.rejected(resale.joining(1, 4), Rejection.PLACES_AVAILABLE);
  }

  @Test
  void shouldRejectMalformedDemands() {
    shard.rejected(resale.joining(1, 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(resale.joining(1, Limits.PARTY_SIZE + 1), Rejection.MALFORMED_COMMAND);
    shard.rejected(resale.joining(1, 1, "front", "front"), Rejection.MALFORMED_COMMAND);
    shard.rejected(resale.joining(1, 1, "roof"), Rejection.CATEGORY_UNKNOWN);
  }

  @Test
  void shouldRejectTheStartOfAnOfferThatHasEnded() {
    resale.join(1, 1);
    resale.release(0);
    StartOffer start = resale.starting(1, 1000);
    shard.rejected(resale.starting(1, 0), Rejection.MALFORMED_COMMAND);

    shard.done(new LeaveWaitingList(event, 1));

    shard.rejected(start, Rejection.OFFER_ENDED);
  }
}
