package io.seatkeeper.server.api.buyers;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.orders.OrderBodies.Order;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.Receipts;
import java.util.List;

/** The bodies of a person's data export, besides names and addresses. */
public final class PersonExportBodies {
  private PersonExportBodies() {}

  /**
   * An order of a person.
   *
   * @param order as its shop sees it
   */
  @Json
  @ResponseSchema
  record PersonsOrder(
      Order order,
      @ApiDoc("All that was taken for it.") List<MadePayment> payments,
      Receipts receipts,
      @ApiDoc("What was noted of its tickets at the entrances, the first note first.")
          List<DoorNote> door) {}

  /** Money that was taken, in minor units. */
  @Json
  @ResponseSchema
  record MadePayment(
      @ApiDoc("Its reference.") String payment, @ApiDoc("In minor units.") long amount) {}

  /** What a phone noted of a ticket. */
  @Json
  @ResponseSchema
  record DoorNote(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The ticket's place.") String label,
      @ApiDoc("Where it was.") String entrance,
      @ApiDoc("When, by the phone's clock.") String at,
      @ApiDoc("Whether somebody came in or went out. `undone`: the step before was a mistake.")
          @FieldLimits(words = {"in", "out", "undone"})
          String step,
      @ApiDoc("Whether somebody was let in without a scan, or against a refusal.") boolean byHand,
      @ApiDoc("Whether the phone's clock was wrong.") boolean unsure) {}
}
