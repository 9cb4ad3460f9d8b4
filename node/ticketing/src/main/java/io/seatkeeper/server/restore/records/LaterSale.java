package io.seatkeeper.server.restore.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.server.state.pending.PendingDecisions;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * An order, or a booking without one, that changed after a restore point. It is pending until
 * somebody applies or discards it. It has no personal data.
 *
 * @param series of the restore that found it
 * @param event the number of its first event
 * @param change sold, paid, moved, cancelled, refunded or changed
 * @param order null for a booking without an order, and once it is applied
 * @param places what it had or has; of a booking, only what differs
 * @param history what the order's audit log lacks. It stays, for the conversion of an order that
 *     changed before feature version 33
 * @param conflict why it can never be applied; empty if it can
 */
@io.avaje.jsonb.Json
public record LaterSale(
    int series,
    String group,
    String reference,
    int event,
    String eventKey,
    String change,
    @Nullable LaterOrder order,
    List<LaterPlace> places,
    List<LaterStep> history,
    boolean pending,
    String conflict) {
  /** Stands for the key in the audit records of a restore. No key's name has a colon. */
  public static final String BY_RESTORE = "restore:";

  private static final String WITHHELD = "withheld:";

  /**
   * The order at the end of the backup.
   *
   * @param encoded by {@link OrderCodec}, in base 64
   * @param changedMillis when it last changed
   * @param replacesMillis when the restored order last changed; 0 if there is none
   * @param moneyBackBefore what the restored order has refunded or has to, in minor units
   */
  @io.avaje.jsonb.Json
  public record LaterOrder(
      String encoded, long changedMillis, long replacesMillis, long moneyBackBefore) {
    public static LaterOrder of(OrderView laterOrder, @Nullable OrderView restoredOrder) {
      return new LaterOrder(
          Base64.getEncoder().encodeToString(OrderCodec.encode(laterOrder).toArray()),
          laterOrder.changedWallMillis(),
          restoredOrder == null ? 0 : restoredOrder.changedWallMillis(),
          restoredOrder == null ? 0 : restoredOrder.refundDue() + restoredOrder.refunded());
    }

    public Bytes bytes() {
      return Bytes.copyOf(Base64.getDecoder().decode(encoded));
    }
  }

  /**
   * An object's booked quantity at the restore point and at the end of the backup.
   *
   * @param channels of a standing area, the part of {@code after} that each channel has sold
   */
  @io.avaje.jsonb.Json
  public record LaterPlace(
      int event, int object, String label, int before, int after, Map<String, Integer> channels) {
    public LaterPlace {
      // Releases before feature version 30 did not store them.
      channels =
          Collections.unmodifiableMap(
              new TreeMap<>(Objects.requireNonNullElse(channels, Map.of())));
    }

    /** The sorted labels of the places with a positive quantity, such as {@code Floor x2}. */
    public static List<String> labels(List<LaterPlace> places, ToIntFunction<LaterPlace> quantity) {
      Map<String, Integer> sums = new TreeMap<>();
      for (LaterPlace place : places) {
        if (quantity.applyAsInt(place) > 0) {
          sums.merge(place.label, quantity.applyAsInt(place), Integer::sum);
        }
      }
      return sums.entrySet().stream()
          .map(sum -> sum.getKey() + (sum.getValue() > 1 ? " x" + sum.getValue() : ""))
          .toList();
    }
  }

  /**
   * An audit record, as far as receipts and tickets need it.
   *
   * @param kind an {@link OrderState} with its {@link TicketAction} if any, {@code BOOKED} or
   *     {@code RELEASED}
   * @param object -1 for a change of the order itself
   * @param amount the order's total, or the quantity of the object
   */
  @io.avaje.jsonb.Json
  public record LaterStep(long wallMillis, int event, int object, String kind, long amount) {
    /** Null for a change of an event. */
    public static @Nullable LaterStep of(AuditRecord record, int event) {
      long at = record.wallMillis();
      return switch (record.change()) {
        case OrderChanged order ->
            new LaterStep(
                at,
                event,
                -1,
                order.state().name()
                    + (order.action() == TicketAction.NONE ? "" : " " + order.action()),
                order.total());
        case ObjectChanged place ->
            new LaterStep(at, event, place.object(), place.reason().name(), place.quantity());
        case EventChanged _ -> null;
      };
    }

    AuditRecord toRecord(String order) {
      String[] stateAndAction = (kind + " " + TicketAction.NONE).split(" ", -1);
      Change change =
          object < 0
              ? new OrderChanged(
                  event,
                  0,
                  order,
                  OrderState.valueOf(stateAndAction[0]),
                  amount,
                  "",
                  TicketAction.valueOf(stateAndAction[1]))
              : new ObjectChanged(
                  event,
                  0,
                  object,
                  Change.Reason.valueOf(kind),
                  "",
                  "",
                  true,
                  false,
                  (int) amount,
                  0,
                  0,
                  0,
                  order);
      return new AuditRecord(0, 0, wallMillis, change);
    }
  }

  /** Whether a booking only keeps the standing places of a pending sale off sale. */
  public static boolean isWithheld(String reference) {
    return reference.startsWith(WITHHELD);
  }

  /** The reason with which its seats are blocked while it is pending. */
  public String blockReason() {
    return PendingDecisions.BLOCK_REASON_PREFIX + reference;
  }

  /**
   * The reference under which its standing places, which cannot be blocked, are booked meanwhile.
   */
  public String withheldReference() {
    boolean fits = WITHHELD.length() + reference.length() <= Limits.ORDER_CHARACTERS;
    return WITHHELD + (fits ? reference : UUID.nameUUIDFromBytes(reference.getBytes(UTF_8)));
  }

  /** Unique among the pending sales of a workspace. */
  public String key() {
    return group + "/" + reference;
  }

  /** The record that is kept after the sale is applied. */
  public LaterSale asApplied() {
    return new LaterSale(
        series, group, reference, event, eventKey, change, null, List.of(), history, false, "");
  }
}
