package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.AddTime;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.state.WaitingRoomState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Admits visitors from waiting rooms, and extends their time. */
final class WaitingRoomAdmissionHandler {
  /** The position of an entry that is not in the queue. */
  private static final long NOT_IN_QUEUE = -1;

  private static final Caller.Buyer EVERYBODY = new Caller.Buyer("");

  private final ShardState state;
  private final LeaseCheck leaseCheck;
  private final SaleGate saleGate;
  private final QueueDrawHasher hashes = new QueueDrawHasher();

  WaitingRoomAdmissionHandler(ShardState state, LeaseCheck leaseCheck, SaleGate saleGate) {
    this.state = state;
    this.leaseCheck = leaseCheck;
    this.saleGate = saleGate;
  }

  /** The workspace that a command must be of; null for any. */
  @Nullable String workspaceOf(RoomCommand command) {
    return switch (command) {
      case Enter enter -> leaseCheck.workspaceOf(enter.lease());
      case LetIn guest -> leaseCheck.workspaceOf(guest.lease());
      default -> null;
    };
  }

  @Nullable Outcome check(Enter command, EventState event) {
    WaitingRoomState room = event.room();
    if (command.slip().length() != QueueDrawHasher.BYTES) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "slip");
    }
    if (room == null || !room.settings().on()) {
      return WaitingRoomHandler.rejectNotOpen(event);
    }
    AdmittedVisitor admission = room.admissionOf(command.slip());
    if (admission != null && admission.deadlineLogMillis() > state.logMillis()) {
      return admittedOutcome(event, admission);
    }
    if (admission != null
        && (hasOneTurn(command.lease()) || !hasJoinedAgain(command.proof(), admission, room))) {
      return new Rejected(Rejection.SLIP_USED, event.key());
    }
    Rejected rejection = saleGate.checkOnSale(event, EVERYBODY);
    if (rejection == null) {
      rejection = checkCalled(command, event, room);
    }
    if (rejection == null) {
      rejection = checkLease(command.lease(), event, room);
    }
    return rejection == null && room.admissions().size() - room.guests() >= room.admissionLimit()
        ? new Rejected(Rejection.ROOM_FULL, event.key())
        : rejection;
  }

  Outcome apply(Enter command, EventState event) {
    WaitingRoomState room = Objects.requireNonNull(event.room());
    long position = verifiedPosition(command.slip(), command.proof(), room);
    TokenLease lease = command.lease();
    AdmittedVisitor entry =
        new AdmittedVisitor(
            command.slip(),
            command.proof(),
            position,
            lease.token(),
            admissionDeadline(lease, room));
    return admit(entry, lease, event, room);
  }

  /** Registers the token at once, so that extensions reach visitors who hold nothing yet. */
  private Outcome admit(
      AdmittedVisitor entry, TokenLease lease, EventState event, WaitingRoomState room) {
    room.add(entry);
    if (supportsFairWaiting()) {
      leaseCheck.register(lease);
    }
    return admittedOutcome(event, entry);
  }

  @Nullable Outcome check(LetIn command, EventState event) {
    WaitingRoomState room = event.room();
    if (room == null || !room.settings().on()) {
      return WaitingRoomHandler.rejectNotOpen(event);
    }
    AdmittedVisitor known = room.admissionOf(command.lease().token());
    return known == null ? checkLease(command.lease(), event, room) : admittedOutcome(event, known);
  }

  Outcome apply(LetIn command, EventState event) {
    WaitingRoomState room = Objects.requireNonNull(event.room());
    TokenLease lease = command.lease();
    return admit(
        AdmittedVisitor.guest(lease.token(), admissionDeadline(lease, room)), lease, event, room);
  }

  @Nullable Outcome check(AddTime command, EventState event) {
    if (command.millis() < 1 || command.millis() > Limits.MAX_HOLD_MILLIS) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "millis");
    }
    WaitingRoomState room = event.room();
    return room == null || !room.settings().on() ? WaitingRoomHandler.rejectNotOpen(event) : null;
  }

  Outcome apply(AddTime command, EventState event) {
    WaitingRoomState room = Objects.requireNonNull(event.room());
    TokenTable tokens = state.tokens();
    for (int number = 0; number < room.admissions().size(); number++) {
      AdmittedVisitor entry = room.admissions().get(number);
      if (entry.deadlineLogMillis() > state.logMillis()) {
        room.setDeadline(number, extendedDeadline(entry.deadlineLogMillis(), command, event));
      }
      int slot = tokens.slotOf(entry.token());
      if (slot != TokenTable.UNKNOWN && !tokens.isEnded(slot)) {
        tokens.prolong(
            slot, extendedDeadline(tokens.deadline(slot), command, event), tokens.lifecycle(slot));
      }
    }
    return new Outcome.RoomSet(event.number());
  }

  /** Capped at the event's maximum lease, and never earlier than before. */
  private long extendedDeadline(long deadline, AddTime command, EventState event) {
    long latest = state.logMillis() + event.settings().maxHoldMillis();
    return deadline >= latest ? deadline : Math.min(deadline + command.millis(), latest);
  }

  private boolean supportsFairWaiting() {
    return VersionedFeature.FAIR_WAITING.isEnabledAt(state.featureVersion());
  }

  private boolean hasOneTurn(TokenLease lease) {
    return supportsFairWaiting() && lease.hasNamedBuyer();
  }

  /** A visitor who rejoins after being admitted queues behind the draw, like any late arrival. */
  private static boolean hasJoinedAgain(
      MerkleProof proof, AdmittedVisitor visitor, WaitingRoomState room) {
    return proof.batch() > visitor.proof().batch() && proof.batch() >= room.latestDraw().batches();
  }

  /** Checks that the entry is in the queue, and that its position has been called. */
  private @Nullable Rejected checkCalled(Enter command, EventState event, WaitingRoomState room) {
    Rejected notYet = new Rejected(Rejection.NOT_YOUR_TURN, Long.toString(room.calledCount()));
    if (!room.view().isDrawn()) {
      return notYet;
    }
    long position = verifiedPosition(command.slip(), command.proof(), room);
    if (position == NOT_IN_QUEUE) {
      return new Rejected(Rejection.SLIP_UNKNOWN, event.key());
    }
    return position < room.calledCount() ? null : notYet;
  }

  private @Nullable Rejected checkLease(TokenLease lease, EventState event, WaitingRoomState room) {
    Rejected rejection = LeaseCheck.checkShape(lease);
    if (rejection == null && room.admissionOf(lease.token()) != null) {
      rejection = new Rejected(Rejection.MALFORMED_COMMAND, "token");
    }
    if (rejection == null) {
      rejection = leaseCheck.checkAlive(lease);
    }
    if (rejection == null && supportsFairWaiting()) {
      rejection = leaseCheck.checkTokenCapacity(lease);
    }
    return rejection == null && room.admissions().size() >= Limits.ROOM_ENTRIES
        ? new Rejected(Rejection.TOO_MUCH_STATE, "people from the waiting room of " + event.key())
        : rejection;
  }

  /** The position of a visitor who is still queueing; negative for anybody else. */
  long positionInQueue(Bytes slip, MerkleProof proof, @Nullable WaitingRoomState room) {
    return room == null
            || slip.length() != QueueDrawHasher.BYTES
            || !room.view().isDrawn()
            || room.admissionOf(slip) != null
        ? NOT_IN_QUEUE
        : verifiedPosition(slip, proof, room);
  }

  private long verifiedPosition(Bytes entry, MerkleProof proof, WaitingRoomState room) {
    if (proof.batch() < 0 || proof.batch() >= room.batches().size()) {
      return NOT_IN_QUEUE;
    }
    var batch = room.batches().get(proof.batch());
    byte[] slip = entry.toArray();
    byte[] root = hashes.rootFromProof(slip, proof.leaf(), batch.people(), proof.path().toArray());
    if (root == null || !Arrays.equals(root, batch.root().toArray())) {
      return NOT_IN_QUEUE;
    }
    QueueDraw draw = room.view().drawOf(proof.batch());
    if (draw == null) {
      return room.joinedBefore(proof.batch()) + proof.leaf();
    }
    byte[] seed = DrawSeedChain.seed(draw.milestones().toArray());
    return room.joinedBefore(draw.firstBatch()) + hashes.drawPosition(seed, slip, draw.people());
  }

  private long admissionDeadline(TokenLease lease, WaitingRoomState room) {
    return Math.min(lease.deadlineLogMillis(), state.logMillis() + room.settings().insideMillis());
  }

  private static Outcome admittedOutcome(EventState event, AdmittedVisitor entry) {
    return new Entered(event.number(), entry.token(), entry.deadlineLogMillis());
  }
}
