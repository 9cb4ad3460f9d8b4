package io.seatkeeper.core.hash;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.BehaviourSwitched;
import io.seatkeeper.core.outcome.Outcome.ChartChanged;
import io.seatkeeper.core.outcome.Outcome.ChartChunkStored;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Outcome.CheckpointPassed;
import io.seatkeeper.core.outcome.Outcome.DoorMoved;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Outcome.EventCreated;
import io.seatkeeper.core.outcome.Outcome.EventDeleted;
import io.seatkeeper.core.outcome.Outcome.EventUpdated;
import io.seatkeeper.core.outcome.Outcome.EventsNumbered;
import io.seatkeeper.core.outcome.Outcome.GroupActivated;
import io.seatkeeper.core.outcome.Outcome.GroupChunkStored;
import io.seatkeeper.core.outcome.Outcome.GroupForgotten;
import io.seatkeeper.core.outcome.Outcome.GroupFrozen;
import io.seatkeeper.core.outcome.Outcome.GroupPlaced;
import io.seatkeeper.core.outcome.Outcome.GroupUnfrozen;
import io.seatkeeper.core.outcome.Outcome.KeyAdded;
import io.seatkeeper.core.outcome.Outcome.KeyRevoked;
import io.seatkeeper.core.outcome.Outcome.MoveAbandoned;
import io.seatkeeper.core.outcome.Outcome.MoveBegun;
import io.seatkeeper.core.outcome.Outcome.MoveFinished;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.ObjectsReleased;
import io.seatkeeper.core.outcome.Outcome.ObjectsUpdated;
import io.seatkeeper.core.outcome.Outcome.OrderCancelled;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.OrderCorrected;
import io.seatkeeper.core.outcome.Outcome.OrderFailed;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.OrderVoided;
import io.seatkeeper.core.outcome.Outcome.PaperRemoved;
import io.seatkeeper.core.outcome.Outcome.PaperStored;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Outcome.PricesSet;
import io.seatkeeper.core.outcome.Outcome.RefundFailureRecorded;
import io.seatkeeper.core.outcome.Outcome.RefundRecorded;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Outcome.RoomSet;
import io.seatkeeper.core.outcome.Outcome.SaleScheduled;
import io.seatkeeper.core.outcome.Outcome.SaleStateSet;
import io.seatkeeper.core.outcome.Outcome.SeedRecorded;
import io.seatkeeper.core.outcome.Outcome.ShardConfigured;
import io.seatkeeper.core.outcome.Outcome.SlipsLogged;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Outcome.Ticked;
import io.seatkeeper.core.outcome.Outcome.TokenEnded;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import io.seatkeeper.core.outcome.Outcome.WorkspaceCreated;

/** The hash of an outcome; the same on every machine, which {@code hashCode} does not promise. */
public final class OutcomeHash {
  private OutcomeHash() {}

  public static long of(Outcome outcome) {
    return switch (outcome) {
      case ObjectsHeld held -> hashHeld(held);
      case ObjectsBooked booked -> hash(1, StateHash.of(booked.order()), booked.objects());
      case ObjectsReleased released -> hash(2, released.objects(), 0);
      case StatusChanged changed -> hash(3, changed.objects(), 0);
      case TokenEnded ended -> hash(4, ended.objects(), 0);
      case ObjectsUpdated updated -> hash(5, updated.event(), updated.objects());
      case EventCreated created -> hash(6, created.event(), StateHash.of(created.key()));
      case EventUpdated updated -> hash(7, updated.event(), 0);
      case EventDeleted deleted -> hash(8, deleted.event(), 0);
      case WorkspaceCreated created -> hash(9, StateHash.of(created.workspace()), 0);
      case ChartChunkStored stored -> hash(10, stored.chunk(), 0);
      case ChartStored stored -> hash(11, StateHash.of(stored.chart()), stored.version());
      case Ticked() -> hash(12, 0, 0);
      case CheckpointPassed passed -> hash(13, passed.position(), 0);
      case BehaviourSwitched switched -> hash(14, switched.version(), 0);
      case ShardConfigured() -> hash(15, 0, 0);
      case EventsNumbered numbered -> hash(18, numbered.firstEvent(), numbered.lastEvent());
      case GroupPlaced placed ->
          hashGroupOutcome(19, placed.group(), placed.shard(), placed.epoch());
      case MoveBegun begun ->
          StateHash.fold(
              hashGroupOutcome(20, begun.group(), begun.fromShard(), begun.epoch()),
              StateHash.of(begun.toShard()));
      case MoveFinished finished ->
          hashGroupOutcome(21, finished.group(), finished.shard(), finished.epoch());
      case MoveAbandoned abandoned ->
          hashGroupOutcome(22, abandoned.group(), "", abandoned.epoch());
      case GroupFrozen frozen -> hashGroupOutcome(23, frozen.group(), "", frozen.epoch());
      case GroupUnfrozen unfrozen -> hashGroupOutcome(24, unfrozen.group(), "", unfrozen.epoch());
      case GroupChunkStored stored -> hashGroupOutcome(25, stored.group(), "", stored.chunk());
      case GroupActivated activated ->
          hashGroupOutcome(26, activated.group(), "", activated.epoch());
      case GroupForgotten forgotten ->
          hashGroupOutcome(27, forgotten.group(), "", forgotten.epoch());
      case TokenExtended extended -> hash(28, extended.token(), extended.deadlineLogMillis());
      case PricesSet set -> hash(29, set.event(), 0);
      case SaleScheduled scheduled -> hash(30, scheduled.event(), stateNumber(scheduled.state()));
      case SaleStateSet set -> hash(31, set.event(), stateNumber(set.state()));
      case OrderOpened opened ->
          StateHash.fold(
              hash(32, StateHash.of(opened.order()), opened.payByLogMillis()),
              StateHash.fold(StateHash.of(opened.currency()), opened.total()));
      case OrderConfirmed confirmed ->
          hash(33, StateHash.of(confirmed.order()), confirmed.objects());
      case OrderFailed failed -> hash(34, StateHash.of(failed.order()), 0);
      case OrderCancelled cancelled ->
          StateHash.fold(
              hash(35, StateHash.of(cancelled.order()), cancelled.objects()),
              stateNumber(cancelled.state()));
      case OrderVoided voided -> hash(36, StateHash.of(voided.order()), voided.objects());
      case PaymentRecorded recorded ->
          hash(37, StateHash.of(recorded.order()), stateNumber(recorded.state()));
      case RefundRecorded recorded -> hash(38, StateHash.of(recorded.order()), 0);
      case OrderCorrected corrected ->
          StateHash.fold(
              StateHash.fold(
                  hash(70, StateHash.of(corrected.order()), corrected.objects()),
                  16 * corrected.total() + stateNumber(corrected.state())),
              corrected.refundDue() - corrected.owed());
      case RefundFailureRecorded recorded ->
          hash(71, StateHash.of(recorded.order()), stateNumber(recorded.state()));
      case KeyAdded added -> hash(39, StateHash.of(added.name()), 0);
      case PaperStored stored -> hash(50, StateHash.of(stored.name()), stored.revision());
      case PaperRemoved removed -> hash(51, StateHash.of(removed.name()), 0);
      case Outcome.Archived archived -> hash(80, StateHash.of(archived.archive()), 0);
      case Outcome.Unarchived unarchived -> hash(81, StateHash.of(unarchived.archive()), 0);
      case Outcome.ChartVersionRemoved removed ->
          hash(82, StateHash.of(removed.chart()), removed.version());
      case RoomSet set -> hash(41, set.event(), 0);
      case SlipsLogged logged ->
          StateHash.fold(
              hash(42, logged.event(), logged.batch()),
              2 * logged.before() + (logged.late() ? 1 : 0));
      case SeedRecorded recorded -> hash(43, recorded.event(), 0);
      case DoorMoved moved ->
          StateHash.fold(hash(44, moved.event(), moved.called()), moved.admitted());
      case Entered entered ->
          StateHash.fold(hash(45, entered.event(), entered.token()), entered.deadlineLogMillis());
      case ChartChanged changed -> hash(60, changed.event(), changed.chartVersion());
      case KeyRevoked revoked -> hash(40, StateHash.of(revoked.name()), 0);
      case Refused refused ->
          hash(16, refused.rejection().number(), StateHash.of(refused.subject()));
    };
  }

  private static long hashGroupOutcome(int kind, String group, String shard, long number) {
    return hash(kind, StateHash.fold(StateHash.of(group), StateHash.of(shard)), number);
  }

  private static long hashHeld(ObjectsHeld held) {
    long hash = hash(17, held.token(), held.deadlineLogMillis());
    for (Selection selection : held.selections()) {
      hash = StateHash.fold(hash, selection.event());
      for (int position = 0; position < selection.size(); position++) {
        long entry = ((long) selection.object(position) << 32) | selection.quantity(position);
        hash = StateHash.fold(hash, entry);
      }
    }
    return hash;
  }

  private static long hash(int kind, long first, long second) {
    return StateHash.mix(StateHash.fold(StateHash.fold(kind, first), second));
  }

  public static int stateNumber(SaleState state) {
    return switch (state) {
      case DRAFT -> 0;
      case SCHEDULED -> 1;
      case ON_SALE -> 2;
      case PAUSED -> 3;
      case CLOSED -> 4;
    };
  }

  public static int stateNumber(OrderState state) {
    return switch (state) {
      case OPEN -> 0;
      case CONFIRMED -> 1;
      case CAPTURED -> 2;
      case FAILED -> 3;
      case EXPIRED -> 4;
      case CANCELLED -> 5;
      case VOIDED -> 6;
      case REFUND_DUE -> 7;
      case REFUNDED -> 8;
    };
  }
}
