package io.seatkeeper.core.hash;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ChartChanged;
import io.seatkeeper.core.outcome.Outcome.ChartChunkStored;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Outcome.CheckpointPassed;
import io.seatkeeper.core.outcome.Outcome.DocumentRemoved;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Outcome.DoorMoved;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Outcome.EventCreated;
import io.seatkeeper.core.outcome.Outcome.EventDeleted;
import io.seatkeeper.core.outcome.Outcome.EventUpdated;
import io.seatkeeper.core.outcome.Outcome.EventsNumbered;
import io.seatkeeper.core.outcome.Outcome.FeatureVersionSwitched;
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
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Outcome.PricesSet;
import io.seatkeeper.core.outcome.Outcome.RefundFailureRecorded;
import io.seatkeeper.core.outcome.Outcome.RefundRecorded;
import io.seatkeeper.core.outcome.Outcome.Rejected;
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
      case ObjectsHeld hold -> hashHeld(hold);
      case ObjectsBooked booking -> hash(1, StateHash.of(booking.order()), booking.objects());
      case ObjectsReleased release -> hash(2, release.objects(), 0);
      case StatusChanged change -> hash(3, change.objects(), 0);
      case TokenEnded end -> hash(4, end.objects(), 0);
      case ObjectsUpdated update -> hash(5, update.event(), update.objects());
      case EventCreated creation -> hash(6, creation.event(), StateHash.of(creation.key()));
      case EventUpdated update -> hash(7, update.event(), 0);
      case EventDeleted deletion -> hash(8, deletion.event(), 0);
      case WorkspaceCreated creation -> hash(9, StateHash.of(creation.workspace()), 0);
      case ChartChunkStored chunk -> hash(10, chunk.chunk(), 0);
      case ChartStored chart -> hash(11, StateHash.of(chart.chart()), chart.version());
      case Ticked() -> hash(12, 0, 0);
      case CheckpointPassed checkpoint -> hash(13, checkpoint.position(), 0);
      case FeatureVersionSwitched versionSwitch -> hash(14, versionSwitch.version(), 0);
      case ShardConfigured() -> hash(15, 0, 0);
      case EventsNumbered numbering -> hash(18, numbering.firstEvent(), numbering.lastEvent());
      case GroupPlaced placement ->
          hashGroupOutcome(19, placement.group(), placement.shard(), placement.epoch());
      case MoveBegun move ->
          StateHash.fold(
              hashGroupOutcome(20, move.group(), move.fromShard(), move.epoch()),
              StateHash.of(move.toShard()));
      case MoveFinished move -> hashGroupOutcome(21, move.group(), move.shard(), move.epoch());
      case MoveAbandoned move -> hashGroupOutcome(22, move.group(), "", move.epoch());
      case GroupFrozen freeze -> hashGroupOutcome(23, freeze.group(), "", freeze.epoch());
      case GroupUnfrozen unfrozen -> hashGroupOutcome(24, unfrozen.group(), "", unfrozen.epoch());
      case GroupChunkStored chunk -> hashGroupOutcome(25, chunk.group(), "", chunk.chunk());
      case GroupActivated activation ->
          hashGroupOutcome(26, activation.group(), "", activation.epoch());
      case GroupForgotten erasure -> hashGroupOutcome(27, erasure.group(), "", erasure.epoch());
      case TokenExtended extension -> hash(28, extension.token(), extension.deadlineLogMillis());
      case PricesSet set -> hash(29, set.event(), 0);
      case SaleScheduled schedule -> hash(30, schedule.event(), stateNumber(schedule.state()));
      case SaleStateSet set -> hash(31, set.event(), stateNumber(set.state()));
      case OrderOpened opening ->
          StateHash.fold(
              hash(32, StateHash.of(opening.order()), opening.payByLogMillis()),
              StateHash.fold(StateHash.of(opening.currency()), opening.total()));
      case OrderConfirmed confirmation ->
          hash(33, StateHash.of(confirmation.order()), confirmation.objects());
      case OrderFailed failure -> hash(34, StateHash.of(failure.order()), 0);
      case OrderCancelled cancellation ->
          StateHash.fold(
              hash(35, StateHash.of(cancellation.order()), cancellation.objects()),
              stateNumber(cancellation.state()));
      case OrderVoided voiding -> hash(36, StateHash.of(voiding.order()), voiding.objects());
      case PaymentRecorded payment ->
          hash(37, StateHash.of(payment.order()), stateNumber(payment.state()));
      case RefundRecorded refund -> hash(38, StateHash.of(refund.order()), 0);
      case OrderCorrected correction ->
          StateHash.fold(
              StateHash.fold(
                  hash(70, StateHash.of(correction.order()), correction.objects()),
                  16 * correction.total() + stateNumber(correction.state())),
              correction.refundDue() - correction.owed());
      case RefundFailureRecorded failure ->
          hash(71, StateHash.of(failure.order()), stateNumber(failure.state()));
      case KeyAdded addition -> hash(39, StateHash.of(addition.name()), 0);
      case DocumentStored document -> hash(50, StateHash.of(document.name()), document.revision());
      case DocumentRemoved removal -> hash(51, StateHash.of(removal.name()), 0);
      case Outcome.Archived archival -> hash(80, StateHash.of(archival.archive()), 0);
      case Outcome.Unarchived archival -> hash(81, StateHash.of(archival.archive()), 0);
      case Outcome.ChartVersionRemoved removal ->
          hash(82, StateHash.of(removal.chart()), removal.version());
      case RoomSet set -> hash(41, set.event(), 0);
      case SlipsLogged slips ->
          StateHash.fold(
              hash(42, slips.event(), slips.batch()), 2 * slips.before() + (slips.late() ? 1 : 0));
      case SeedRecorded seed -> hash(43, seed.event(), 0);
      case DoorMoved move -> StateHash.fold(hash(44, move.event(), move.called()), move.admitted());
      case Entered entry ->
          StateHash.fold(hash(45, entry.event(), entry.token()), entry.deadlineLogMillis());
      case ChartChanged change -> hash(60, change.event(), change.chartVersion());
      case KeyRevoked revocation -> hash(40, StateHash.of(revocation.name()), 0);
      case Rejected rejection ->
          hash(16, rejection.rejection().number(), StateHash.of(rejection.subject()));
    };
  }

  private static long hashGroupOutcome(int kind, String group, String shard, long number) {
    return hash(kind, StateHash.fold(StateHash.of(group), StateHash.of(shard)), number);
  }

  private static long hashHeld(ObjectsHeld hold) {
    long hash = hash(17, hold.token(), hold.deadlineLogMillis());
    for (Selection selection : hold.selections()) {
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
