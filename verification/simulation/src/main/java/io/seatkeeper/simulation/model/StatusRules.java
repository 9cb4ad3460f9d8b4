package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.NaiveObject.BOOKED;
import static io.seatkeeper.simulation.model.NaiveObject.FREE;
import static io.seatkeeper.simulation.model.NaiveObject.HELD;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Model rules for statuses set by the organiser: one status for many seats, or an atomic sequence
 * of changes.
 */
final class StatusRules {
  static final String CUSTOM_STATUS = "[A-Za-z0-9_-]{1,32}";
  static final int MAX_CUSTOM_STATUSES = 60;

  private final NaiveShard shard;
  private final SaleRules saleRules;
  private final BookingRules bookingRules;
  private final ReleaseRules releaseRules;
  private final SelectionRules selectionRules;

  /** The statuses that seats would have after the steps so far. */
  private final Map<NaiveObject, String> statuses = new HashMap<>();

  /**
   * The quantities that those steps take of an area: from a token, an order or its free capacity.
   */
  private final Map<List<Object>, Long> quantities = new HashMap<>();

  private final Map<NaiveEvent, Set<String>> custom = new HashMap<>();

  /** The rules for one command. */
  StatusRules(
      NaiveShard shard, SaleRules saleRules, BookingRules bookingRules, ReleaseRules releaseRules) {
    this.shard = shard;
    this.saleRules = saleRules;
    this.bookingRules = bookingRules;
    this.releaseRules = releaseRules;
    this.selectionRules = new SelectionRules(shard);
  }

  Outcome changeStatus(ChangeObjectStatus command) {
    String status = command.status();
    selectionRules.checkShape(command.selections());
    ModelRejection.throwIf(
        status.equals(HELD) || status.equals(BOOKED) || !status.matches(CUSTOM_STATUS),
        Rejection.STATUS_NOT_SETTABLE,
        status);
    List<Pick> picks = selectionRules.resolveSelections(command.selections(), null);
    for (Pick pick : picks) {
      NaiveObject object = pick.object();
      String label = object.definition.label();
      ModelRejection.throwIf(object.isArea(), Rejection.AREA_HAS_NO_STATUS, label);
      List<String> allowedStatuses = command.allowedPrevious();
      boolean wrong =
          (!allowedStatuses.isEmpty() && !allowedStatuses.contains(object.status))
              || command.rejectedPrevious().contains(object.status);
      ModelRejection.throwIf(wrong, Rejection.STATUS_NOT_ALLOWED, label);
      if (!object.status.equals(status)) {
        shard.tokenRules.checkInNoOrder(object);
        shard.ticketRules.checkLeavesReturns(object, status.equals(FREE) ? 0 : 1);
      }
    }
    for (NaiveEvent event : selectionRules.eventsOf(command.selections())) {
      boolean another = !status.equals(FREE) && !event.customStatuses.contains(status);
      ModelRejection.throwIf(
          another && event.customStatuses.size() >= MAX_CUSTOM_STATUSES,
          Rejection.EVENT_NAMES_USED_UP,
          "custom statuses");
    }
    List<NaiveObject> objects = new ArrayList<>(picks.stream().map(Pick::object).toList());
    objects.removeIf(object -> object.status.equals(status));
    if (!objects.isEmpty()) {
      shard.beginChange();
    }
    for (NaiveObject object : objects) {
      releaseRules.setStatus(object, status, Change.Reason.STATUS_CHANGED);
    }
    return new Outcome.StatusChanged(objects.size());
  }

  Outcome change(ChangePlaces command) {
    ModelRejection.throwIf(shard.featureVersion < 13, Rejection.BEHAVIOUR_TOO_OLD, 13);
    ModelRejection.throwIf(command.steps().isEmpty(), Rejection.NOTHING_SELECTED, "");
    ModelRejection.throwIf(command.steps().size() > 1000, Rejection.TOO_MANY_OBJECTS, 1000);
    String group = selectionRules.event(command.steps().getFirst().event()).group();
    for (ObjectStatusStep step : command.steps()) {
      NaiveEvent event = selectionRules.event(step.event());
      ModelRejection.throwIf(
          !event.group().equals(group), Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key);
      NaiveObject object = toPick(step).object();
      checkStep(step, object);
      if (object.isArea()) {
        checkArea(step, object);
      } else {
        checkSeat(step, object);
      }
    }
    shard.beginChange();
    return new Outcome.StatusChanged(command.steps().stream().mapToInt(this::applyStep).sum());
  }

  private Pick toPick(ObjectStatusStep step) {
    return new Pick(selectionRules.event(step.event()), step.object(), step.quantity());
  }

  private void checkStep(ObjectStatusStep step, NaiveObject object) {
    String label = object.definition.label();
    String status = step.status();
    ModelRejection.throwIf(step.quantity() < 1, Rejection.QUANTITY_INVALID, label);
    ModelRejection.throwIf(
        status.equals(HELD) || !status.matches(CUSTOM_STATUS),
        Rejection.STATUS_NOT_SETTABLE,
        status);
    if (status.equals(BOOKED)) {
      String order = step.order();
      ModelRejection.throwIf(
          order.isEmpty() || order.length() > 64, Rejection.MALFORMED_COMMAND, "order");
      ModelRejection.throwIf(shard.hasOrder(object.event, order), Rejection.ORDER_EXISTS, order);
    }
    ModelRejection.throwIf(
        step.extraData() != null && step.extraData().getBytes(UTF_8).length > 1024,
        Rejection.EXTRA_DATA_TOO_LONG,
        label);
    if (!status.equals(FREE)) {
      if (step.token() == 0) {
        saleRules.checkOpen(object.event, Caller.ORGANISER);
      }
      SelectionRules.checkNotWithdrawn(object);
    }
  }

  private void checkSeat(ObjectStatusStep step, NaiveObject object) {
    String label = object.definition.label();
    String now = statuses.getOrDefault(object, object.status);
    boolean wrong =
        (!step.allowedPrevious().isEmpty() && !step.allowedPrevious().contains(now))
            || step.rejectedPrevious().contains(now);
    ModelRejection.throwIf(wrong, Rejection.STATUS_NOT_ALLOWED, label);
    boolean held = now.equals(HELD) && object.token == step.token();
    ModelRejection.throwIf(step.token() != 0 && !held, Rejection.NOT_HELD_BY_TOKEN, label);
    ModelRejection.throwIf(
        step.isBooking() && now.equals(BOOKED), Rejection.OBJECT_NOT_FREE, label);
    if (step.token() == 0 && !step.isRelease()) {
      SelectionRules.checkOnSale(object, organiserAccess(step));
    }
    shard.tokenRules.checkInNoOrder(object);
    shard.ticketRules.checkLeavesReturns(
        object, step.isRelease() || (step.isBooking() && step.token() != 0) ? 0 : 1);
    statuses.put(object, step.status());
    if (!step.isBooking() && !step.isRelease()) {
      Set<String> names =
          custom.computeIfAbsent(object.event, event -> new HashSet<>(event.customStatuses));
      names.add(step.status());
      ModelRejection.throwIf(
          names.size() > MAX_CUSTOM_STATUSES, Rejection.EVENT_NAMES_USED_UP, "custom statuses");
    }
  }

  private void checkArea(ObjectStatusStep step, NaiveObject area) {
    String label = area.definition.label();
    ModelRejection.throwIf(
        !step.isBooking() && !step.isRelease(), Rejection.AREA_HAS_NO_STATUS, label);
    Object source = step.token() != 0 ? step.token() : step.isBooking() ? area : step.order();
    long sum = quantities.merge(List.of(area, source), (long) step.quantity(), Long::sum);
    if (step.token() != 0) {
      ModelRejection.throwIf(area.heldBy(step.token()) < sum, Rejection.NOT_HELD_BY_TOKEN, label);
      shard.tokenRules.checkNotInOpenOrders(area, (int) sum, step.token());
    } else if (step.isBooking()) {
      ModelRejection.throwIf(
          AreaRules.availableCapacity(area, organiserAccess(step)) < sum,
          Rejection.AREA_FULL,
          label);
      shard.ticketRules.checkBookable(area, (int) sum, organiserAccess(step));
    } else {
      ModelRejection.throwIf(step.order().isEmpty(), Rejection.AREA_OWNER_NEEDED, label);
      ModelRejection.throwIf(
          area.bookedBy(step.order()) < sum, Rejection.NOT_BOOKED_BY_ORDER, label);
      ModelRejection.throwIf(
          shard.hasOrder(area.event, step.order()), Rejection.OBJECT_IN_ORDER, label);
    }
  }

  /** A step is the organiser's, whoever its access names. */
  private static ChannelAccess organiserAccess(ObjectStatusStep step) {
    return new ChannelAccess(
        step.access().everyChannel(),
        step.access().channels(),
        Caller.ORGANISER,
        step.access().channelsOnly());
  }

  /** Applies a step and returns the number of changes. */
  private int applyStep(ObjectStatusStep step) {
    Pick pick = toPick(step);
    NaiveObject object = pick.object();
    long before = object.event.version;
    boolean ofToken = step.token() != 0;
    if (step.isBooking()) {
      if (!ofToken && !object.isArea() && !object.status.equals(FREE)) {
        releaseRules.setStatus(object, FREE, Reason.RELEASED);
      }
      BookObjects booking =
          new BookObjects(step.token(), step.order(), "", List.of(), organiserAccess(step));
      bookingRules.applyBooking(booking, ofToken ? shard.knownToken(step.token()) : null, pick);
    } else if (object.isArea()) {
      releaseRules.applyRelease(
          new ReleaseObjects(step.token(), ofToken ? "" : step.order(), List.of()), pick);
    } else if (!object.status.equals(step.status())) {
      Reason reason = step.isRelease() ? Reason.RELEASED : Reason.STATUS_CHANGED;
      releaseRules.setStatus(object, step.status(), reason);
    }
    if (step.extraData() != null && !step.extraData().equals(object.extraData)) {
      object.extraData = step.extraData();
      if (object.event.version == before) {
        shard.recordChange(object, Reason.UPDATED, object.status, 1, 0, "");
      }
    }
    return (int) (object.event.version - before);
  }
}
