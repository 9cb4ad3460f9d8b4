package io.seatkeeper.server.imports.columns;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.OpenQuestion;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
      @ApiDoc("Codes that the list did not have before.") int added,
      @ApiDoc("Codes whose uses or dates have changed.") int changed,
      @ApiDoc("Codes that the list no longer has.") int removed,
      @ApiDoc(value = NOTES, itemDescription = NOTE) List<String> notes,
      ImportPreview preview,
      @ApiDoc(OpenQuestion.LIST) @Nullable List<OpenQuestion> openQuestions) {}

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
      @ApiDoc("Orders that could not be booked or changed. The last note says why.") int failed,
      @ApiDoc(value = NOTES, itemDescription = NOTE) List<String> notes,
      @ApiDoc("Existing orders whose places or buyer this request changes or cancels.") int changed,
      @ApiDoc("Existing orders that differ from the list, and that `update=true` would change.")
          int outdated,
      @ApiDoc("Tickets in the list whose old barcodes check-in accepts.") int barcodes,
      ImportPreview preview,
      @ApiDoc(OpenQuestion.LIST) @Nullable List<OpenQuestion> openQuestions) {}

  /** The column mapping and skipped rows of an import. */
  @Json
  @ResponseSchema
  public record ImportPreview(
      @ApiDoc("The system whose export this is; absent if it was not recognised.")
          @Nullable String system,
      ListSample list,
      @ApiDoc(
              value = "The meanings that `columns` can give a column.",
              itemDescription = "A meaning.")
          List<String> choices,
      @ApiDoc("The number of rows that were left out.") int leftOutRows,
      @ApiDoc("The first 200 of those rows.") List<LeftOutRow> leftOut) {}

  @Json
  @ResponseSchema
  public record LeftOutRow(
      @ApiDoc("The row number, starting at 1.") int line,
      @ApiDoc("Its name or code; may be empty.") String label,
      @ApiDoc("Why it was left out.") String reason) {}
}
