package io.seatkeeper.systemtests.releases;

/**
 * A node of a saved installation.
 *
 * @param cell empty for the primary cell
 */
record NodePlan(String name, String region, String cell) {
  static final NodePlan PRIMARY = new NodePlan("n1", "europe", "");
  static final NodePlan SECOND_CELL = new NodePlan("us1", "america", "us");
}
