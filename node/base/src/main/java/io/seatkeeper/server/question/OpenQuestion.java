package io.seatkeeper.server.question;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A question that an import did not ask, because the caller sent {@code ask=false}. */
@Json
@ResponseSchema
public record OpenQuestion(
    @ApiDoc("The type of ambiguity, as in the `question` of an error.") String code,
    @ApiDoc("What is unclear.") String message,
    @ApiDoc("The query parameter in which to send the answer.") String option,
    @ApiDoc("The most likely value for the parameter.") String proposal,
    @ApiDoc(value = "The ambiguous columns, numbered from 1.", itemDescription = "A column.")
        List<Integer> about) {
  public static final String LIST =
      "Questions that `ask=false` has suppressed. The list was read without their answers.";

  /** Responses omit the field when no question is open. */
  public static @Nullable List<OpenQuestion> orAbsent(List<OpenQuestion> questions) {
    return questions.isEmpty() ? null : questions;
  }

  public static OpenQuestion of(SeatListImportQuestion question, String message) {
    return new OpenQuestion(
        question.code().name(), message, question.option(), question.proposal(), question.about());
  }
}
