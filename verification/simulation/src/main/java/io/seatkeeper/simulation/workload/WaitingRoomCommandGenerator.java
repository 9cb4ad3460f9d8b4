package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.MerkleTree;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Generates waiting room commands: joins, the draw, admission and entries. */
final class WaitingRoomCommandGenerator {
  private static final int BATCHES_AT_ONCE = 30;
  private static final Bytes PUZZLE = Bytes.copyOf(new byte[QueueDrawHasher.SECRET_BYTES]);

  private final SeededRandom random;
  private final GeneratorContext context;
  private final GeneratorClock clock;
  private final SaleCommandGenerator buyers;
  private final QueueDrawHasher hashes = new QueueDrawHasher();
  private final List<Batch> batches = new ArrayList<>();
  private int secrets;

  /** People who joined together. */
  private record Batch(int event, List<byte[]> slips, MerkleTree tree) {}

  WaitingRoomCommandGenerator(
      SeededRandom random,
      GeneratorContext context,
      GeneratorClock clock,
      SaleCommandGenerator buyers) {
    this.random = random;
    this.context = context;
    this.clock = clock;
    this.buyers = buyers;
  }

  /** A command about a waiting room; the shard must have an event. */
  Command nextCommand() {
    EventView event = random.oneOf(context.events());
    int number = random.chance(99) ? event.event() : event.event() + 40;
    WaitingRoomView room = event.room();
    int kind = random.between(1, 100);
    if (room == null || kind <= 5) {
      return new SetRoom(number, randomSettings(room));
    }
    if (kind <= 10) {
      return new SetDoor(number, new AdmissionPolicy(random.chance(30), random.between(-1, 9)));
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
      return recordSeed(undrawn == null ? room.latestDraw() : undrawn, room.settings(), number);
    }
    if (room.latestDraw().closed() && !event.sale().opened() && random.chance(60)) {
      long laterMillis =
          clock.trueWallMillis() + room.settings().drawBeforeMillis() + random.between(0, 3000);
      return new Command.ScheduleSale(number, new SaleSchedule(laterMillis, List.of()));
    }
    if (kind <= 43) {
      return new RoomCommand.AddTime(number, random.oneOf(0L, 1L, 4000L, 30_000L, 100_000_000L));
    }
    if (kind <= 47) {
      return new RoomCommand.CallMore(number, random.between(0, 6));
    }
    if (kind <= 60) {
      int people = (int) room.joinedCount();
      return new MoveDoor(
          number, random.between(0, people + 1), room.admissionLimit() + random.oneOf(0, 1, 2, 5));
    }
    TokenLease lease = buyers.lease(event);
    return batches.isEmpty() || kind <= 65 ? new LetIn(number, lease) : enter(event, number, lease);
  }

  private WaitingRoomSettings randomSettings(@Nullable WaitingRoomView room) {
    if (random.chance(4)) {
      return WaitingRoomSettings.NONE;
    }
    boolean odd = random.chance(5);
    int opens = random.between(odd ? -1 : 0, 20_000);
    long steps = random.oneOf(0L, 3L, 100L, odd ? -1L : 7L);
    if (room != null && room.joinedCount() > 0 && random.chance(90)) {
      steps = room.settings().chainSteps();
    }
    return new WaitingRoomSettings(
        random.chance(80),
        opens,
        odd ? random.between(-1, 30_000) : random.between(0, opens),
        odd ? random.oneOf(0L, 1L << 40) : random.between(1000, 60_000),
        odd && random.chance(50) ? Bytes.EMPTY : PUZZLE,
        random.oneOf(0, 8, odd ? 41 : 12),
        steps,
        random.chance(75) ? "" : odd ? "b".repeat(1001) : "beacon");
  }

  private Command join(EventView event, int number) {
    List<byte[]> slips = new ArrayList<>();
    for (int people = random.between(1, 9); people > 0; people--) {
      byte[] secret = new byte[QueueDrawHasher.SECRET_BYTES];
      int index = random.chance(95) ? ++secrets : random.between(0, secrets);
      secret[0] = (byte) index;
      secret[1] = (byte) (index >> 8);
      secret[2] = (byte) (index >> 16);
      slips.add(hashes.entryHash(event.key(), secret));
    }
    MerkleTree tree = new MerkleTree(hashes, slips);
    if (batches.size() == BATCHES_AT_ONCE) {
      batches.remove(random.between(0, BATCHES_AT_ONCE - 1));
    }
    batches.add(new Batch(event.event(), slips, tree));
    Bytes root = random.chance(99) ? Bytes.copyOf(tree.root()) : Bytes.EMPTY;
    return new LogSlips(number, root, random.chance(99) ? slips.size() : 0);
  }

  private Command recordSeed(QueueDraw draw, WaitingRoomSettings settings, int number) {
    if (draw.queueHash().length() == 0 || random.chance(4)) {
      return new RecordSeed(number, draw.queueHash(), Bytes.EMPTY);
    }
    long steps = random.chance(95) ? settings.chainSteps() : settings.chainSteps() + 1;
    byte[] value =
        new byte
            [random.chance(draw.beacon().isEmpty() ? 5 : 80) ? random.oneOf(48, 48, 48, 1001) : 0];
    byte[] milestones =
        DrawSeedChain.milestones(
            DrawSeedChain.startHash(draw.queueHash().toArray(), value), steps, () -> true);
    return new RecordSeed(
        number,
        draw.queueHash(),
        Bytes.copyOf(Objects.requireNonNull(milestones)),
        Bytes.copyOf(value));
  }

  /** A queue entry with its proof, mostly of this event; null if nobody has joined any room. */
  @Nullable Enter randomQueueEntry(EventView event) {
    return batches.isEmpty() || event.room() == null
        ? null
        : enter(event, event.event(), buyers.lease(event));
  }

  private Enter enter(EventView event, int number, TokenLease lease) {
    List<Batch> ofEvent = batches.stream().filter(batch -> batch.event() == event.event()).toList();
    Batch batch =
        ofEvent.isEmpty() || random.chance(3) ? random.oneOf(batches) : random.oneOf(ofEvent);
    int leaf = random.nextIndex(batch.slips().size());
    Bytes path = Bytes.copyOf(batch.tree().path(leaf));
    return new Enter(
        number,
        new TokenLease(
            random.chance(60) ? random.anyLong() : lease.token(),
            lease.workspace(),
            random.chance(95) ? clock.logMillis() + random.between(500, 40_000) : clock.logMillis(),
            random.chance(50) ? lease.buyer() : TokenLease.UNNAMED + lease.token()),
        Bytes.copyOf(batch.slips().get(leaf)),
        new MerkleProof(
            batchNumber(batch, event),
            random.chance(97) ? leaf : leaf + 1,
            random.chance(98) ? path : Bytes.EMPTY));
  }

  /** The number that the log gave to a batch; some other one when it never got there. */
  private int batchNumber(Batch batch, EventView event) {
    WaitingRoomView room = Objects.requireNonNull(event.room());
    Bytes root = Bytes.copyOf(batch.tree().root());
    for (int number = 0; number < room.batchCount(); number++) {
      if (room.batch(number).root().equals(root)) {
        return number;
      }
    }
    return random.between(-1, room.batchCount());
  }
}
