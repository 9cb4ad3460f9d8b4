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
  private static final int FAIR_QUEUE_FEATURE_VERSION = 14;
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
    shard.checkFeatureVersion(7);
    if (command instanceof AddTime
        || command instanceof CallMore
        || (command instanceof SetRoom set && !set.plan().beacon().isEmpty())
        || (command instanceof RecordSeed seed && seed.beaconValue().length() > 0)) {
      shard.checkFeatureVersion(FAIR_QUEUE_FEATURE_VERSION);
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
      case SetRoom set -> configure(event, set.plan());
      case SetDoor set -> configure(event, set);
      case LogSlips log -> join(event, log);
      case RecordSeed seed -> drawRules.recordSeed(event, seed);
      case MoveDoor move -> advanceAdmission(event, move);
      case Enter enter -> enter(event, enter);
      case LetIn guest -> admitGuest(event, guest);
      case AddTime extension -> addTime(event, extension);
      case CallMore call -> callMoreVisitors(event, call);
    };
  }

  private Outcome configure(NaiveEvent event, WaitingRoomSettings plan) {
    if (!plan.equals(WaitingRoomSettings.NONE)) {
      long opens = plan.opensBeforeMillis();
      requireValid(
          opens >= 0 && opens <= MONTH_MILLIS,
          "an opening after the sale's, or more than 30 days before it");
      requireValid(
          plan.drawBeforeMillis() >= 0 && plan.drawBeforeMillis() <= opens,
          "a draw that closes after the sale's opening, or before anybody can join");
      requireValid(
          plan.insideMillis() >= 1000 && plan.insideMillis() <= MONTH_MILLIS,
          "a time to choose places of less than a second or more than 30 days");
      requireValid(
          plan.puzzle().length() == 16 && plan.puzzleBits() >= 0 && plan.puzzleBits() <= 40,
          "a puzzle of another length");
      requireValid(plan.beacon().length() <= 1000, "a beacon with too long a name");
      requireValid(
          plan.chainSteps() >= 0 && plan.chainSteps() <= 2_000_000_000_000L,
          "a seed that takes too long");
    }
    NaiveWaitingRoom room = event.room;
    WaitingRoomSettings before = room == null ? WaitingRoomSettings.NONE : room.plan;
    requireValid(
        room == null
            || room.joinedCount() == 0
            || (plan.puzzle().equals(before.puzzle()) && plan.chainSteps() == before.chainSteps()),
        "another puzzle or seed while people are in line");
    if (plan.equals(before)) {
      return new Outcome.RoomSet(event.number);
    }

    shard.beginChange();
    if (room == null) {
      room = new NaiveWaitingRoom();
      event.room = room;
    }
    room.plan = plan;
    shard.recordChange(event.eventChanged(EventFact.ROOM_CHANGED, plan.on() ? "ON" : "OFF"));
    drawRules.onSaleChanged(event);
    return new Outcome.RoomSet(event.number);
  }

  private static void requireValid(boolean possible, String subject) {
    ModelRejection.throwIf(!possible, Rejection.ROOM_NOT_POSSIBLE, subject);
  }

  private Outcome configure(NaiveEvent event, SetDoor command) {
    requireValid(command.rule().perMinute() >= 0, "fewer than no people a minute");
    NaiveWaitingRoom room = requireRoom(event);
    if (!command.rule().equals(room.rule)) {
      shard.beginChange();
      room.rule = command.rule();
      String stateName = command.rule().paused() ? "PAUSED" : "MOVING";
      shard.recordChange(event.eventChanged(EventFact.ROOM_CHANGED, stateName));
    }
    return new Outcome.RoomSet(event.number);
  }

  private static NaiveWaitingRoom requireRoom(NaiveEvent event) {
    if (event.room == null) {
      throw ModelRejection.of(Rejection.ROOM_NOT_OPEN, event.key);
    }
    return event.room;
  }

  private Outcome join(NaiveEvent event, LogSlips command) {
    ModelRejection.throwIf(command.root().length() != HASH, Rejection.MALFORMED_COMMAND, "root");
    ModelRejection.throwIf(
        command.people() < 1 || command.people() > 1_000_000,
        Rejection.MALFORMED_COMMAND,
        "people");
    NaiveWaitingRoom room = requireRoom(event);
    SaleState sale = event.sale.state();
    long opensAt = SaleRules.openingWallMillis(event);
    boolean early =
        opensAt != Long.MAX_VALUE && shard.wallMillis < opensAt - room.plan.opensBeforeMillis();
    ModelRejection.throwIf(
        !room.plan.on() || sale == SaleState.DRAFT || sale == SaleState.CLOSED || early,
        Rejection.ROOM_NOT_OPEN,
        event.key);

    shard.beginChange();
    long before = room.joinedCount();
    room.batches.add(new JoinBatch(command.root(), command.people()));
    return new Outcome.SlipsLogged(
        event.number, room.batches.size() - 1, before, room.latestDraw().closed());
  }

  private Outcome advanceAdmission(NaiveEvent event, MoveDoor command) {
    NaiveWaitingRoom room = requireRoom(event);
    long calledCount = Math.max(room.called, command.called());
    long admittedCount = Math.max(room.admitted, command.admitted());
    boolean opens = isDrawn(room) && !room.rule.paused() && event.sale.state() == SaleState.ON_SALE;
    if (opens && (calledCount != room.called || admittedCount != room.admitted)) {
      shard.beginChange();
      room.called = calledCount;
      room.admitted = admittedCount;
    }
    return new Outcome.DoorMoved(event.number, room.called, room.admitted);
  }

  private Outcome callMoreVisitors(NaiveEvent event, CallMore command) {
    ModelRejection.throwIf(command.people() < 1, Rejection.MALFORMED_COMMAND, "people");
    NaiveWaitingRoom room = requireOpenRoom(event);
    requireValid(
        isDrawn(room) && event.sale.state() == SaleState.ON_SALE,
        "people who are called before the draw, or while nothing is on sale");
    if (room.called < room.joinedCount()) {
      shard.beginChange();
      long calledCount = Math.min(room.joinedCount(), room.called + command.people());
      room.admitted += calledCount - room.called;
      room.called = calledCount;
    }
    return new Outcome.DoorMoved(event.number, room.called, room.admitted);
  }

  private Outcome addTime(NaiveEvent event, AddTime command) {
    ModelRejection.throwIf(
        command.millis() < 1 || command.millis() > MONTH_MILLIS,
        Rejection.MALFORMED_COMMAND,
        "millis");
    NaiveWaitingRoom room = requireOpenRoom(event);
    shard.beginChange();
    long latest = shard.now + event.settings.maxHoldMillis();
    LongUnaryOperator extend =
        end -> end <= shard.now ? end : Math.max(end, Math.min(latest, end + command.millis()));
    room.entries.replaceAll(
        visitor -> visitor.withDeadline(extend.applyAsLong(visitor.deadlineLogMillis())));
    for (NaiveToken token : shard.tokens) {
      if (!token.ended && room.admissionOf(token.token) != null) {
        token.deadlineLogMillis = extend.applyAsLong(token.deadlineLogMillis);
      }
    }
    return new Outcome.RoomSet(event.number);
  }

  private static boolean isDrawn(NaiveWaitingRoom room) {
    return room.draws.stream()
        .allMatch(draw -> draw.closed() && (draw.people() == 0 || draw.milestones().length() > 0));
  }

  private void registerToken(TokenLease lease) {
    if (shard.featureVersion >= FAIR_QUEUE_FEATURE_VERSION
        && shard.knownToken(lease.token()) == null) {
      shard.tokens.add(
          new NaiveToken(
              lease.token(), lease.workspace(), lease.buyer(), lease.deadlineLogMillis()));
    }
  }

  private Outcome enter(NaiveEvent event, Enter command) {
    selectionRules.checkWorkspace(command.lease(), event);
    ModelRejection.throwIf(command.slip().length() != HASH, Rejection.MALFORMED_COMMAND, "slip");
    NaiveWaitingRoom room = requireOpenRoom(event);
    AdmittedVisitor last = null;
    for (AdmittedVisitor visitor : room.entries) {
      last = visitor.queueEntry().equals(command.slip()) ? visitor : last;
    }
    if (last != null && last.deadlineLogMillis() > shard.now) {
      return new Outcome.Entered(event.number, last.token(), last.deadlineLogMillis());
    }
    int again = command.proof().batch();
    String buyer = command.lease().buyer();
    boolean once =
        shard.featureVersion >= FAIR_QUEUE_FEATURE_VERSION
            && !buyer.isEmpty()
            && !buyer.startsWith("token:");
    ModelRejection.throwIf(
        last != null
            && (once || again <= last.proof().batch() || again < room.latestDraw().batches()),
        Rejection.SLIP_USED,
        event.key);
    saleRules.checkOpen(event, new Caller.Buyer(""));
    ModelRejection.throwIf(!isDrawn(room), Rejection.NOT_YOUR_TURN, room.called);
    Long position = queuePosition(room, command.slip(), command.proof());
    if (position == null) {
      throw ModelRejection.of(Rejection.SLIP_UNKNOWN, event.key);
    }
    ModelRejection.throwIf(position >= room.called, Rejection.NOT_YOUR_TURN, room.called);
    checkLease(room, command.lease());
    ModelRejection.throwIf(
        room.admissionCount() - room.guestCount() >= room.admitted, Rejection.ROOM_FULL, event.key);

    shard.beginChange();
    AdmittedVisitor visitor =
        new AdmittedVisitor(
            command.slip(),
            command.proof(),
            position,
            command.lease().token(),
            admissionDeadline(room, command.lease()));
    room.entries.add(visitor);
    registerToken(command.lease());
    return new Outcome.Entered(event.number, visitor.token(), visitor.deadlineLogMillis());
  }

  private Outcome admitGuest(NaiveEvent event, LetIn command) {
    selectionRules.checkWorkspace(command.lease(), event);
    NaiveWaitingRoom room = requireOpenRoom(event);
    AdmittedVisitor admission = room.admissionOf(command.lease().token());
    if (admission == null) {
      checkLease(room, command.lease());

      shard.beginChange();
      admission =
          AdmittedVisitor.guest(command.lease().token(), admissionDeadline(room, command.lease()));
      room.entries.add(admission);
      registerToken(command.lease());
    }
    return new Outcome.Entered(event.number, admission.token(), admission.deadlineLogMillis());
  }

  private static NaiveWaitingRoom requireOpenRoom(NaiveEvent event) {
    NaiveWaitingRoom room = requireRoom(event);
    ModelRejection.throwIf(!room.plan.on(), Rejection.ROOM_NOT_OPEN, event.key);
    return room;
  }

  private void checkLease(NaiveWaitingRoom room, TokenLease lease) {
    ModelRejection.throwIf(
        lease.token() == 0 || room.admissionOf(lease.token()) != null,
        Rejection.MALFORMED_COMMAND,
        "token");
    NaiveToken token = shard.knownToken(lease.token());
    long deadline = token == null ? lease.deadlineLogMillis() : token.deadlineLogMillis;
    boolean ended = token != null && token.ended;
    ModelRejection.throwIf(ended || deadline <= shard.now, Rejection.TOKEN_EXPIRED, "");
  }

  private long admissionDeadline(NaiveWaitingRoom room, TokenLease lease) {
    return Math.min(lease.deadlineLogMillis(), shard.now + room.plan.insideMillis());
  }

  /** Returns an entry's position in the queue; null if it is not in the queue. */
  private static @Nullable Long queuePosition(
      NaiveWaitingRoom room, Bytes entry, MerkleProof proof) {
    int number = proof.batch();
    if (number < 0 || number >= room.batchCount()) {
      return null;
    }
    JoinBatch batch = room.batch(number);
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] slip = entry.toArray();
    byte[] path = proof.path().toArray();
    byte[] root = hashes.rootFromProof(slip, proof.leaf(), batch.people(), path);
    if (root == null || !Bytes.copyOf(root).equals(batch.root())) {
      return null;
    }
    for (QueueDraw draw : room.draws) {
      if (number >= draw.firstBatch() && number < draw.batches()) {
        byte[] seed =
            Arrays.copyOfRange(draw.milestones().toArray(), MILESTONES - HASH, MILESTONES);
        return room.joinedBefore(draw.firstBatch()) + queuePosition(seed, slip, draw.people());
      }
    }
    return room.joinedBefore(number) + proof.leaf();
  }

  /** The position of a visitor who has not been admitted; null for anybody else. */
  static @Nullable Long positionIfWaiting(
      @Nullable NaiveWaitingRoom room, Bytes slip, MerkleProof proof) {
    boolean waits =
        room != null
            && slip.length() == HASH
            && room.isDrawn()
            && room.entries.stream().noneMatch(entry -> entry.queueEntry().equals(slip));
    return room != null && waits ? queuePosition(room, slip, proof) : null;
  }

  private static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** The first 64 bits of the hash as a fraction of one, times the people. */
  private static long queuePosition(byte[] seed, byte[] slip, long people) {
    byte[] input = Arrays.copyOf(seed, 2 * HASH);
    System.arraycopy(slip, 0, input, HASH, HASH);
    byte[] hash = sha256(input);
    return new BigInteger(1, Arrays.copyOf(hash, 8))
        .multiply(BigInteger.valueOf(people))
        .shiftRight(64)
        .longValueExact();
  }
}
