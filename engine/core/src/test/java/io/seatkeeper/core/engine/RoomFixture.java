package io.seatkeeper.core.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.outcome.Outcome.SlipsLogged;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.MerkleTree;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A venue with a waiting room: short words for who joins and comes in. */
final class RoomFixture {
  static final WaitingRoomSettings PLAN =
      new WaitingRoomSettings(true, 60_000, 5000, 30_000, Bytes.copyOf(new byte[16]), 0, 100);

  final EngineFixture house;
  private final QueueDrawHasher hashes = new QueueDrawHasher();

  RoomFixture(EngineFixture house) {
    this(house, VersionedFeature.WAITING_ROOMS);
  }

  RoomFixture(EngineFixture house, VersionedFeature feature) {
    this.house = house;
    house.done(new SwitchFeatureVersion(feature.sinceVersion()));
  }

  /** People who joined together, with what they were answered. */
  record Joined(String event, List<byte[]> slips, MerkleTree tree, SlipsLogged answer) {
    MerkleProof proof(int leaf) {
      return new MerkleProof(answer.batch(), leaf, Bytes.copyOf(tree.path(leaf)));
    }

    Bytes slip(int leaf) {
      return Bytes.copyOf(slips.get(leaf));
    }
  }

  /** An event that opens in a minute, and has a waiting room. */
  int scheduled(String key) {
    int event = new OrderFixture(house).draft(key);
    house.done(new ScheduleSale(event, new SaleSchedule(wall() + 60_000, List.of())));
    house.done(new SetRoom(event, PLAN));
    return event;
  }

  long wall() {
    return 1_000_000 + house.now;
  }

  Joined join(int event, int people) {
    String key = house.view(event).key();
    List<byte[]> slips = new ArrayList<>();
    for (int person = 0; person < people; person++) {
      String secret = "%016d".formatted(++house.keys);
      slips.add(hashes.entryHash(key, secret.getBytes(UTF_8)));
    }
    MerkleTree tree = new MerkleTree(hashes, slips);
    SlipsLogged answer =
        (SlipsLogged) house.done(new LogSlips(event, Bytes.copyOf(tree.root()), people));
    return new Joined(key, slips, tree, answer);
  }

  /** The same people join once more. */
  Joined joinAgain(Joined earlier) {
    MerkleTree tree = earlier.tree();
    LogSlips log =
        new LogSlips(earlier.answer().event(), Bytes.copyOf(tree.root()), earlier.slips().size());
    return new Joined(earlier.event(), earlier.slips(), tree, (SlipsLogged) house.done(log));
  }

  /** Works the seed out and tells it. */
  void draw(int event) {
    house.done(seed(event));
  }

  RecordSeed seed(int event) {
    Bytes line = room(event).latestDraw().queueHash();
    byte[] milestones = DrawSeedChain.milestones(line.toArray(), PLAN.chainSteps(), () -> true);
    return new RecordSeed(event, line, Bytes.copyOf(Objects.requireNonNull(milestones)));
  }

  WaitingRoomView room(int event) {
    return Objects.requireNonNull(house.view(event).room());
  }

  /** Where the draw put somebody. */
  long position(int event, Joined joined, int leaf) {
    byte[] seed = DrawSeedChain.seed(room(event).latestDraw().milestones().toArray());
    return hashes.drawPosition(seed, joined.slips().get(leaf), room(event).latestDraw().people());
  }

  Enter enter(int event, long token, Joined joined, int leaf) {
    return new Enter(event, house.lease(token), joined.slip(leaf), joined.proof(leaf));
  }

  Command holdByBuyer(long token, int event, int... objects) {
    return holdByBuyer(house.lease(token), event, objects);
  }

  static Command holdByBuyer(TokenLease lease, int event, int... objects) {
    return new HoldObjects(
        lease, List.of(Selection.of(event, objects)), ChannelAccess.ofBuyer(List.of(), ""));
  }
}
