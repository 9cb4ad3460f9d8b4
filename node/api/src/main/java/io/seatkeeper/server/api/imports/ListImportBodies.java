package io.seatkeeper.server.api.imports;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;

/** The results of importing lists. */
public final class ListImportBodies {
  static final String NOTES = "What was left out, guessed or not read.";
  static final String NOTE = "A sentence.";

  private ListImportBodies() {}

  /** The codes of a spreadsheet. */
  @Json
  @ResponseSchema
  public record BroughtCodes(
      @ApiDoc("How many the list has now.") int codes,
      @ApiDoc("How many of them have a holder's name.") int names,
      @ApiDoc(value = NOTES, each = NOTE) List<String> notes) {}

  /** The buyers and guests of a list. */
  @Json
  @ResponseSchema
  public record BroughtGuests(
      @ApiDoc("Orders that were booked now; with `check`, that would be.") int orders,
      @ApiDoc("The people for whom they have places.") int people,
      @ApiDoc("Orders of the list that were here already.") int known,
      @ApiDoc("Orders whose tickets now go out by mail; with `check`, would.") int mails,
      @ApiDoc("Orders that could not be booked, because their places were taken meanwhile.")
          int failed,
      @ApiDoc(value = NOTES, each = NOTE) List<String> notes) {}
}
