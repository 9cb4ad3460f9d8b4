package io.seatkeeper.server.model;

/** The node and the ledger disagree. */
final class Fault extends AssertionError {
  private final String rule;

  /**
   * @param rule the same for all faults of a kind, so that shrinking keeps the kind
   */
  Fault(String rule, Object detail) {
    super(rule + ": " + detail);
    this.rule = rule;
  }

  String rule() {
    return rule;
  }

  static void require(String rule, boolean holds, Object detail) {
    if (!holds) {
      throw new Fault(rule, detail);
    }
  }

  static void requireEqual(String rule, Object actual, Object expected) {
    require(rule, expected.equals(actual), "expected " + expected + " but was " + actual);
  }
}
