package io.seatkeeper.simulation.model;

import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;

/**
 * Leaves the rules of one command at the first rule that is broken; the model turns it into the
 * outcome at once. The rules read as a list that way, which is what a model is for.
 */
final class ModelRejection extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final transient Refused refused;

  private ModelRejection(Refused refused) {
    super(null, null, false, false);
    this.refused = refused;
  }

  /** Throws a refusal when {@code broken}. */
  static void when(boolean broken, Rejection rejection, Object subject) {
    if (broken) {
      throw of(rejection, subject);
    }
  }

  /** The refusal, to be thrown. */
  static ModelRejection of(Rejection rejection, Object subject) {
    return new ModelRejection(new Refused(rejection, String.valueOf(subject)));
  }

  /** Made only for whoever reads it: nearly every refusal is caught by the model. */
  @Override
  public String getMessage() {
    return refused.explanation();
  }

  Refused refused() {
    return refused;
  }
}
