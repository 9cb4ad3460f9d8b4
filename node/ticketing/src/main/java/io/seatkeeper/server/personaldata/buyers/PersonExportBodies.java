package io.seatkeeper.server.personaldata.buyers;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipts;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.orders.OrderBodies.Order;
import java.util.List;

/** The bodies of a personal data export, apart from names and addresses. */
public final class PersonExportBodies {
  private PersonExportBodies() {}

  /**
   * An order in a personal data export.
   *
   * @param order with the fields that require the secret key
   */
  @Json
  @ResponseSchema
  record PersonsOrder(
      Order order,
      @ApiDoc("All payments captured for the order.") List<MadePayment> payments,
      Receipts receipts,
      @ApiDoc("The check-in records of the order's tickets, oldest first.") List<DoorNote> door) {}

  @Json
  @ResponseSchema
  record MadePayment(
      @ApiDoc("The payment reference.") String payment, @ApiDoc("In minor units.") long amount) {}

  @Json
  @ResponseSchema
  record DoorNote(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The ticket's seat or standing area.") String label,
      @ApiDoc("The entrance.") String entrance,
      @ApiDoc("The time of the scan, by the scanner's clock.") String at,
      @ApiDoc(
              "Whether the ticket holder entered or left. `undone`: the previous step was a"
                  + " mistake.")
          @FieldLimits(allowed = {"in", "out", "undone"})
          String step,
      @ApiDoc("Whether the person was admitted without a scan, or despite a rejection.")
          boolean byHand,
      @ApiDoc("Whether the scanner's clock was wrong.") boolean unsure) {}
}
