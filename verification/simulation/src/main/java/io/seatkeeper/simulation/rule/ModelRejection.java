package io.seatkeeper.simulation.rule;

import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;

/**
 * Aborts a command at the first violated rule; the model immediately converts it to the outcome.
 * This lets the rules read as a plain list, which is the purpose of a model.
 */
public final class ModelRejection extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final transient Rejected outcome;

  private ModelRejection(Rejected outcome) {
    super(null, null, false, false);
    this.outcome = outcome;
  }

  public static void throwIf(boolean broken, Rejection rejection, Object subject) {
    if (broken) {
      throw of(rejection, subject);
    }
  }

  public static ModelRejection of(Rejection rejection, Object subject) {
    return new ModelRejection(new Rejected(rejection, String.valueOf(subject)));
  }

  /** Built on demand: the model catches nearly every rejection. */
  @Override
  public String getMessage() {
    return outcome.explanation();
  }

  public Rejected outcome() {
    return outcome;
  }
}
