package io.seatkeeper.simulation.world;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.MerkleProof;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.QueueDraw;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.DrawHashes;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.MerkleTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes the commands of waiting rooms: people who join, the draw, the door, and who comes in. */
final class RoomCommands {
  private static final int BATCHES_AT_ONCE = 30;
  private static final Bytes PUZZLE = Bytes.copyOf(new byte[DrawHashes.SECRET_BYTES]);

  private final Dice dice;
  private final Scene scene;
  private final WorldClock clock;
  private final SaleCommands buyers;
  private final DrawHashes hashes = new DrawHashes();
  private final List<Batch> batches = new ArrayList<>();
  private int secrets;

  /** People who joined together. */
  private record Batch(int event, List<byte[]> slips, MerkleTree tree) {}

  RoomCommands(Dice dice, Scene scene, WorldClock clock, SaleCommands buyers) {
    this.dice = dice;
    this.scene = scene;
    this.clock = clock;
    this.buyers = buyers;
  }

  /** A command about a waiting room; the shard must have an event. */
  Command next() {
    EventView event = dice.oneOf(scene.events());
    int number = dice.chance(99) ? event.event() : event.event() + 40;
    WaitingRoomView room = event.room();
    int kind = dice.between(1, 100);
    if (room == null || kind <= 5) {
      return new SetRoom(number, plan(room));
    }
    if (kind <= 10) {
      return new SetDoor(number, new AdmissionPolicy(dice.chance(30), dice.between(-1, 9)));
    }
    if (kind <= 35) {
      return join(event, number);
    }
    QueueDraw undrawn =
        room.draws().stream()
            .filter(draw -> draw.closed() && !draw.isDrawn())
            .findFirst()
            .orElse(null);
    if (kind <= (undrawn == null ? 38 : 70)) {
      return seed(undrawn == null ? room.draw() : undrawn, room.plan(), number);
    }
    if (room.draw().closed() && !event.sale().opened() && dice.chance(60)) {
      long later = clock.announcedMillis() + room.plan().drawBeforeMillis() + dice.between(0, 3000);
      return new Command.ScheduleSale(number, new SaleSchedule(later, List.of()));
    }
    if (kind <= 43) {
      return new RoomCommand.AddTime(number, dice.oneOf(0L, 1L, 4000L, 30_000L, 100_000_000L));
    }
    if (kind <= 47) {
      return new RoomCommand.CallMore(number, dice.between(0, 6));
    }
    if (kind <= 60) {
      int people = (int) room.people();
      return new MoveDoor(
          number, dice.between(0, people + 1), room.admitted() + dice.oneOf(0, 1, 2, 5));
    }
    TokenLease lease = buyers.lease(event);
    return batches.isEmpty() || kind <= 65 ? new LetIn(number, lease) : enter(event, number, lease);
  }

  private WaitingRoomSettings plan(@Nullable WaitingRoomView room) {
    if (dice.chance(4)) {
      return WaitingRoomSettings.NONE;
    }
    boolean odd = dice.chance(5);
    int opens = dice.between(odd ? -1 : 0, 20_000);
    long steps = dice.oneOf(0L, 3L, 100L, odd ? -1L : 7L);
    if (room != null && room.people() > 0 && dice.chance(90)) {
      steps = room.plan().chainSteps();
    }
    return new WaitingRoomSettings(
        dice.chance(80),
        opens,
        odd ? dice.between(-1, 30_000) : dice.between(0, opens),
        odd ? dice.oneOf(0L, 1L << 40) : dice.between(1000, 60_000),
        odd && dice.chance(50) ? Bytes.EMPTY : PUZZLE,
        dice.oneOf(0, 8, odd ? 41 : 12),
        steps,
        dice.chance(75) ? "" : odd ? "b".repeat(1001) : "beacon");
  }

  private Command join(EventView event, int number) {
    List<byte[]> slips = new ArrayList<>();
    for (int people = dice.between(1, 9); people > 0; people--) {
      byte[] secret = new byte[DrawHashes.SECRET_BYTES];
      int named = dice.chance(95) ? ++secrets : dice.between(0, secrets);
      secret[0] = (byte) named;
      secret[1] = (byte) (named >> 8);
      secret[2] = (byte) (named >> 16);
      slips.add(hashes.slip(event.key(), secret));
    }
    MerkleTree tree = new MerkleTree(hashes, slips);
    if (batches.size() == BATCHES_AT_ONCE) {
      batches.remove(dice.between(0, BATCHES_AT_ONCE - 1));
    }
    batches.add(new Batch(event.event(), slips, tree));
    Bytes root = dice.chance(99) ? Bytes.copyOf(tree.root()) : Bytes.EMPTY;
    return new LogSlips(number, root, dice.chance(99) ? slips.size() : 0);
  }

  private Command seed(QueueDraw draw, WaitingRoomSettings settings, int number) {
    if (draw.line().length() == 0 || dice.chance(4)) {
      return new RecordSeed(number, draw.line(), Bytes.EMPTY);
    }
    long steps = dice.chance(95) ? settings.chainSteps() : settings.chainSteps() + 1;
    byte[] value =
        new byte[dice.chance(draw.beacon().isEmpty() ? 5 : 80) ? dice.oneOf(48, 48, 48, 1001) : 0];
    byte[] milestones =
        DrawSeedChain.milestones(
            DrawSeedChain.start(draw.line().toArray(), value), steps, () -> true);
    return new RecordSeed(
        number, draw.line(), Bytes.copyOf(Objects.requireNonNull(milestones)), Bytes.copyOf(value));
  }

  private Command enter(EventView event, int number, TokenLease lease) {
    List<Batch> ofEvent = batches.stream().filter(batch -> batch.event() == event.event()).toList();
    Batch batch = ofEvent.isEmpty() || dice.chance(3) ? dice.oneOf(batches) : dice.oneOf(ofEvent);
    int leaf = dice.position(batch.slips().size());
    Bytes path = Bytes.copyOf(batch.tree().path(leaf));
    return new Enter(
        number,
        new TokenLease(
            dice.chance(60) ? dice.anyLong() : lease.token(),
            lease.workspace(),
            dice.chance(95) ? clock.logMillis() + dice.between(500, 40_000) : clock.logMillis(),
            dice.chance(50) ? lease.buyer() : TokenLease.UNNAMED + lease.token()),
        Bytes.copyOf(batch.slips().get(leaf)),
        new MerkleProof(
            numberOf(batch, event),
            dice.chance(97) ? leaf : leaf + 1,
            dice.chance(98) ? path : Bytes.EMPTY));
  }

  /** The number that the log gave to a batch; some other one when it never got there. */
  private int numberOf(Batch batch, EventView event) {
    WaitingRoomView room = Objects.requireNonNull(event.room());
    Bytes root = Bytes.copyOf(batch.tree().root());
    for (int number = 0; number < room.batches(); number++) {
      if (room.batch(number).root().equals(root)) {
        return number;
      }
    }
    return dice.between(-1, room.batches());
  }
}
