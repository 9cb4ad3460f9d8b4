package io.seatkeeper.core.outcome;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import java.util.List;

/** The outcome of one command. */
public sealed interface Outcome {

  /**
   * The command changed nothing.
   *
   * @param subject the object's label, the event's key or the value the rejection is about; may be
   *     empty
   */
  record Rejected(Rejection rejection, String subject) implements Outcome {
    /** The human-readable message. */
    public String explanation() {
      return rejection.explain(subject);
    }
  }

  /** The command succeeded. */
  sealed interface Done extends Outcome {}

  /** A command for an event's prices or sale succeeded. */
  sealed interface SaleDone extends Done {
    /** The event's number. */
    int event();
  }

  /** A step of an order was taken, now or before. */
  sealed interface OrderDone extends Done {
    /** The order's reference. */
    String order();
  }

  /** A waiting room command succeeded. */
  sealed interface RoomDone extends Done {
    /** The event's number. */
    int event();
  }

  record WorkspaceCreated(String workspace) implements Done {}

  record KeyAdded(String name) implements Done {}

  record KeyRevoked(String name) implements Done {}

  /** The document was stored under a new revision. */
  record DocumentStored(String name, long revision) implements Done {}

  record DocumentRemoved(String name) implements Done {}

  /** An archive's content has left memory. */
  record Archived(String archive) implements Done {}

  /** An archive's content is in memory. */
  record Unarchived(String archive) implements Done {}

  record ChartVersionRemoved(String chart, int version) implements Done {}

  /** A chunk of a chart was stored; more must follow. */
  record ChartChunkStored(int chunk) implements Done {}

  record ChartStored(String chart, int version) implements Done {}

  /**
   * The event is there, on sale unless it is a draft.
   *
   * @param event its number, by which commands name it
   */
  record EventCreated(int event, String key) implements Done {}

  record EventUpdated(int event) implements Done {}

  record EventDeleted(int event) implements Done {}

  record ChartChanged(int event, int chartVersion) implements Done {}

  record ObjectsUpdated(int event, int objects) implements Done {}

  /**
   * The objects are held.
   *
   * @param deadlineLogMillis when the token ends, in log time
   * @param selections what was held: the request's own selections, or what best available chose
   */
  record ObjectsHeld(long token, long deadlineLogMillis, List<Selection> selections)
      implements Done {
    public ObjectsHeld {
      selections = List.copyOf(selections);
    }
  }

  /**
   * The objects are sold.
   *
   * @param objects how many became booked by this command; 0 when the order had them already
   */
  record ObjectsBooked(String order, int objects) implements Done {}

  record ObjectsReleased(int objects) implements Done {}

  record StatusChanged(int objects) implements Done {}

  record TokenEnded(int objects) implements Done {}

  record TokenExtended(long token, long deadlineLogMillis) implements Done {}

  record PricesSet(int event) implements SaleDone {}

  /** The schedule was stored; the sale is scheduled, or still paused. */
  record SaleScheduled(int event, SaleState state) implements SaleDone {}

  record SaleStateSet(int event, SaleState state) implements SaleDone {}

  /**
   * The order is open, and its prices are frozen.
   *
   * @param payByLogMillis when it ends if it is not confirmed, in log time
   * @param currency empty for an order of free events
   * @param total in minor units
   */
  record OrderOpened(String order, long payByLogMillis, String currency, long total)
      implements OrderDone {}

  /**
   * The order's places are booked.
   *
   * @param objects how many became booked by this command; 0 when they were already
   */
  record OrderConfirmed(String order, int objects) implements OrderDone {}

  /** The order has failed; the token holds its places as before. */
  record OrderFailed(String order) implements OrderDone {}

  /**
   * The order was cancelled.
   *
   * @param state cancelled; refund due or refunded if a payment was captured
   * @param objects how many became free by this command; 0 when they were already
   */
  record OrderCancelled(String order, OrderState state, int objects) implements OrderDone {}

  /**
   * The order's authorisation was voided.
   *
   * @param objects how many became free by this command; 0 when they were already
   */
  record OrderVoided(String order, int objects) implements OrderDone {}

  /**
   * The payment was recorded.
   *
   * @param state captured, or refund due (or refunded by now) when it came too late
   */
  record PaymentRecorded(String order, OrderState state) implements OrderDone {}

  record RefundRecorded(String order) implements OrderDone {}

  /**
   * A failed refund was recorded.
   *
   * @param state of the order afterwards: {@link OrderState#REFUND_DUE} if it had ended
   */
  record RefundFailureRecorded(String order, OrderState state) implements OrderDone {}

  /**
   * A part of the order was changed.
   *
   * @param total in minor units
   * @param owed the amount still to be paid
   * @param objects the number of lines returned and added
   */
  record OrderCorrected(
      String order, OrderState state, long total, long refundDue, long owed, int objects)
      implements OrderDone {}

  /** The waiting room or its admission policy was updated. */
  record RoomSet(int event) implements RoomDone {}

  /**
   * A batch of visitors joined the queue.
   *
   * @param batch its number, from 0
   * @param before the number of visitors who joined earlier
   * @param late whether the draw was closed, so that they queue behind all earlier visitors
   */
  record SlipsLogged(int event, int batch, long before, boolean late) implements RoomDone {}

  record SeedRecorded(int event) implements RoomDone {}

  /** The current progress of admission. */
  record DoorMoved(int event, long called, long admitted) implements RoomDone {}

  /**
   * A visitor was admitted, by this command or an earlier one.
   *
   * @param token the hold token that may hold places
   * @param deadlineLogMillis the end of the admission
   */
  record Entered(int event, long token, long deadlineLogMillis) implements RoomDone {}

  record Ticked() implements Done {}

  record CheckpointPassed(long position) implements Done {}

  record FeatureVersionSwitched(int version) implements Done {}

  record ShardConfigured() implements Done {}

  record EventsNumbered(int firstEvent, int lastEvent) implements Done {}

  /** The group is on this shard: placed now, or before. */
  record GroupPlaced(String group, String shard, long epoch) implements Done {}

  /**
   * The group is on its way.
   *
   * @param epoch the move's, above that of every move of the group before
   */
  record MoveBegun(String group, String fromShard, String toShard, long epoch) implements Done {}

  record MoveFinished(String group, String shard, long epoch) implements Done {}

  record MoveAbandoned(String group, long epoch) implements Done {}

  record GroupFrozen(String group, long epoch) implements Done {}

  record GroupUnfrozen(String group, long epoch) implements Done {}

  /** A chunk of a group was stored; more must follow. */
  record GroupChunkStored(String group, int chunk) implements Done {}

  /** The group is active here. */
  record GroupActivated(String group, long epoch) implements Done {}

  record GroupForgotten(String group, long epoch) implements Done {}
}
