package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.engine.RoomFixture.Joined;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome.DoorMoved;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who waits, who is called, and who may buy. */
class RoomTest {
  private final EngineFixture shard = new EngineFixture();
  private final RoomFixture room = new RoomFixture(shard);

  @Test
  void shouldDrawTimelyJoinersAndQueueLateOnesBehindThem() {
    int event = room.scheduled("show");
    Joined early = room.join(event, 7);
    Joined alsoEarly = room.join(event, 3);
    List<EventChanged> closed =
        shard.advance(55_000).stream().map(EventChanged.class::cast).toList();
    Joined late = room.join(event, 2);
    shard.advance(5000);

    room.draw(event);
    shard.done(new MoveDoor(event, 11, 100));

    assertThat(closed).extracting(EventChanged::fact).containsExactly(EventFact.DRAW_CLOSED);
    assertThat(early.answer().late()).isFalse();
    assertThat(late.answer().late()).isTrue();
    for (int leaf = 0; leaf < 7; leaf++) {
      shard.done(room.enter(event, 1 + leaf, early, leaf));
      assertThat(room.room(event).admission(leaf).position()).isBetween(0L, 9L);
    }
    shard.done(room.enter(event, 8, alsoEarly, 2));
    shard.done(room.enter(event, 9, late, 0));
    assertThat(room.room(event).admission(8).position()).isEqualTo(10);
    assertThat(shard.rejected(room.enter(event, 10, late, 1), Rejection.NOT_YOUR_TURN))
        .isEqualTo("11");
  }

  @Test
  void shouldCloseAnOverdueDrawBeforeItsGroupMoves() {
    MoveFixture shards = new MoveFixture();
    RoomFixture source = new RoomFixture(shards.source);
    RoomFixture target = new RoomFixture(shards.target);
    int event = source.scheduled(MoveFixture.GROUP + ".show");
    source.join(event, 7);
    shards.source.done(new ScheduleSale(event, new SaleSchedule(source.wall() + 1000, List.of())));
    assertThat(source.room(event).latestDraw().closed()).isFalse();

    shards.move(2);

    assertThat(target.room(event).latestDraw().closed()).isTrue();
    assertThat(target.room(event).latestDraw().people()).isEqualTo(7);
  }

  @Test
  void shouldSellOnlyToAdmittedBuyers() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 2);
    shard.advance(60_000);
    room.draw(event);
    shard.done(new MoveDoor(event, 2, 2));
    shard.done(room.enter(event, 1, joined, 0));

    shard.done(room.holdByBuyer(1, event, 0));
    assertThat(shard.rejected(room.holdByBuyer(2, event, 1), Rejection.ROOM_FIRST))
        .isEqualTo("show");
    shard.rejected(
        new BookObjects(
            0, "o1", "", List.of(Selection.of(event, 1)), ChannelAccess.ofBuyer(List.of(), "")),
        Rejection.ROOM_FIRST);
    shard.done(shard.hold(3, event, 2));
  }

  @Test
  void shouldLetTheCodeOfAPresaleAndGuestsPassTheLine() {
    int event = room.scheduled("show");
    SaleSchedule.PresaleWindow presale =
        new SaleSchedule.PresaleWindow("", OrderFixture.CODE, room.wall(), room.wall() + 90_000);
    shard.done(new ScheduleSale(event, new SaleSchedule(room.wall() + 60_000, List.of(presale))));
    HoldObjects byCode =
        new HoldObjects(
            shard.lease(1),
            List.of(Selection.of(event, 0)),
            ChannelAccess.ofBuyer(List.of(), OrderFixture.CODE));

    shard.done(byCode);
    shard.advance(60_000);
    shard.rejected(room.holdByBuyer(2, event, 1), Rejection.ROOM_FIRST);
    shard.done(new LetIn(event, shard.lease(2)));
    shard.done(room.holdByBuyer(2, event, 1));

    assertThat(room.room(event).guestCount()).isEqualTo(1);
  }

  @Test
  void shouldRestoreARoomThatWasRemovedAfterAGuestEntered() {
    int event = room.scheduled("show");
    shard.done(new LetIn(event, shard.lease(1)));
    shard.done(new SetRoom(event, WaitingRoomSettings.NONE));

    SeatEngine restored = SeatEngine.fromSnapshot(shard.engine.image());

    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }

  @Test
  void shouldReturnTheSameTokenOnReentryUntilItExpires() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 1);
    shard.advance(60_000);
    room.draw(event);
    shard.done(new MoveDoor(event, 1, 1));
    Entered first = (Entered) shard.done(room.enter(event, 1, joined, 0));

    shard.advance(10_000);

    assertThat(first.deadlineLogMillis()).isEqualTo(shard.now + 20_000);
    assertThat(shard.done(room.enter(event, 2, joined, 0))).isEqualTo(first);
    shard.advance(20_000);
    shard.rejected(room.enter(event, 3, joined, 0), Rejection.SLIP_USED);
  }

  @Test
  void shouldCountAdmittedVisitorsWhoHaveNotBought() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 4);
    shard.advance(60_000);
    room.draw(event);
    shard.done(new MoveDoor(event, 4, 4));
    for (int person = 0; person < 4; person++) {
      shard.done(room.enter(event, 1 + person, joined, person));
    }
    for (int person = 0; person < 3; person++) {
      shard.done(room.holdByBuyer(1 + person, event, person));
    }
    assertThat(shard.engine.view().activeBuyers(event)).isEqualTo(4);

    shard.done(EngineFixture.bookHeld(1, "o1", Selection.of(event, 0)));
    shard.done(EngineFixture.end(shard.lease(2)));

    assertThat(shard.engine.view().activeBuyers(event)).isEqualTo(2);
    shard.advance(30_000);
    assertThat(shard.engine.view().activeBuyers(event)).isEqualTo(1);
  }

  @Test
  void shouldReadmitAVisitorWhoHasRejoined() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 1);
    Joined twice = room.joinAgain(joined);
    shard.advance(60_000);
    room.draw(event);
    shard.done(new MoveDoor(event, 9, 9));
    shard.done(room.enter(event, 1, joined, 0));
    shard.advance(30_000);
    shard.rejected(room.enter(event, 2, twice, 0), Rejection.SLIP_USED);

    Joined behind = room.joinAgain(joined);

    shard.done(room.enter(event, 3, behind, 0));
    assertThat(room.room(event).admission(1).position()).isEqualTo(2);
  }

  @Test
  void shouldAdmitNoMoreThanTheAdmissionLimit() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 3);
    shard.advance(60_000);
    room.draw(event);
    shard.done(new MoveDoor(event, 3, 1));
    shard.done(room.enter(event, 1, joined, 0));

    shard.rejected(room.enter(event, 2, joined, 1), Rejection.ROOM_FULL);
    assertThat(shard.done(new MoveDoor(event, 1, 2))).isEqualTo(new DoorMoved(event, 3, 2));
    shard.done(room.enter(event, 2, joined, 1));
  }

  @Test
  void shouldAdmitNobodyWhilePausedOrNotDrawnOrNotOnSale() {
    int event = room.scheduled("show");
    room.join(event, 3);
    DoorMoved shut = new DoorMoved(event, 0, 0);
    assertThat(shard.done(new MoveDoor(event, 3, 3))).isEqualTo(shut);
    shard.advance(60_000);
    assertThat(shard.done(new MoveDoor(event, 3, 3))).isEqualTo(shut);
    room.draw(event);
    shard.done(new SetDoor(event, new AdmissionPolicy(true, 0)));
    assertThat(shard.done(new MoveDoor(event, 3, 3))).isEqualTo(shut);
    shard.done(new SetDoor(event, AdmissionPolicy.ADAPTIVE));
    shard.done(new SetSaleState(event, SaleState.PAUSED));
    assertThat(shard.done(new MoveDoor(event, 3, 3))).isEqualTo(shut);

    shard.done(new SetSaleState(event, SaleState.ON_SALE));

    assertThat(shard.done(new MoveDoor(event, 3, 3))).isEqualTo(new DoorMoved(event, 3, 3));
  }

  @Test
  void shouldRejectAVisitorWhoIsNotInLine() {
    int event = room.scheduled("show");
    int other = room.scheduled("other");
    Joined joined = room.join(event, 5);
    Joined elsewhere = room.join(other, 5);
    shard.advance(60_000);
    room.draw(event);
    shard.done(new MoveDoor(event, 5, 5));

    shard.rejected(room.enter(event, 1, elsewhere, 0), Rejection.SLIP_UNKNOWN);
    MerkleProof othersPlace = new MerkleProof(0, 1, joined.proof(0).path());
    shard.rejected(
        new Enter(event, shard.lease(1), joined.slip(0), othersPlace), Rejection.SLIP_UNKNOWN);
    MerkleProof noBatch = new MerkleProof(1, 0, joined.proof(0).path());
    shard.rejected(
        new Enter(event, shard.lease(1), joined.slip(0), noBatch), Rejection.SLIP_UNKNOWN);
    shard.done(room.enter(event, 1, joined, 0));
  }

  @Test
  void shouldLetPeopleJoinFromTheAnnouncedTimeUntilTheSaleCloses() {
    int event = room.scheduled("show");
    shard.done(new ScheduleSale(event, new SaleSchedule(room.wall() + 60_001, List.of())));
    LogSlips slips = new LogSlips(event, Bytes.copyOf(new byte[32]), 1);

    assertThat(shard.rejected(slips, Rejection.ROOM_NOT_OPEN)).isEqualTo("show");
    shard.advance(1);
    shard.done(slips);
    shard.done(new SetSaleState(event, SaleState.CLOSED));
    shard.rejected(slips, Rejection.ROOM_NOT_OPEN);
  }

  @Test
  void shouldCloseTheDrawWhenTheOrganiserOpensTheSaleByHand() {
    int event = room.scheduled("show");
    Joined early = room.join(event, 1);
    shard.done(new SetSaleState(event, SaleState.ON_SALE));
    Joined late = room.join(event, 1);
    room.draw(event);
    shard.done(new MoveDoor(event, 1, 5));

    shard.done(room.enter(event, 1, early, 0));
    shard.rejected(room.enter(event, 2, late, 0), Rejection.NOT_YOUR_TURN);
  }

  @Test
  void shouldServePeopleInOrderWhereTheRoomCameAfterTheOpening() {
    int event = shard.event("show");
    shard.done(new SetRoom(event, RoomFixture.PLAN));
    Joined joined = room.join(event, 3);
    shard.done(new MoveDoor(event, 2, 5));

    shard.done(room.enter(event, 1, joined, 1));
    shard.rejected(room.enter(event, 2, joined, 2), Rejection.NOT_YOUR_TURN);
  }

  @Test
  void shouldAcceptOnlyOneSeed() {
    int event = room.scheduled("show");
    room.join(event, 3);
    Bytes milestones = Bytes.copyOf(new byte[64 * 32]);
    shard.rejected(new RecordSeed(event, Bytes.EMPTY, milestones), Rejection.SEED_DIFFERS);
    shard.advance(55_000);
    RecordSeed seed = room.seed(event);

    shard.rejected(
        new RecordSeed(event, Bytes.copyOf(new byte[32]), milestones), Rejection.SEED_DIFFERS);
    shard.done(seed);
    shard.done(seed);
    shard.rejected(new RecordSeed(event, seed.line(), milestones), Rejection.SEED_DIFFERS);
  }

  @Test
  void shouldNotChangeTheDrawOnceSomebodyIsInLine() {
    int event = room.scheduled("show");
    WaitingRoomSettings settings = RoomFixture.PLAN;
    WaitingRoomSettings quicker =
        new WaitingRoomSettings(
            true,
            settings.opensBeforeMillis(),
            settings.drawBeforeMillis(),
            settings.insideMillis(),
            settings.puzzle(),
            settings.puzzleBits(),
            1);
    shard.done(new SetRoom(event, quicker));
    shard.done(new SetRoom(event, settings));
    room.join(event, 1);

    shard.rejected(new SetRoom(event, quicker), Rejection.ROOM_NOT_POSSIBLE);
    shard.rejected(new SetRoom(event, WaitingRoomSettings.NONE), Rejection.ROOM_NOT_POSSIBLE);
  }
}
