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
import io.seatkeeper.core.outcome.Outcome.Rejected;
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
  private final WaitingRoomAdmissionHandler admissions;

  WaitingRoomHandler(
      ShardState state,
      ChangeLog changes,
      SelectionCheck selectionCheck,
      WaitingRoomDraws draws,
      WaitingRoomAdmissionHandler admissions) {
    this.state = state;
    this.changes = changes;
    this.selectionCheck = selectionCheck;
    this.draws = draws;
    this.admissions = admissions;
  }

  @Override
  public @Nullable Outcome check(RoomCommand command) {
    Rejected rejection = selectionCheck.checkFeature(VersionedFeature.WAITING_ROOMS);
    if (rejection == null && needsFairWaiting(command)) {
      rejection = selectionCheck.checkFeature(VersionedFeature.FAIR_WAITING);
    }
    if (rejection == null) {
      rejection = selectionCheck.checkEvent(command.event(), admissions.workspaceOf(command));
    }
    if (rejection != null) {
      return rejection;
    }
    EventState event = selectionCheck.checkedEvent(command.event());
    return switch (command) {
      case SetRoom set -> check(set, event);
      case SetDoor set -> check(set, event);
      case LogSlips log -> check(log, event);
      case RecordSeed seed -> draws.check(seed, event);
      case MoveDoor move -> check(move, event);
      case Enter enter -> admissions.check(enter, event);
      case LetIn guest -> admissions.check(guest, event);
      case AddTime extension -> admissions.check(extension, event);
      case CallMore call -> check(call, event);
    };
  }

  private static boolean needsFairWaiting(RoomCommand command) {
    return switch (command) {
      case SetRoom set -> !set.plan().beacon().isEmpty();
      case RecordSeed seed -> seed.beaconValue().length() > 0;
      case AddTime _, CallMore _ -> true;
      default -> false;
    };
  }

  @Override
  public Outcome apply(RoomCommand command) {
    EventState event = selectionCheck.checkedEvent(command.event());
    return switch (command) {
      case SetRoom set -> applySettings(set, event);
      case SetDoor set -> {
        roomOf(event).setPolicy(set.rule());
        changes.addEventChange(
            event, EventFact.ROOM_CHANGED, set.rule().paused() ? "PAUSED" : "MOVING");
        yield new RoomSet(event.number());
      }
      case LogSlips log -> {
        WaitingRoomState room = roomOf(event);
        long before = room.joinedCount();
        room.add(new JoinBatch(log.root(), log.people()));
        yield new SlipsLogged(
            event.number(), room.batches().size() - 1, before, room.latestDraw().closed());
      }
      case RecordSeed seed -> draws.apply(seed, event);
      case MoveDoor move -> {
        WaitingRoomState room = roomOf(event);
        room.advanceAdmission(
            Math.max(room.calledCount(), move.called()),
            Math.max(room.admissionLimit(), move.admitted()));
        yield progressOutcome(event, room);
      }
      case Enter enter -> admissions.apply(enter, event);
      case LetIn guest -> admissions.apply(guest, event);
      case AddTime extension -> admissions.apply(extension, event);
      case CallMore call -> {
        WaitingRoomState room = roomOf(event);
        long addedCount = Math.min(call.people(), room.joinedCount() - room.calledCount());
        room.advanceAdmission(
            room.calledCount() + addedCount,
            Math.max(room.admissionLimit(), room.admissionLimit() + addedCount));
        yield progressOutcome(event, room);
      }
    };
  }

  private @Nullable Outcome check(SetRoom command, EventState event) {
    WaitingRoomState room = event.room();
    WaitingRoomSettings before = room == null ? WaitingRoomSettings.NONE : room.settings();
    WaitingRoomSettings settings = command.plan();
    String fault = findSettingsError(settings);
    boolean drawnFrom = room != null && room.joinedCount() > 0;
    if (fault == null
        && drawnFrom
        && !(settings.puzzle().equals(before.puzzle())
            && settings.chainSteps() == before.chainSteps())) {
      fault = "another puzzle or seed while people are in line";
    }
    if (fault != null) {
      return new Rejected(Rejection.ROOM_NOT_POSSIBLE, fault);
    }
    return settings.equals(before) ? new RoomSet(event.number()) : null;
  }

  private static @Nullable String findSettingsError(WaitingRoomSettings settings) {
    if (settings.equals(WaitingRoomSettings.NONE)) {
      return null;
    }
    if (settings.opensBeforeMillis() < 0
        || settings.opensBeforeMillis() > Limits.ROOM_OPEN_MILLIS) {
      return "an opening after the sale's, or more than 30 days before it";
    }
    if (settings.drawBeforeMillis() < 0
        || settings.drawBeforeMillis() > settings.opensBeforeMillis()) {
      return "a draw that closes after the sale's opening, or before anybody can join";
    }
    if (settings.insideMillis() < Limits.MIN_HOLD_MILLIS
        || settings.insideMillis() > Limits.MAX_HOLD_MILLIS) {
      return "a time to choose places of less than a second or more than 30 days";
    }
    if (settings.puzzle().length() != QueueDrawHasher.SECRET_BYTES
        || settings.puzzleBits() < 0
        || settings.puzzleBits() > Limits.PUZZLE_BITS) {
      return "a puzzle of another length";
    }
    if (settings.beacon().length() > Limits.BEACON_BYTES) {
      return "a beacon with too long a name";
    }
    return settings.chainSteps() < 0 || settings.chainSteps() > Limits.CHAIN_STEPS
        ? "a seed that takes too long"
        : null;
  }

  private Outcome applySettings(SetRoom command, EventState event) {
    state.events().setRoom(event, command.plan());
    changes.addEventChange(event, EventFact.ROOM_CHANGED, command.plan().on() ? "ON" : "OFF");
    draws.onSaleChanged(event);
    return new RoomSet(event.number());
  }

  private static @Nullable Outcome check(SetDoor command, EventState event) {
    if (command.rule().perMinute() < 0) {
      return new Rejected(Rejection.ROOM_NOT_POSSIBLE, "fewer than no people a minute");
    }
    WaitingRoomState room = event.room();
    if (room == null) {
      return rejectNotOpen(event);
    }
    return command.rule().equals(room.policy()) ? new RoomSet(event.number()) : null;
  }

  private @Nullable Outcome check(LogSlips command, EventState event) {
    if (command.root().length() != QueueDrawHasher.BYTES) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "root");
    }
    if (command.people() < 1 || command.people() > Limits.JOINS_PER_BATCH) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "people");
    }
    WaitingRoomState room = event.room();
    if (room == null || !isOpen(event, room)) {
      return rejectNotOpen(event);
    }
    return room.batches().size() >= Limits.JOIN_BATCHES
        ? new Rejected(Rejection.TOO_MUCH_STATE, "people in line")
        : null;
  }

  /** People can join from some time before the sale opens until it closes. */
  private boolean isOpen(EventState event, WaitingRoomState room) {
    SaleState sale = event.sale().state();
    long opensAt = event.sale().opensAtWallMillis();
    return room.settings().on()
        && sale != SaleState.DRAFT
        && sale != SaleState.CLOSED
        && (opensAt == Long.MAX_VALUE
            || state.wallMillis() >= opensAt - room.settings().opensBeforeMillis());
  }

  /** Admission does not advance while it is paused or the event is not on sale. */
  private static @Nullable Outcome check(MoveDoor command, EventState event) {
    WaitingRoomState room = event.room();
    if (room == null) {
      return rejectNotOpen(event);
    }
    boolean opens =
        room.view().isDrawn()
            && !room.policy().paused()
            && event.sale().state() == SaleState.ON_SALE
            && (command.called() > room.calledCount()
                || command.admitted() > room.admissionLimit());
    return opens ? null : progressOutcome(event, room);
  }

  private static @Nullable Outcome check(CallMore command, EventState event) {
    if (command.people() < 1) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "people");
    }
    WaitingRoomState room = event.room();
    if (room == null || !room.settings().on()) {
      return rejectNotOpen(event);
    }
    if (!room.view().isDrawn() || event.sale().state() != SaleState.ON_SALE) {
      return new Rejected(
          Rejection.ROOM_NOT_POSSIBLE,
          "people who are called before the draw, or while nothing is on sale");
    }
    return room.calledCount() < room.joinedCount() ? null : progressOutcome(event, room);
  }

  private static Outcome progressOutcome(EventState event, WaitingRoomState room) {
    return new DoorMoved(event.number(), room.calledCount(), room.admissionLimit());
  }

  static Rejected rejectNotOpen(EventState event) {
    return new Rejected(Rejection.ROOM_NOT_OPEN, event.key());
  }

  private static WaitingRoomState roomOf(EventState event) {
    return Objects.requireNonNull(event.room());
  }
}
