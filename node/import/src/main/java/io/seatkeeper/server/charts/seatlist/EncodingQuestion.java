package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import io.seatkeeper.server.sheets.formats.TableFile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks the user for the encoding of a list whose letters can be read in several ways. */
public final class EncodingQuestion {
  public static final String MESSAGE =
      "The list is not in UTF-8, and its letters with accents can be read in several ways."
          + " Specify its encoding, or save it as \"CSV UTF-8\".";

  private EncodingQuestion() {}

  /** Returns null if the encoding of the file is clear. */
  public static @Nullable SeatListImportQuestion about(TableFile file) {
    if (file.guessed().size() < 2) {
      return null;
    }
    List<Choice> choices =
        file.guessed().entrySet().stream()
            .map(guess -> new Choice(guess.getKey().name(), guess.getValue()))
            .toList();
    return new SeatListImportQuestion(
        SeatListImportQuestion.Code.ENCODING,
        "encoding",
        choices.getFirst().value(),
        List.of(),
        choices,
        SeatListSampler.sample(file.sheets().getFirst().lines()));
  }
}
