package io.seatkeeper.server.sheets.columns;

/** When a list that can be read in several ways is rejected with a question. */
public enum Asking {
  /** The most likely reading is taken, and the open questions are reported. */
  NEVER,
  /** The default, so that a program's result does not depend on what somebody once answered. */
  ALWAYS,
  /** The answers for earlier lists with the same headings apply. */
  UNLESS_ANSWERED;

  public boolean asks() {
    return this != NEVER;
  }

  public boolean usesEarlierAnswers() {
    return this == UNLESS_ANSWERED;
  }
}
