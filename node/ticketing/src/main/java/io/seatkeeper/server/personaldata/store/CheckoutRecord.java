package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a buyer accepted and answered at the checkout. It is erased with the buyer. */
@Json
@ResponseSchema
public record CheckoutRecord(
    @ApiDoc("The URL of the terms that the buyer accepted; absent if none were.")
        @Nullable String terms,
    @ApiDoc(value = "When they were accepted.", format = "date-time")
        @Nullable String termsAcceptedAt,
    @ApiDoc("The answers to the checkout questions.") List<CheckoutAnswer> answers) {
  public static final CheckoutRecord NONE = new CheckoutRecord(null, null, List.of());

  public CheckoutRecord {
    answers = answers == null ? List.of() : List.copyOf(answers);
  }

  /** An answer, with the question as it was asked. */
  @Json
  @ResponseSchema
  public record CheckoutAnswer(
      @ApiDoc("The question's key.") String key,
      @ApiDoc("The question as it was asked.") String question,
      @ApiDoc("The buyer's answer.") String answer) {}

  /** The answer to a question; empty for none. */
  public String answerTo(String key) {
    return answers.stream()
        .filter(entry -> entry.key.equals(key))
        .map(CheckoutAnswer::answer)
        .findFirst()
        .orElse("");
  }
}
