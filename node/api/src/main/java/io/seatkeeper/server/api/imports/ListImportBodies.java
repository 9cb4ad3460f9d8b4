package io.seatkeeper.server.api.imports;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;

/** The response bodies of list imports. */
public final class ListImportBodies {
  static final String NOTES = "Notes on anything that was skipped, guessed or not read.";
  static final String NOTE = "A sentence.";

  private ListImportBodies() {}

  /** The codes of a spreadsheet. */
  @Json
  @ResponseSchema
  public record BroughtCodes(
      @ApiDoc("The number of codes now in the list.") int codes,
      @ApiDoc("How many of them have a holder's name.") int names,
      @ApiDoc(value = NOTES, each = NOTE) List<String> notes) {}

  /** The buyers and guests of a list. */
  @Json
  @ResponseSchema
  public record BroughtGuests(
      @ApiDoc("Orders booked by this request; with `check`, orders that would be booked.")
          int orders,
      @ApiDoc("The number of people in those orders.") int people,
      @ApiDoc("Orders in the list that already existed.") int known,
      @ApiDoc("Orders whose tickets are being emailed; with `check`, those that would be.")
          int mails,
      @ApiDoc("Orders that could not be booked because their places were taken in the meantime.")
          int failed,
      @ApiDoc(value = NOTES, each = NOTE) List<String> notes) {}
}
