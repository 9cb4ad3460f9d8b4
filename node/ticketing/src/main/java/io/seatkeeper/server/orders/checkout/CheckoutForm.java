package io.seatkeeper.server.orders.checkout;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.accounting.seller.SellerEndpoints;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutQuestion;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.CheckoutRecord;
import io.seatkeeper.server.personaldata.store.CheckoutRecord.CheckoutAnswer;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.NewBuyer;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.text.NormalizedText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Validates what a buyer accepts and answers at the checkout. */
public final class CheckoutForm {
  static final String TICKED = "yes";

  private final DocumentStore<CheckoutSettings> settings;
  private final SellerEndpoints sellers;
  private final TimeSource time;

  CheckoutForm(DocumentStore<CheckoutSettings> settings, SellerEndpoints sellers, TimeSource time) {
    this.settings = settings;
    this.sellers = sellers;
    this.time = time;
  }

  /** The record after a request; what the request omits stays as it was. */
  public CheckoutRecord applyRequest(LoadedOrder order, NewBuyer request, CheckoutRecord before) {
    Map<String, String> inputs = request.answers();
    List<CheckoutAnswer> answers =
        inputs == null ? before.answers() : validateAnswers(order, inputs);
    String terms =
        Objects.requireNonNullElse(sellers.sellerOf(order.event().workspace()).terms(), "");
    Boolean accepts = request.acceptsTerms();
    if (accepts == null || (accepts && terms.equals(before.terms()))) {
      return new CheckoutRecord(before.terms(), before.termsAcceptedAt(), answers);
    }
    return accepts && !terms.isEmpty()
        ? new CheckoutRecord(terms, time.instant().toString(), answers)
        : new CheckoutRecord(null, null, answers);
  }

  private List<CheckoutAnswer> validateAnswers(LoadedOrder order, Map<String, String> inputs) {
    // Dates that ask under the same key share the answer.
    Set<String> keys = new HashSet<>();
    List<CheckoutQuestion> questions =
        Stream.concat(Stream.of(order.event().key()), order.eventKeys().stream())
            .distinct()
            .flatMap(event ->
                settings.get(order.event().workspace(), event).record().questionsAsked().stream())
            .filter(question -> keys.add(question.key()))
            .toList();
    for (String key : inputs.keySet()) {
      if (questions.stream().noneMatch(question -> question.key().equals(key))) {
        throw invalidAnswers("The event has no question " + key + ". Read its checkout settings.");
      }
    }
    List<CheckoutAnswer> answers = new ArrayList<>();
    for (CheckoutQuestion question : questions) {
      String answer = inputs.getOrDefault(question.key(), "");
      if (!answer.isBlank()) {
        answers.add(
            new CheckoutAnswer(question.key(), question.label(), validateAnswer(question, answer)));
      }
    }
    return answers;
  }

  private static String validateAnswer(CheckoutQuestion question, String answer) {
    if (question.type().equals("text")) {
      return NormalizedText.stripInvisible(answer);
    }
    List<String> options = Objects.requireNonNullElse(question.options(), List.of());
    List<String> choices = options.isEmpty() ? List.of(TICKED) : options;
    if (!choices.contains(answer)) {
      throw invalidAnswers(
          "The answer to "
              + question.key()
              + " must be one of: "
              + String.join(", ", choices)
              + ".");
    }
    return answer;
  }

  private static RuntimeException invalidAnswers(String detail) {
    return Problems.invalidValue("/answers", detail);
  }
}
