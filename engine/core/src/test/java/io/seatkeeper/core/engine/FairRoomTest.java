package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.RoomCommand.AddTime;
import io.seatkeeper.core.command.RoomCommand.CallMore;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.engine.RoomFixture.Joined;
import io.seatkeeper.core.outcome.Outcome.DoorMoved;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.ImageVariants;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** More time inside, further draws, beacons and the one turn of a named buyer. */
class FairRoomTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final Bytes VALUE = Bytes.copyOf(new byte[48]);

  private final EngineFixture house = new EngineFixture();
  private final RoomFixture room = new RoomFixture(house, VersionedFeature.FAIR_WAITING);
  private final int event = room.scheduled("gala");

  private void open() {
    house.pass(60_000);
    room.draw(event);
    house.done(new MoveDoor(event, 100, 100));
  }

  private void postpone() {
    house.done(new ScheduleSale(event, new SaleSchedule(room.wall() + 60_000, List.of())));
  }

  private void name(String beacon) {
    WaitingRoomSettings settings = RoomFixture.PLAN;
    house.done(
        new SetRoom(
            event,
            new WaitingRoomSettings(
                true, 60_000, 5000, 30_000, settings.puzzle(), 0, settings.chainSteps(), beacon)));
  }

  private RecordSeed seedWith(Bytes value) {
    RecordSeed plain = room.seed(event);
    return new RecordSeed(event, plain.line(), plain.milestones(), value);
  }

  private TokenLease lease(long token, String buyer) {
    return new TokenLease(token, house.lease(token).workspace(), house.now + 30_000, buyer);
  }

  private Enter enter(TokenLease lease, Joined joined) {
    return new Enter(event, lease, joined.slip(0), joined.proof(0));
  }

  private long leftMillis(long token) {
    return Objects.requireNonNull(house.engine.view().token(token)).deadlineLogMillis() - house.now;
  }

  @Test
  void shouldLetWhoGotMoreTimeHoldWithTheLeaseOfBefore() {
    Joined joined = room.join(event, 1);
    open();
    TokenLease lease = lease(1, "anna");
    house.done(enter(lease, joined));

    house.done(new AddTime(event, 20_000));
    house.pass(49_000);

    house.done(RoomFixture.holdByBuyer(lease, event, 0));
    assertThat(leftMillis(1)).isEqualTo(1000);
    assertThat(house.done(enter(lease(2, "anna"), joined)))
        .isEqualTo(new Entered(event, 1, house.now + 1000));
  }

  @Test
  void shouldGiveNoTimeToWhoHasNoneLeft() {
    Joined joined = room.join(event, 1);
    open();
    house.done(enter(lease(1, "anna"), joined));
    house.pass(30_000);

    house.done(new AddTime(event, 20_000));

    house.refused(enter(lease(2, "anna"), joined), Rejection.SLIP_USED);
  }

  @Test
  void shouldGiveNoMoreTimeThanTheEventTakesAToken() {
    house.done(new LetIn(event, lease(1, "guest")));

    house.done(new AddTime(event, Limits.MAX_HOLD_MILLIS));

    assertThat(leftMillis(1)).isEqualTo(house.view(event).settings().maxHoldMillis());
  }

  @Test
  void shouldRefuseTimeAndCallsThatAreNone() {
    int plain = new OrderFixture(house).draft("plain");

    house.refused(new AddTime(event, 0), Rejection.MALFORMED_COMMAND);
    house.refused(new AddTime(event, Long.MAX_VALUE), Rejection.MALFORMED_COMMAND);
    house.refused(new AddTime(plain, 1), Rejection.ROOM_NOT_OPEN);
    house.refused(new CallMore(event, 0), Rejection.MALFORMED_COMMAND);
    house.refused(new CallMore(plain, 1), Rejection.ROOM_NOT_OPEN);
    house.refused(new CallMore(event, 1), Rejection.ROOM_NOT_POSSIBLE);
  }

  @Test
  void shouldCallMoreThroughAPausedDoorAndNoMoreThanWait() {
    room.join(event, 5);
    house.pass(60_000);
    room.draw(event);
    house.done(new SetDoor(event, new AdmissionPolicy(true, 0)));

    assertThat(house.done(new CallMore(event, 3))).isEqualTo(new DoorMoved(event, 3, 3));
    assertThat(house.done(new CallMore(event, 3))).isEqualTo(new DoorMoved(event, 5, 5));
    assertThat(house.done(new CallMore(event, 3))).isEqualTo(new DoorMoved(event, 5, 5));
  }

  @Test
  void shouldGiveANamedBuyerOneTurn() {
    Joined joined = room.join(event, 1);
    open();
    house.done(enter(lease(1, "anna"), joined));
    house.pass(30_000);
    Joined again = room.joinAgain(joined);

    house.refused(enter(lease(2, "anna"), again), Rejection.SLIP_USED);
    house.done(enter(lease(2, TokenLease.UNNAMED + 2), again));
  }

  @Test
  void shouldDrawNewcomersBehindAllWhoJoinedBeforeThePostponement() {
    Joined first = room.join(event, 3);
    house.pass(56_000);
    room.draw(event);
    long drawn = room.position(event, first, 0);
    Joined late = room.join(event, 2);
    postpone();
    Joined newcomers = room.join(event, 40);
    open();

    house.done(enter(lease(1, "a"), first));
    house.done(enter(lease(2, "b"), late));
    house.done(enter(lease(3, "c"), newcomers));

    assertThat(newcomers.answer().late()).isFalse();
    assertThat(room.room(event).draws()).extracting(QueueDraw::people).containsExactly(3L, 40L);
    assertThat(
            IntStream.range(0, 3).mapToObj(entry -> room.room(event).admission(entry).position()))
        .containsExactly(drawn, 3L, 5 + room.position(event, newcomers, 0));
  }

  @Test
  void shouldKeepTheDoorShutUntilEveryDrawHasItsSeed() {
    room.join(event, 3);
    house.pass(56_000);
    RecordSeed slow = room.seed(event);
    postpone();
    room.join(event, 3);
    open();
    assertThat(room.room(event).calledCount()).isZero();

    house.done(slow);

    assertThat(house.done(new MoveDoor(event, 6, 6))).isEqualTo(new DoorMoved(event, 6, 6));
  }

  @Test
  void shouldOpenADrawOfNobodyAgain() {
    house.pass(56_000);

    postpone();

    assertThat(room.room(event).draws()).containsExactly(QueueDraw.OPEN);
  }

  @Test
  void shouldKeepWhoCameAfterADrawOfNobodyInFront() {
    house.pass(56_000);
    room.join(event, 1);

    postpone();

    assertThat(room.room(event).draws()).extracting(QueueDraw::firstBatch).containsExactly(0, 1);
  }

  @Test
  void shouldHavePeopleStandInOrderAfterTheLastDraw() {
    for (int draw = 0; draw < Limits.ROOM_DRAWS; draw++) {
      room.join(event, 1);
      house.pass(56_000);
      postpone();
    }

    assertThat(room.join(event, 1).answer().late()).isTrue();
  }

  @Test
  void shouldTakeNoSeedWithoutTheBeaconThatWasNamed() {
    name("beacon");
    room.join(event, 3);
    house.pass(56_000);

    house.refused(room.seed(event), Rejection.SEED_DIFFERS);
    house.refused(seedWith(Bytes.copyOf(new byte[1001])), Rejection.MALFORMED_COMMAND);
    house.done(seedWith(VALUE));
    house.done(seedWith(VALUE));
    house.refused(seedWith(Bytes.copyOf(new byte[47])), Rejection.SEED_DIFFERS);
  }

  @Test
  void shouldTakeNoBeaconThatWasNamedAfterTheClose() {
    room.join(event, 3);
    house.pass(56_000);

    name("beacon");

    house.refused(seedWith(VALUE), Rejection.SEED_DIFFERS);
  }

  @Test
  void shouldRememberABeaconThatWasGivenUp() {
    name("beacon");
    room.join(event, 3);
    house.pass(56_000);

    name("");
    room.draw(event);

    assertThat(room.room(event).latestDraw().beacon()).isEqualTo("beacon");
    assertThat(room.room(event).latestDraw().beaconValue()).isEqualTo(Bytes.EMPTY);
  }

  @Test
  void shouldKnowNoneOfItBeforeItsVersion() {
    EngineFixture old = new EngineFixture();
    RoomFixture before = new RoomFixture(old);
    int early = before.scheduled("gala");
    before.join(early, 1);
    old.done(new SwitchBehaviour(13));
    old.pass(56_000);

    old.done(new ScheduleSale(early, new SaleSchedule(before.wall() + 60_000, List.of())));

    assertThat(before.join(early, 1).answer().late()).isTrue();
    old.refused(new AddTime(early, 1), Rejection.BEHAVIOUR_TOO_OLD);
  }

  private void drawTwice() {
    name("beacon");
    room.join(event, 3);
    house.pass(56_000);
    house.done(seedWith(VALUE));
    postpone();
    room.join(event, 2);
    house.done(new LetIn(event, lease(1, "guest")));
    house.done(new AddTime(event, 5000));
  }

  @Test
  void shouldWriteAndRestoreTheSnapshotOfThen() throws IOException {
    drawTwice();
    String file = "behaviour-14/snapshot.txt";
    List<String> snapshot = new ArrayList<>();
    SnapshotCodec.capture(house.engine).writeFrames(frame -> snapshot.add(HEX.formatHex(frame)));
    Golden.assertSame(file, snapshot);

    Iterator<String> frames = Golden.lines(file).iterator();
    SeatEngine restored =
        SnapshotCodec.restore(() -> frames.hasNext() ? HEX.parseHex(frames.next()) : null);

    assertThat(restored.view().stateHash()).isEqualTo(house.engine.view().stateHash());
  }

  @Test
  void shouldSeeEverythingOfDrawsInTheStateHash() {
    drawTwice();
    ShardStateSnapshot image = house.engine.image();

    assertThat(ImageVariants.of(image))
        .filteredOn(variant -> variant.place().matches(".*room\\.(draws|plan).*"))
        .hasSize(26)
        .noneMatch(variant -> variant.image().restore().computeStateHash() == image.stateHash());
  }
}
