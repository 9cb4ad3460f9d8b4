package io.seatkeeper.core.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the steps of one status change atomically: all are dry-run before the first is applied.
 */
final class ObjectStatusBatchHandler implements Handler<ChangePlaces> {
  private final SelectionCheck selectionCheck;
  private final SaleGate saleGate;
  private final TokenTable tokens;
  private final OwnershipChanges transfers;
  private final ChangeLog changes;

  ObjectStatusBatchHandler(
      SelectionCheck selectionCheck,
      SaleGate saleGate,
      TokenTable tokens,
      OwnershipChanges transfers,
      ChangeLog changes) {
    this.selectionCheck = selectionCheck;
    this.saleGate = saleGate;
    this.tokens = tokens;
    this.transfers = transfers;
    this.changes = changes;
  }

  @Override
  public @Nullable Outcome check(ChangePlaces command) {
    Rejected rejection = selectionCheck.checkFeature(VersionedFeature.STATUS_BATCHES);
    if (rejection != null) {
      return rejection;
    }
    List<ObjectStatusStep> steps = command.steps();
    if (steps.isEmpty()) {
      return new Rejected(Rejection.NOTHING_SELECTED, "");
    }
    if (steps.size() > Limits.STEPS_PER_COMMAND) {
      return new Rejected(Rejection.TOO_MANY_OBJECTS, Integer.toString(Limits.STEPS_PER_COMMAND));
    }
    for (int i = 0; rejection == null && i < steps.size(); i++) {
      rejection = checkStep(steps.get(i), steps.subList(0, i));
    }
    return rejection;
  }

  private @Nullable Rejected checkStep(ObjectStatusStep step, List<ObjectStatusStep> before) {
    Rejected rejection = selectionCheck.checkEvent(step.event(), null);
    if (rejection != null) {
      return rejection;
    }
    EventState event = selectionCheck.checkedEvent(step.event());
    if (!before.isEmpty()
        && !selectionCheck.checkedEvent(before.getFirst().event()).group().equals(event.group())) {
      return new Rejected(Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key());
    }
    rejection = selectionCheck.checkObject(event, step.object(), step.quantity());
    rejection = rejection == null ? checkShape(event, step) : rejection;
    rejection = rejection == null && !step.isRelease() ? checkOnSale(event, step) : rejection;
    if (rejection != null) {
      return rejection;
    }
    return event.objects().isArea(step.object())
        ? checkArea(event, step, before)
        : checkSeat(event, step, before);
  }

  private @Nullable Rejected checkShape(EventState event, ObjectStatusStep step) {
    if (step.quantity() < 1) {
      return reject(Rejection.QUANTITY_INVALID, event, step);
    }
    if (!step.isBooking() && !StatusHandler.isSettable(step.status())) {
      return new Rejected(Rejection.STATUS_NOT_SETTABLE, step.status());
    }
    if (step.isBooking()
        && (step.order().isEmpty() || step.order().length() > Limits.ORDER_CHARACTERS)) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "order");
    }
    if (step.isBooking() && selectionCheck.isOrderReference(event, step.order())) {
      return new Rejected(Rejection.ORDER_EXISTS, step.order());
    }
    String extraData = step.extraData();
    return extraData != null && extraData.getBytes(UTF_8).length > Limits.EXTRA_DATA_BYTES
        ? reject(Rejection.EXTRA_DATA_TOO_LONG, event, step)
        : null;
  }

  /** A token's holds are paid for by now, so the sale state does not apply to them. */
  private @Nullable Rejected checkOnSale(EventState event, ObjectStatusStep step) {
    Rejected rejection = step.token() == 0 ? saleGate.checkOnSale(event, Caller.ORGANISER) : null;
    return rejection == null ? selectionCheck.checkForSale(event, step.object()) : rejection;
  }

  private @Nullable Rejected checkSeat(
      EventState event, ObjectStatusStep step, List<ObjectStatusStep> before) {
    String now = event.statuses().name(event.objects().status(step.object()));
    long token = event.tokenOf(step.object());
    for (ObjectStatusStep earlierStep : before) {
      if (isSamePlace(earlierStep, step)) {
        now = earlierStep.status();
        token = 0;
      }
    }
    boolean allowed = step.allowedPrevious().isEmpty() || step.allowedPrevious().contains(now);
    if (!allowed || step.rejectedPrevious().contains(now)) {
      return reject(Rejection.STATUS_NOT_ALLOWED, event, step);
    }
    if (step.token() != 0 && step.token() != token) {
      return reject(Rejection.NOT_HELD_BY_TOKEN, event, step);
    }
    if (step.isBooking() && now.equals(step.status())) {
      return reject(Rejection.OBJECT_NOT_FREE, event, step);
    }
    if (!step.isRelease()
        && step.token() == 0
        && !PurchaseScope.of(step.access()).includes(event, step.object())) {
      return reject(Rejection.CHANNEL_NOT_ALLOWED, event, step);
    }
    Rejected rejection = selectionCheck.checkNotInOrder(event, step.object());
    if (rejection == null && !step.isRelease() && !(step.isBooking() && step.token() != 0)) {
      rejection = selectionCheck.checkReturnsCovered(event, step.object(), 1);
    }
    return rejection == null ? checkStatusLimit(event, step, before) : rejection;
  }

  private static @Nullable Rejected checkStatusLimit(
      EventState event, ObjectStatusStep step, List<ObjectStatusStep> before) {
    if (event.statuses().numberOf(step.status()) >= 0) {
      return null;
    }
    long newStatuses =
        Stream.concat(before.stream(), Stream.of(step))
            .filter(other -> other.event() == step.event())
            .map(ObjectStatusStep::status)
            .filter(status -> event.statuses().numberOf(status) < 0)
            .distinct()
            .count();
    return event.statuses().size() + newStatuses > EventState.MAX_STATUS + 1
        ? new Rejected(Rejection.EVENT_NAMES_USED_UP, "custom statuses")
        : null;
  }

  private @Nullable Rejected checkArea(
      EventState event, ObjectStatusStep step, List<ObjectStatusStep> before) {
    if (!step.isBooking() && !step.isRelease()) {
      return reject(Rejection.AREA_HAS_NO_STATUS, event, step);
    }
    long sum = step.quantity();
    for (ObjectStatusStep other : before) {
      sum += isSamePlace(other, step) && isSameSource(other, step) ? other.quantity() : 0;
    }
    int quantity = (int) Math.min(sum, Integer.MAX_VALUE);
    int object = step.object();
    if (step.token() != 0) {
      return event.area(object).heldBy(step.token()) < quantity
          ? reject(Rejection.NOT_HELD_BY_TOKEN, event, step)
          : selectionCheck.checkNotInOpenOrder(event, object, quantity, step.token());
    }
    if (step.isBooking()) {
      return selectionCheck.checkBookable(event, object, quantity, PurchaseScope.of(step.access()));
    }
    if (step.order().isEmpty()) {
      return reject(Rejection.AREA_OWNER_NEEDED, event, step);
    }
    if (event.areaBookedBy(object, step.order()) < quantity) {
      return reject(Rejection.NOT_BOOKED_BY_ORDER, event, step);
    }
    return selectionCheck.isOrderReference(event, step.order())
        ? reject(Rejection.OBJECT_IN_ORDER, event, step)
        : null;
  }

  private static boolean isSamePlace(ObjectStatusStep first, ObjectStatusStep other) {
    return first.event() == other.event() && first.object() == other.object();
  }

  /** Whether two steps take an area's places from the same token, order or free capacity. */
  private static boolean isSameSource(ObjectStatusStep first, ObjectStatusStep other) {
    if (first.token() != 0 || other.token() != 0) {
      return first.token() == other.token();
    }
    return first.isBooking()
        ? other.isBooking()
        : other.isRelease() && first.order().equals(other.order());
  }

  private static Rejected reject(Rejection rejection, EventState event, ObjectStatusStep step) {
    return new Rejected(rejection, SelectionCheck.label(event, step.object()));
  }

  @Override
  public Outcome apply(ChangePlaces command) {
    int changeCount = 0;
    for (ObjectStatusStep step : command.steps()) {
      EventState event = selectionCheck.checkedEvent(step.event());
      int moves = applyStep(event, step);
      changeCount += moves;
      int object = step.object();
      String extraData = step.extraData();
      if (extraData != null && !extraData.equals(event.extraData(object))) {
        event.setExtraData(object, extraData);
        if (moves == 0) {
          changes.addObjectChange(
              event, object, Reason.UPDATED, event.objects().status(object), 1, 0, "");
          changeCount++;
        }
      }
    }
    return new StatusChanged(changeCount);
  }

  /** Returns the number of changes made. */
  private int applyStep(EventState event, ObjectStatusStep step) {
    int object = step.object();
    if (step.token() != 0 && step.isBooking()) {
      transfers.bookHeld(event, object, step.quantity(), tokens.slotOf(step.token()), step.order());
      return 1;
    }
    boolean area = event.objects().isArea(object);
    if (step.isBooking()) {
      int freedCount = area ? 0 : setStatus(event, object, EventView.FREE);
      transfers.bookFree(
          event, object, step.quantity(), PurchaseScope.of(step.access()), step.order(), "");
      return freedCount + 1;
    }
    if (!area) {
      return setStatus(event, object, event.statuses().intern(step.status()));
    }
    if (step.token() == 0) {
      transfers.releaseBooked(event, object, step.quantity(), step.order());
    } else {
      int slot = tokens.slotOf(step.token());
      transfers.releaseHeld(event, object, step.quantity(), slot, Reason.RELEASED);
    }
    return 1;
  }

  private int setStatus(EventState event, int object, int status) {
    if (event.objects().status(object) == status) {
      return 0;
    }
    Reason reason = status == EventView.FREE ? Reason.RELEASED : Reason.STATUS_CHANGED;
    transfers.forceStatus(event, object, status, reason);
    return 1;
  }
}
