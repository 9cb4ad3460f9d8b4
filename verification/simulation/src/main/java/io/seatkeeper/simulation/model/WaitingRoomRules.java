package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.AddTime;
import io.seatkeeper.core.command.RoomCommand.CallMore;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.simulation.queue.NaiveWaitingRoom;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Model rules for queueing for an event and for admission. */
final class WaitingRoomRules {
  private static final long MONTH_MILLIS = 30L * 24 * 60 * 60 * 1000;
  private static final int FAIR = 14;
  private static final int HASH = 32;
  private static final int MILESTONES = 64 * HASH;

  private final NaiveShard shard;
  private final SaleRules saleRules;
  private final QueueDrawRules drawRules;
  private final SelectionRules selectionRules;

  WaitingRoomRules(NaiveShard shard, SaleRules saleRules) {
    this.shard = shard;
    this.saleRules = saleRules;
    this.drawRules = new QueueDrawRules(shard);
    this.selectionRules = new SelectionRules(shard);
  }

  Outcome apply(RoomCommand command) {
    shard.checkBehaviour(7);
    if (command instanceof AddTime
        || command instanceof CallMore
        || (command instanceof SetRoom set && !set.plan().beacon().isEmpty())
        || (command instanceof RecordSeed seed && seed.beaconValue().length() > 0)) {
      shard.checkBehaviour(FAIR);
    }
    NaiveEvent event = selectionRules.event(command.event());
    Outcome outcome = apply(command, event);
    if (event.room != null && event.room.isUnused()) {
      event.room = null;
    }
    return outcome;
  }

  private Outcome apply(RoomCommand command, NaiveEvent event) {
    return switch (command) {
      case SetRoom set -> set(event, set.plan());
      case SetDoor set -> set(event, set);
      case LogSlips log -> join(event, log);
      case RecordSeed seed -> drawRules.seed(event, seed);
      case MoveDoor move -> move(event, move);
      case Enter enter -> enter(event, enter);
      case LetIn guest -> letIn(event, guest);
      case AddTime more -> addTime(event, more);
      case CallMore more -> call(event, more);
    };
  }

  private Outcome set(NaiveEvent event, WaitingRoomSettings plan) {
    if (!plan.equals(WaitingRoomSettings.NONE)) {
      long opens = plan.opensBeforeMillis();
      possible(
          opens >= 0 && opens <= MONTH_MILLIS,
          "an opening after the sale's, or more than 30 days before it");
      possible(
          plan.drawBeforeMillis() >= 0 && plan.drawBeforeMillis() <= opens,
          "a draw that closes after the sale's opening, or before anybody can join");
      possible(
          plan.insideMillis() >= 1000 && plan.insideMillis() <= MONTH_MILLIS,
          "a time to choose places of less than a second or more than 30 days");
      possible(
          plan.puzzle().length() == 16 && plan.puzzleBits() >= 0 && plan.puzzleBits() <= 40,
          "a puzzle of another length");
      possible(plan.beacon().length() <= 1000, "a beacon with too long a name");
      possible(
          plan.chainSteps() >= 0 && plan.chainSteps() <= 2_000_000_000_000L,
          "a seed that takes too long");
    }
    NaiveWaitingRoom room = event.room;
    WaitingRoomSettings before = room == null ? WaitingRoomSettings.NONE : room.plan;
    possible(
        room == null
            || room.people() == 0
            || (plan.puzzle().equals(before.puzzle()) && plan.chainSteps() == before.chainSteps()),
        "another puzzle or seed while people are in line");
    if (plan.equals(before)) {
      return new Outcome.RoomSet(event.number);
    }

    shard.aboutToChange();
    if (room == null) {
      room = new NaiveWaitingRoom();
      event.room = room;
    }
    room.plan = plan;
    shard.changed(event.eventChanged(EventFact.ROOM_CHANGED, plan.on() ? "ON" : "OFF"));
    drawRules.followSale(event);
    return new Outcome.RoomSet(event.number);
  }

  private static void possible(boolean possible, String what) {
    ModelRejection.when(!possible, Rejection.ROOM_NOT_POSSIBLE, what);
  }

  private Outcome set(NaiveEvent event, SetDoor command) {
    possible(command.rule().perMinute() >= 0, "fewer than no people a minute");
    NaiveWaitingRoom room = room(event);
    if (!command.rule().equals(room.rule)) {
      shard.aboutToChange();
      room.rule = command.rule();
      String what = command.rule().paused() ? "PAUSED" : "MOVING";
      shard.changed(event.eventChanged(EventFact.ROOM_CHANGED, what));
    }
    return new Outcome.RoomSet(event.number);
  }

  private static NaiveWaitingRoom room(NaiveEvent event) {
    if (event.room == null) {
      throw ModelRejection.of(Rejection.ROOM_NOT_OPEN, event.key);
    }
    return event.room;
  }

  private Outcome join(NaiveEvent event, LogSlips command) {
    ModelRejection.when(command.root().length() != HASH, Rejection.MALFORMED_COMMAND, "root");
    ModelRejection.when(
        command.people() < 1 || command.people() > 1_000_000,
        Rejection.MALFORMED_COMMAND,
        "people");
    NaiveWaitingRoom room = room(event);
    SaleState sale = event.sale.state();
    long opensAt = SaleRules.opening(event);
    boolean early =
        opensAt != Long.MAX_VALUE && shard.wallMillis < opensAt - room.plan.opensBeforeMillis();
    ModelRejection.when(
        !room.plan.on() || sale == SaleState.DRAFT || sale == SaleState.CLOSED || early,
        Rejection.ROOM_NOT_OPEN,
        event.key);

    shard.aboutToChange();
    long before = room.people();
    room.batches.add(new JoinBatch(command.root(), command.people()));
    return new Outcome.SlipsLogged(
        event.number, room.batches.size() - 1, before, room.draw().closed());
  }

  private Outcome move(NaiveEvent event, MoveDoor command) {
    NaiveWaitingRoom room = room(event);
    long called = Math.max(room.called, command.called());
    long admitted = Math.max(room.admitted, command.admitted());
    boolean opens = isDrawn(room) && !room.rule.paused() && event.sale.state() == SaleState.ON_SALE;
    if (opens && (called != room.called || admitted != room.admitted)) {
      shard.aboutToChange();
      room.called = called;
      room.admitted = admitted;
    }
    return new Outcome.DoorMoved(event.number, room.called, room.admitted);
  }

  private Outcome call(NaiveEvent event, CallMore command) {
    ModelRejection.when(command.people() < 1, Rejection.MALFORMED_COMMAND, "people");
    NaiveWaitingRoom room = openRoom(event);
    possible(
        isDrawn(room) && event.sale.state() == SaleState.ON_SALE,
        "people who are called before the draw, or while nothing is on sale");
    if (room.called < room.people()) {
      shard.aboutToChange();
      long called = Math.min(room.people(), room.called + command.people());
      room.admitted += called - room.called;
      room.called = called;
    }
    return new Outcome.DoorMoved(event.number, room.called, room.admitted);
  }

  private Outcome addTime(NaiveEvent event, AddTime command) {
    ModelRejection.when(
        command.millis() < 1 || command.millis() > MONTH_MILLIS,
        Rejection.MALFORMED_COMMAND,
        "millis");
    NaiveWaitingRoom room = openRoom(event);
    shard.aboutToChange();
    long latest = shard.now + event.settings.maxHoldMillis();
    LongUnaryOperator later =
        end -> end <= shard.now ? end : Math.max(end, Math.min(latest, end + command.millis()));
    room.entries.replaceAll(
        visitor -> visitor.until(later.applyAsLong(visitor.deadlineLogMillis())));
    for (NaiveToken token : shard.tokens) {
      if (!token.ended && room.entryOf(token.token) != null) {
        token.deadlineLogMillis = later.applyAsLong(token.deadlineLogMillis);
      }
    }
    return new Outcome.RoomSet(event.number);
  }

  private static boolean isDrawn(NaiveWaitingRoom room) {
    return room.draws.stream()
        .allMatch(draw -> draw.closed() && (draw.people() == 0 || draw.milestones().length() > 0));
  }

  private void learn(TokenLease lease) {
    if (shard.behaviourVersion >= FAIR && shard.knownToken(lease.token()) == null) {
      shard.tokens.add(
          new NaiveToken(
              lease.token(), lease.workspace(), lease.buyer(), lease.deadlineLogMillis()));
    }
  }

  private Outcome enter(NaiveEvent event, Enter command) {
    selectionRules.checkWorkspace(command.lease(), event);
    ModelRejection.when(command.slip().length() != HASH, Rejection.MALFORMED_COMMAND, "slip");
    NaiveWaitingRoom room = openRoom(event);
    AdmittedVisitor last = null;
    for (AdmittedVisitor visitor : room.entries) {
      last = visitor.slip().equals(command.slip()) ? visitor : last;
    }
    if (last != null && last.deadlineLogMillis() > shard.now) {
      return new Outcome.Entered(event.number, last.token(), last.deadlineLogMillis());
    }
    int again = command.proof().batch();
    String buyer = command.lease().buyer();
    boolean once =
        shard.behaviourVersion >= FAIR && !buyer.isEmpty() && !buyer.startsWith("token:");
    ModelRejection.when(
        last != null && (once || again <= last.proof().batch() || again < room.draw().batches()),
        Rejection.SLIP_USED,
        event.key);
    saleRules.checkOpen(event, new Caller.Buyer(""));
    ModelRejection.when(!isDrawn(room), Rejection.NOT_YOUR_TURN, room.called);
    Long position = position(room, command.slip(), command.proof());
    if (position == null) {
      throw ModelRejection.of(Rejection.SLIP_UNKNOWN, event.key);
    }
    ModelRejection.when(position >= room.called, Rejection.NOT_YOUR_TURN, room.called);
    checkLease(room, command.lease());
    ModelRejection.when(
        room.entries() - room.guests() >= room.admitted, Rejection.ROOM_FULL, event.key);

    shard.aboutToChange();
    AdmittedVisitor visitor =
        new AdmittedVisitor(
            command.slip(),
            command.proof(),
            position,
            command.lease().token(),
            deadline(room, command.lease()));
    room.entries.add(visitor);
    learn(command.lease());
    return new Outcome.Entered(event.number, visitor.token(), visitor.deadlineLogMillis());
  }

  private Outcome letIn(NaiveEvent event, LetIn command) {
    selectionRules.checkWorkspace(command.lease(), event);
    NaiveWaitingRoom room = openRoom(event);
    AdmittedVisitor known = room.entryOf(command.lease().token());
    if (known == null) {
      checkLease(room, command.lease());

      shard.aboutToChange();
      known = AdmittedVisitor.guest(command.lease().token(), deadline(room, command.lease()));
      room.entries.add(known);
      learn(command.lease());
    }
    return new Outcome.Entered(event.number, known.token(), known.deadlineLogMillis());
  }

  private static NaiveWaitingRoom openRoom(NaiveEvent event) {
    NaiveWaitingRoom room = room(event);
    ModelRejection.when(!room.plan.on(), Rejection.ROOM_NOT_OPEN, event.key);
    return room;
  }

  private void checkLease(NaiveWaitingRoom room, TokenLease lease) {
    ModelRejection.when(
        lease.token() == 0 || room.entryOf(lease.token()) != null,
        Rejection.MALFORMED_COMMAND,
        "token");
    NaiveToken token = shard.knownToken(lease.token());
    long deadline = token == null ? lease.deadlineLogMillis() : token.deadlineLogMillis;
    boolean ended = token != null && token.ended;
    ModelRejection.when(ended || deadline <= shard.now, Rejection.TOKEN_EXPIRED, "");
  }

  private long deadline(NaiveWaitingRoom room, TokenLease lease) {
    return Math.min(lease.deadlineLogMillis(), shard.now + room.plan.insideMillis());
  }

  /** Returns an entry's position in the queue; null if it is not in the queue. */
  private static @Nullable Long position(NaiveWaitingRoom room, Bytes entry, MerkleProof proof) {
    int number = proof.batch();
    if (number < 0 || number >= room.batches()) {
      return null;
    }
    JoinBatch batch = room.batch(number);
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] slip = entry.toArray();
    byte[] path = proof.path().toArray();
    byte[] root = hashes.root(slip, proof.leaf(), batch.people(), path);
    if (root == null || !Bytes.copyOf(root).equals(batch.root())) {
      return null;
    }
    for (QueueDraw draw : room.draws) {
      if (number >= draw.firstBatch() && number < draw.batches()) {
        byte[] seed =
            Arrays.copyOfRange(draw.milestones().toArray(), MILESTONES - HASH, MILESTONES);
        return room.peopleBefore(draw.firstBatch()) + position(seed, slip, draw.people());
      }
    }
    return room.peopleBefore(number) + proof.leaf();
  }

  /** The position of a visitor who has not been admitted; null for anybody else. */
  static @Nullable Long positionInLine(
      @Nullable NaiveWaitingRoom room, Bytes slip, MerkleProof proof) {
    boolean waits =
        room != null
            && slip.length() == HASH
            && room.isDrawn()
            && room.entries.stream().noneMatch(entry -> entry.slip().equals(slip));
    return room != null && waits ? position(room, slip, proof) : null;
  }

  private static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** The first 64 bits of the hash as a fraction of one, times the people. */
  private static long position(byte[] seed, byte[] slip, long people) {
    byte[] both = Arrays.copyOf(seed, 2 * HASH);
    System.arraycopy(slip, 0, both, HASH, HASH);
    byte[] hash = sha256(both);
    return new BigInteger(1, Arrays.copyOf(hash, 8))
        .multiply(BigInteger.valueOf(people))
        .shiftRight(64)
        .longValueExact();
  }
}
