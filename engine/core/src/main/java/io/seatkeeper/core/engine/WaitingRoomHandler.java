package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.AddTime;
import io.seatkeeper.core.command.RoomCommand.CallMore;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.DoorMoved;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Outcome.RoomSet;
import io.seatkeeper.core.outcome.Outcome.SlipsLogged;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.WaitingRoomState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs events' waiting rooms: settings, joins, the draw and admission. */
final class WaitingRoomHandler implements Handler<RoomCommand> {
  private final ShardState state;
  private final ChangeLog changes;
  private final SelectionCheck selectionCheck;
  private final WaitingRoomDraws draws;
  private final WaitingRoomAdmissionHandler entries;

  WaitingRoomHandler(
      ShardState state,
      ChangeLog changes,
      SelectionCheck selectionCheck,
      WaitingRoomDraws draws,
      WaitingRoomAdmissionHandler entries) {
    this.state = state;
    this.changes = changes;
    this.selectionCheck = selectionCheck;
    this.draws = draws;
    this.entries = entries;
  }

  @Override
  public @Nullable Outcome check(RoomCommand command) {
    Refused refused = selectionCheck.behaviour(VersionedFeature.WAITING);
    if (refused == null && isFair(command)) {
      refused = selectionCheck.behaviour(VersionedFeature.FAIR_WAITING);
    }
    if (refused == null) {
      refused = selectionCheck.event(command.event(), entries.workspaceOf(command));
    }
    if (refused != null) {
      return refused;
    }
    EventState event = selectionCheck.event(command.event());
    return switch (command) {
      case SetRoom set -> check(set, event);
      case SetDoor set -> check(set, event);
      case LogSlips log -> check(log, event);
      case RecordSeed seed -> draws.check(seed, event);
      case MoveDoor move -> check(move, event);
      case Enter enter -> entries.check(enter, event);
      case LetIn guest -> entries.check(guest, event);
      case AddTime more -> entries.check(more, event);
      case CallMore more -> check(more, event);
    };
  }

  private static boolean isFair(RoomCommand command) {
    return switch (command) {
      case SetRoom set -> !set.plan().beacon().isEmpty();
      case RecordSeed seed -> seed.beaconValue().length() > 0;
      case AddTime _, CallMore _ -> true;
      default -> false;
    };
  }

  @Override
  public Outcome carryOut(RoomCommand command) {
    EventState event = selectionCheck.event(command.event());
    return switch (command) {
      case SetRoom set -> carryOut(set, event);
      case SetDoor set -> {
        roomOf(event).setRule(set.rule());
        changes.event(event, EventFact.ROOM_CHANGED, set.rule().paused() ? "PAUSED" : "MOVING");
        yield new RoomSet(event.number());
      }
      case LogSlips log -> {
        WaitingRoomState room = roomOf(event);
        long before = room.people();
        room.add(new JoinBatch(log.root(), log.people()));
        yield new SlipsLogged(
            event.number(), room.batches().size() - 1, before, room.draw().closed());
      }
      case RecordSeed seed -> draws.carryOut(seed, event);
      case MoveDoor move -> {
        WaitingRoomState room = roomOf(event);
        room.moveDoor(
            Math.max(room.called(), move.called()), Math.max(room.admitted(), move.admitted()));
        yield moved(event, room);
      }
      case Enter enter -> entries.carryOut(enter, event);
      case LetIn guest -> entries.carryOut(guest, event);
      case AddTime more -> entries.carryOut(more, event);
      case CallMore more -> {
        WaitingRoomState room = roomOf(event);
        long added = Math.min(more.people(), room.people() - room.called());
        room.moveDoor(room.called() + added, Math.max(room.admitted(), room.admitted() + added));
        yield moved(event, room);
      }
    };
  }

  private @Nullable Outcome check(SetRoom command, EventState event) {
    WaitingRoomState room = event.room();
    WaitingRoomSettings before = room == null ? WaitingRoomSettings.NONE : room.plan();
    WaitingRoomSettings plan = command.plan();
    String fault = fault(plan);
    boolean drawnFrom = room != null && room.people() > 0;
    if (fault == null
        && drawnFrom
        && !(plan.puzzle().equals(before.puzzle()) && plan.chainSteps() == before.chainSteps())) {
      fault = "another puzzle or seed while people are in line";
    }
    if (fault != null) {
      return new Refused(Rejection.ROOM_NOT_POSSIBLE, fault);
    }
    return plan.equals(before) ? new RoomSet(event.number()) : null;
  }

  private static @Nullable String fault(WaitingRoomSettings plan) {
    if (plan.equals(WaitingRoomSettings.NONE)) {
      return null;
    }
    if (plan.opensBeforeMillis() < 0 || plan.opensBeforeMillis() > Limits.ROOM_OPEN_MILLIS) {
      return "an opening after the sale's, or more than 30 days before it";
    }
    if (plan.drawBeforeMillis() < 0 || plan.drawBeforeMillis() > plan.opensBeforeMillis()) {
      return "a draw that closes after the sale's opening, or before anybody can join";
    }
    if (plan.insideMillis() < Limits.SHORTEST_HOLD_MILLIS
        || plan.insideMillis() > Limits.LONGEST_HOLD_MILLIS) {
      return "a time to choose places of less than a second or more than 30 days";
    }
    if (plan.puzzle().length() != QueueDrawHasher.SECRET_BYTES
        || plan.puzzleBits() < 0
        || plan.puzzleBits() > Limits.PUZZLE_BITS) {
      return "a puzzle of another length";
    }
    if (plan.beacon().length() > Limits.BEACON_BYTES) {
      return "a beacon with too long a name";
    }
    return plan.chainSteps() < 0 || plan.chainSteps() > Limits.CHAIN_STEPS
        ? "a seed that takes too long"
        : null;
  }

  private Outcome carryOut(SetRoom command, EventState event) {
    state.events().setRoom(event, command.plan());
    changes.event(event, EventFact.ROOM_CHANGED, command.plan().on() ? "ON" : "OFF");
    draws.followSale(event);
    return new RoomSet(event.number());
  }

  private static @Nullable Outcome check(SetDoor command, EventState event) {
    if (command.rule().perMinute() < 0) {
      return new Refused(Rejection.ROOM_NOT_POSSIBLE, "fewer than no people a minute");
    }
    WaitingRoomState room = event.room();
    if (room == null) {
      return notOpen(event);
    }
    return command.rule().equals(room.rule()) ? new RoomSet(event.number()) : null;
  }

  private @Nullable Outcome check(LogSlips command, EventState event) {
    if (command.root().length() != QueueDrawHasher.BYTES) {
      return new Refused(Rejection.MALFORMED_COMMAND, "root");
    }
    if (command.people() < 1 || command.people() > Limits.SLIPS_PER_BATCH) {
      return new Refused(Rejection.MALFORMED_COMMAND, "people");
    }
    WaitingRoomState room = event.room();
    if (room == null || !isOpen(event, room)) {
      return notOpen(event);
    }
    return room.batches().size() >= Limits.SLIP_BATCHES
        ? new Refused(Rejection.TOO_MUCH_STATE, "people in line")
        : null;
  }

  /** People can join from some time before the sale opens until it closes. */
  private boolean isOpen(EventState event, WaitingRoomState room) {
    SaleState sale = event.sale().state();
    long opensAt = event.sale().opensAtWallMillis();
    return room.plan().on()
        && sale != SaleState.DRAFT
        && sale != SaleState.CLOSED
        && (opensAt == Long.MAX_VALUE
            || state.wallMillis() >= opensAt - room.plan().opensBeforeMillis());
  }

  /** Admission does not advance while it is paused or the event is not on sale. */
  private static @Nullable Outcome check(MoveDoor command, EventState event) {
    WaitingRoomState room = event.room();
    if (room == null) {
      return notOpen(event);
    }
    boolean opens =
        room.view().isDrawn()
            && !room.rule().paused()
            && event.sale().state() == SaleState.ON_SALE
            && (command.called() > room.called() || command.admitted() > room.admitted());
    return opens ? null : moved(event, room);
  }

  private static @Nullable Outcome check(CallMore command, EventState event) {
    if (command.people() < 1) {
      return new Refused(Rejection.MALFORMED_COMMAND, "people");
    }
    WaitingRoomState room = event.room();
    if (room == null || !room.plan().on()) {
      return notOpen(event);
    }
    if (!room.view().isDrawn() || event.sale().state() != SaleState.ON_SALE) {
      return new Refused(
          Rejection.ROOM_NOT_POSSIBLE,
          "people who are called before the draw, or while nothing is on sale");
    }
    return room.called() < room.people() ? null : moved(event, room);
  }

  private static Outcome moved(EventState event, WaitingRoomState room) {
    return new DoorMoved(event.number(), room.called(), room.admitted());
  }

  static Refused notOpen(EventState event) {
    return new Refused(Rejection.ROOM_NOT_OPEN, event.key());
  }

  private static WaitingRoomState roomOf(EventState event) {
    return Objects.requireNonNull(event.room());
  }
}
