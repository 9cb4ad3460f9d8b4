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
  private final EngineFixture house = new EngineFixture();
  private final RoomFixture room = new RoomFixture(house);

  @Test
  void shouldDrawWhoJoinedInTimeAndPutOthersBehindThemInOrder() {
    int event = room.scheduled("show");
    Joined early = room.join(event, 7);
    Joined alsoEarly = room.join(event, 3);
    List<EventChanged> closed = house.pass(55_000).stream().map(EventChanged.class::cast).toList();
    Joined late = room.join(event, 2);
    house.pass(5000);

    room.draw(event);
    house.done(new MoveDoor(event, 11, 100));

    assertThat(closed).extracting(EventChanged::fact).containsExactly(EventFact.DRAW_CLOSED);
    assertThat(early.answer().late()).isFalse();
    assertThat(late.answer().late()).isTrue();
    for (int leaf = 0; leaf < 7; leaf++) {
      house.done(room.enter(event, 1 + leaf, early, leaf));
      assertThat(room.room(event).admission(leaf).position()).isBetween(0L, 9L);
    }
    house.done(room.enter(event, 8, alsoEarly, 2));
    house.done(room.enter(event, 9, late, 0));
    assertThat(room.room(event).admission(8).position()).isEqualTo(10);
    assertThat(house.refused(room.enter(event, 10, late, 1), Rejection.NOT_YOUR_TURN))
        .isEqualTo("11");
  }

  @Test
  void shouldCloseAnOverdueDrawBeforeItsGroupMoves() {
    MoveFixture shards = new MoveFixture();
    RoomFixture source = new RoomFixture(shards.here);
    RoomFixture target = new RoomFixture(shards.there);
    int event = source.scheduled(MoveFixture.GROUP + ".show");
    source.join(event, 7);
    shards.here.done(new ScheduleSale(event, new SaleSchedule(source.wall() + 1000, List.of())));
    assertThat(source.room(event).latestDraw().closed()).isFalse();

    shards.move(2);

    assertThat(target.room(event).latestDraw().closed()).isTrue();
    assertThat(target.room(event).latestDraw().people()).isEqualTo(7);
  }

  @Test
  void shouldSellToNobodyWhoHasNotComeIn() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 2);
    house.pass(60_000);
    room.draw(event);
    house.done(new MoveDoor(event, 2, 2));
    house.done(room.enter(event, 1, joined, 0));

    house.done(room.holdByBuyer(1, event, 0));
    assertThat(house.refused(room.holdByBuyer(2, event, 1), Rejection.ROOM_FIRST))
        .isEqualTo("show");
    house.refused(
        new BookObjects(
            0, "o1", "", List.of(Selection.of(event, 1)), ChannelAccess.ofBuyer(List.of(), "")),
        Rejection.ROOM_FIRST);
    house.done(house.hold(3, event, 2));
  }

  @Test
  void shouldLetTheCodeOfAPresaleAndGuestsPassTheLine() {
    int event = room.scheduled("show");
    SaleSchedule.PresaleWindow presale =
        new SaleSchedule.PresaleWindow("", OrderFixture.CODE, room.wall(), room.wall() + 90_000);
    house.done(new ScheduleSale(event, new SaleSchedule(room.wall() + 60_000, List.of(presale))));
    HoldObjects byCode =
        new HoldObjects(
            house.lease(1),
            List.of(Selection.of(event, 0)),
            ChannelAccess.ofBuyer(List.of(), OrderFixture.CODE));

    house.done(byCode);
    house.pass(60_000);
    house.refused(room.holdByBuyer(2, event, 1), Rejection.ROOM_FIRST);
    house.done(new LetIn(event, house.lease(2)));
    house.done(room.holdByBuyer(2, event, 1));

    assertThat(room.room(event).guestCount()).isEqualTo(1);
  }

  @Test
  void shouldRestoreARoomThatWasTakenAwayAfterAGuestCameIn() {
    int event = room.scheduled("show");
    house.done(new LetIn(event, house.lease(1)));
    house.done(new SetRoom(event, WaitingRoomSettings.NONE));

    SeatEngine restored = SeatEngine.fromSnapshot(house.engine.image());

    assertThat(restored.view().stateHash()).isEqualTo(house.engine.view().stateHash());
  }

  @Test
  void shouldGiveWhoAsksAgainTheSameTokenUntilItsTimeIsOver() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 1);
    house.pass(60_000);
    room.draw(event);
    house.done(new MoveDoor(event, 1, 1));
    Entered first = (Entered) house.done(room.enter(event, 1, joined, 0));

    house.pass(10_000);

    assertThat(first.deadlineLogMillis()).isEqualTo(house.now + 20_000);
    assertThat(house.done(room.enter(event, 2, joined, 0))).isEqualTo(first);
    house.pass(20_000);
    house.refused(room.enter(event, 3, joined, 0), Rejection.SLIP_USED);
  }

  @Test
  void shouldCountWhoIsInsideAndHasNotBought() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 4);
    house.pass(60_000);
    room.draw(event);
    house.done(new MoveDoor(event, 4, 4));
    for (int person = 0; person < 4; person++) {
      house.done(room.enter(event, 1 + person, joined, person));
    }
    for (int person = 0; person < 3; person++) {
      house.done(room.holdByBuyer(1 + person, event, person));
    }
    assertThat(house.engine.view().activeBuyers(event)).isEqualTo(4);

    house.done(EngineFixture.bookHeld(1, "o1", Selection.of(event, 0)));
    house.done(EngineFixture.end(house.lease(2)));

    assertThat(house.engine.view().activeBuyers(event)).isEqualTo(2);
    house.pass(30_000);
    assertThat(house.engine.view().activeBuyers(event)).isEqualTo(1);
  }

  @Test
  void shouldLetSomebodyInOnceMoreWhoHasJoinedAgain() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 1);
    Joined twice = room.joinAgain(joined);
    house.pass(60_000);
    room.draw(event);
    house.done(new MoveDoor(event, 9, 9));
    house.done(room.enter(event, 1, joined, 0));
    house.pass(30_000);
    house.refused(room.enter(event, 2, twice, 0), Rejection.SLIP_USED);

    Joined behind = room.joinAgain(joined);

    house.done(room.enter(event, 3, behind, 0));
    assertThat(room.room(event).admission(1).position()).isEqualTo(2);
  }

  @Test
  void shouldLetInNoMoreThanTheSaleServes() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 3);
    house.pass(60_000);
    room.draw(event);
    house.done(new MoveDoor(event, 3, 1));
    house.done(room.enter(event, 1, joined, 0));

    house.refused(room.enter(event, 2, joined, 1), Rejection.ROOM_FULL);
    assertThat(house.done(new MoveDoor(event, 1, 2))).isEqualTo(new DoorMoved(event, 3, 2));
    house.done(room.enter(event, 2, joined, 1));
  }

  @Test
  void shouldKeepTheDoorShutWhilePausedOrNotDrawnOrNotOnSale() {
    int event = room.scheduled("show");
    room.join(event, 3);
    DoorMoved shut = new DoorMoved(event, 0, 0);
    assertThat(house.done(new MoveDoor(event, 3, 3))).isEqualTo(shut);
    house.pass(60_000);
    assertThat(house.done(new MoveDoor(event, 3, 3))).isEqualTo(shut);
    room.draw(event);
    house.done(new SetDoor(event, new AdmissionPolicy(true, 0)));
    assertThat(house.done(new MoveDoor(event, 3, 3))).isEqualTo(shut);
    house.done(new SetDoor(event, AdmissionPolicy.ADAPTIVE));
    house.done(new SetSaleState(event, SaleState.PAUSED));
    assertThat(house.done(new MoveDoor(event, 3, 3))).isEqualTo(shut);

    house.done(new SetSaleState(event, SaleState.ON_SALE));

    assertThat(house.done(new MoveDoor(event, 3, 3))).isEqualTo(new DoorMoved(event, 3, 3));
  }

  @Test
  void shouldRefuseWhoIsNotInLine() {
    int event = room.scheduled("show");
    int other = room.scheduled("other");
    Joined joined = room.join(event, 5);
    Joined elsewhere = room.join(other, 5);
    house.pass(60_000);
    room.draw(event);
    house.done(new MoveDoor(event, 5, 5));

    house.refused(room.enter(event, 1, elsewhere, 0), Rejection.SLIP_UNKNOWN);
    MerkleProof othersPlace = new MerkleProof(0, 1, joined.proof(0).path());
    house.refused(
        new Enter(event, house.lease(1), joined.slip(0), othersPlace), Rejection.SLIP_UNKNOWN);
    MerkleProof noBatch = new MerkleProof(1, 0, joined.proof(0).path());
    house.refused(
        new Enter(event, house.lease(1), joined.slip(0), noBatch), Rejection.SLIP_UNKNOWN);
    house.done(room.enter(event, 1, joined, 0));
  }

  @Test
  void shouldLetPeopleJoinFromTheAnnouncedTimeUntilTheSaleCloses() {
    int event = room.scheduled("show");
    house.done(new ScheduleSale(event, new SaleSchedule(room.wall() + 60_001, List.of())));
    LogSlips slips = new LogSlips(event, Bytes.copyOf(new byte[32]), 1);

    assertThat(house.refused(slips, Rejection.ROOM_NOT_OPEN)).isEqualTo("show");
    house.pass(1);
    house.done(slips);
    house.done(new SetSaleState(event, SaleState.CLOSED));
    house.refused(slips, Rejection.ROOM_NOT_OPEN);
  }

  @Test
  void shouldCloseTheDrawWhenTheOrganiserOpensTheSaleByHand() {
    int event = room.scheduled("show");
    Joined early = room.join(event, 1);
    house.done(new SetSaleState(event, SaleState.ON_SALE));
    Joined late = room.join(event, 1);
    room.draw(event);
    house.done(new MoveDoor(event, 1, 5));

    house.done(room.enter(event, 1, early, 0));
    house.refused(room.enter(event, 2, late, 0), Rejection.NOT_YOUR_TURN);
  }

  @Test
  void shouldServePeopleInOrderWhereTheRoomCameAfterTheOpening() {
    int event = house.event("show");
    house.done(new SetRoom(event, RoomFixture.PLAN));
    Joined joined = room.join(event, 3);
    house.done(new MoveDoor(event, 2, 5));

    house.done(room.enter(event, 1, joined, 1));
    house.refused(room.enter(event, 2, joined, 2), Rejection.NOT_YOUR_TURN);
  }

  @Test
  void shouldTakeOneSeedOnly() {
    int event = room.scheduled("show");
    room.join(event, 3);
    Bytes milestones = Bytes.copyOf(new byte[64 * 32]);
    house.refused(new RecordSeed(event, Bytes.EMPTY, milestones), Rejection.SEED_DIFFERS);
    house.pass(55_000);
    RecordSeed seed = room.seed(event);

    house.refused(
        new RecordSeed(event, Bytes.copyOf(new byte[32]), milestones), Rejection.SEED_DIFFERS);
    house.done(seed);
    house.done(seed);
    house.refused(new RecordSeed(event, seed.line(), milestones), Rejection.SEED_DIFFERS);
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
    house.done(new SetRoom(event, quicker));
    house.done(new SetRoom(event, settings));
    room.join(event, 1);

    house.refused(new SetRoom(event, quicker), Rejection.ROOM_NOT_POSSIBLE);
    house.refused(new SetRoom(event, WaitingRoomSettings.NONE), Rejection.ROOM_NOT_POSSIBLE);
  }
}
