package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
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
import io.seatkeeper.core.state.ImageVariants;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** More time inside, further draws, beacons and the one turn of a named buyer. */
class FairRoomTest {

  private static final Bytes VALUE = Bytes.copyOf(new byte[48]);

  private final EngineFixture shard = new EngineFixture();
  private final RoomFixture room = new RoomFixture(shard, VersionedFeature.FAIR_WAITING);
  private final int event = room.scheduled("gala");

  private void open() {
    shard.advance(60_000);
    room.draw(event);
    shard.done(new MoveDoor(event, 100, 100));
  }

  private void postpone() {
    shard.done(new ScheduleSale(event, new SaleSchedule(room.wall() + 60_000, List.of())));
  }

  private void name(String beacon) {
    WaitingRoomSettings settings = RoomFixture.PLAN;
    shard.done(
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
    return new TokenLease(token, shard.lease(token).workspace(), shard.now + 30_000, buyer);
  }

  private Enter enter(TokenLease lease, Joined joined) {
    return new Enter(event, lease, joined.slip(0), joined.proof(0));
  }

  private long leftMillis(long token) {
    return Objects.requireNonNull(shard.engine.view().token(token)).deadlineLogMillis() - shard.now;
  }

  @Test
  void shouldHonourAddedTimeForTheOriginalLease() {
    Joined joined = room.join(event, 1);
    open();
    TokenLease lease = lease(1, "anna");
    shard.done(enter(lease, joined));

    shard.done(new AddTime(event, 20_000));
    shard.advance(49_000);

    shard.done(RoomFixture.holdByBuyer(lease, event, 0));
    assertThat(leftMillis(1)).isEqualTo(1000);
    assertThat(shard.done(enter(lease(2, "anna"), joined)))
        .isEqualTo(new Entered(event, 1, shard.now + 1000));
  }

  @Test
  void shouldNotAddTimeToAnExpiredToken() {
    Joined joined = room.join(event, 1);
    open();
    shard.done(enter(lease(1, "anna"), joined));
    shard.advance(30_000);

    shard.done(new AddTime(event, 20_000));

    shard.rejected(enter(lease(2, "anna"), joined), Rejection.SLIP_USED);
  }

  @Test
  void shouldCapAddedTimeAtTheEventsMaxHoldTime() {
    shard.done(new LetIn(event, lease(1, "guest")));

    shard.done(new AddTime(event, Limits.MAX_HOLD_MILLIS));

    assertThat(leftMillis(1)).isEqualTo(shard.view(event).settings().maxHoldMillis());
  }

  @Test
  void shouldRejectInvalidAddTimeAndCallMoreCommands() {
    int plain = new OrderFixture(shard).draft("plain");

    shard.rejected(new AddTime(event, 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(new AddTime(event, Long.MAX_VALUE), Rejection.MALFORMED_COMMAND);
    shard.rejected(new AddTime(plain, 1), Rejection.ROOM_NOT_OPEN);
    shard.rejected(new CallMore(event, 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(new CallMore(plain, 1), Rejection.ROOM_NOT_OPEN);
    shard.rejected(new CallMore(event, 1), Rejection.ROOM_NOT_POSSIBLE);
  }

  @Test
  void shouldCallMoreWhilePausedButNoMoreThanAreWaiting() {
    room.join(event, 5);
    shard.advance(60_000);
    room.draw(event);
    shard.done(new SetDoor(event, new AdmissionPolicy(true, 0)));

    assertThat(shard.done(new CallMore(event, 3))).isEqualTo(new DoorMoved(event, 3, 3));
    assertThat(shard.done(new CallMore(event, 3))).isEqualTo(new DoorMoved(event, 5, 5));
    assertThat(shard.done(new CallMore(event, 3))).isEqualTo(new DoorMoved(event, 5, 5));
  }

  @Test
  void shouldAdmitANamedBuyerOnlyOnce() {
    Joined joined = room.join(event, 1);
    open();
    shard.done(enter(lease(1, "anna"), joined));
    shard.advance(30_000);
    Joined again = room.joinAgain(joined);

    shard.rejected(enter(lease(2, "anna"), again), Rejection.SLIP_USED);
    shard.done(enter(lease(2, TokenLease.UNNAMED + 2), again));
  }

  @Test
  void shouldDrawNewcomersBehindAllWhoJoinedBeforeThePostponement() {
    Joined first = room.join(event, 3);
    shard.advance(56_000);
    room.draw(event);
    long drawn = room.position(event, first, 0);
    Joined late = room.join(event, 2);
    postpone();
    Joined newcomers = room.join(event, 40);
    open();

    shard.done(enter(lease(1, "a"), first));
    shard.done(enter(lease(2, "b"), late));
    shard.done(enter(lease(3, "c"), newcomers));

    assertThat(newcomers.answer().late()).isFalse();
    assertThat(room.room(event).draws()).extracting(QueueDraw::people).containsExactly(3L, 40L);
    assertThat(
            IntStream.range(0, 3).mapToObj(entry -> room.room(event).admission(entry).position()))
        .containsExactly(drawn, 3L, 5 + room.position(event, newcomers, 0));
  }

  @Test
  void shouldAdmitNobodyUntilEveryDrawHasItsSeed() {
    room.join(event, 3);
    shard.advance(56_000);
    RecordSeed slow = room.seed(event);
    postpone();
    room.join(event, 3);
    open();
    assertThat(room.room(event).calledCount()).isZero();

    shard.done(slow);

    assertThat(shard.done(new MoveDoor(event, 6, 6))).isEqualTo(new DoorMoved(event, 6, 6));
  }

  @Test
  void shouldReopenAnEmptyDraw() {
    shard.advance(56_000);

    postpone();

    assertThat(room.room(event).draws()).containsExactly(QueueDraw.OPEN);
  }

  @Test
  void shouldKeepLateJoinersOfAnEmptyDrawInFront() {
    shard.advance(56_000);
    room.join(event, 1);

    postpone();

    assertThat(room.room(event).draws()).extracting(QueueDraw::firstBatch).containsExactly(0, 1);
  }

  @Test
  void shouldQueueInArrivalOrderAfterTheLastAllowedDraw() {
    for (int draw = 0; draw < Limits.ROOM_DRAWS; draw++) {
      room.join(event, 1);
      shard.advance(56_000);
      postpone();
    }

    assertThat(room.join(event, 1).answer().late()).isTrue();
  }

  @Test
  void shouldRejectASeedWithoutTheAnnouncedBeacon() {
    name("beacon");
    room.join(event, 3);
    shard.advance(56_000);

    shard.rejected(room.seed(event), Rejection.SEED_DIFFERS);
    shard.rejected(seedWith(Bytes.copyOf(new byte[1001])), Rejection.MALFORMED_COMMAND);
    shard.done(seedWith(VALUE));
    shard.done(seedWith(VALUE));
    shard.rejected(seedWith(Bytes.copyOf(new byte[47])), Rejection.SEED_DIFFERS);
  }

  @Test
  void shouldRejectABeaconAnnouncedAfterTheClose() {
    room.join(event, 3);
    shard.advance(56_000);

    name("beacon");

    shard.rejected(seedWith(VALUE), Rejection.SEED_DIFFERS);
  }

  @Test
  void shouldRecordAnAbandonedBeacon() {
    name("beacon");
    room.join(event, 3);
    shard.advance(56_000);

    name("");
    room.draw(event);

    assertThat(room.room(event).latestDraw().beacon()).isEqualTo("beacon");
    assertThat(room.room(event).latestDraw().beaconValue()).isEqualTo(Bytes.EMPTY);
  }

  @Test
  void shouldRejectItsCommandsAtAnOlderFeatureVersion() {
    EngineFixture old = new EngineFixture();
    RoomFixture before = new RoomFixture(old);
    int early = before.scheduled("gala");
    before.join(early, 1);
    old.done(new SwitchFeatureVersion(13));
    old.advance(56_000);

    old.done(new ScheduleSale(early, new SaleSchedule(before.wall() + 60_000, List.of())));

    assertThat(before.join(early, 1).answer().late()).isTrue();
    old.rejected(new AddTime(early, 1), Rejection.BEHAVIOUR_TOO_OLD);
  }

  private void drawTwice() {
    name("beacon");
    room.join(event, 3);
    shard.advance(56_000);
    shard.done(seedWith(VALUE));
    postpone();
    room.join(event, 2);
    shard.done(new LetIn(event, lease(1, "guest")));
    shard.done(new AddTime(event, 5000));
  }

  @Test
  void shouldWriteAndRestoreTheGoldenSnapshot() throws IOException {
    drawTwice();
    String file = "behaviour-14/snapshot.txt";
    Golden.assertSame(file, Golden.snapshot(shard.engine));

    SeatEngine restored = Golden.restore(file);

    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }

  @Test
  void shouldIncludeAllDrawStateInTheStateHash() {
    drawTwice();
    ShardStateSnapshot image = shard.engine.image();

    assertThat(ImageVariants.of(image))
        .filteredOn(variant -> variant.place().matches(".*room\\.(draws|plan).*"))
        .hasSize(26)
        .noneMatch(variant -> variant.image().restore().computeStateHash() == image.stateHash());
  }
}
