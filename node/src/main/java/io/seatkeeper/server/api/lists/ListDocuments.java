package io.seatkeeper.server.api.lists;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Says;
import java.util.List;

/** What came of lists that were brought. */
public final class ListDocuments {
  static final String NOTES = "What was left out, guessed or not read.";
  static final String NOTE = "A sentence.";

  private ListDocuments() {}

  /** The codes of a spreadsheet. */
  @Json
  @Answered
  public record BroughtCodes(
      @Says("How many the list has now.") int codes,
      @Says("How many of them have a holder's name.") int names,
      @Says(value = NOTES, each = NOTE) List<String> notes) {}

  /** The buyers and guests of a list. */
  @Json
  @Answered
  public record BroughtGuests(
      @Says("Orders that were booked now; with `check`, that would be.") int orders,
      @Says("The people for whom they have places.") int people,
      @Says("Orders of the list that were here already.") int known,
      @Says("Orders whose tickets now go out by mail; with `check`, would.") int mails,
      @Says("Orders that could not be booked, because their places were taken meanwhile.")
          int failed,
      @Says(value = NOTES, each = NOTE) List<String> notes) {}
}
