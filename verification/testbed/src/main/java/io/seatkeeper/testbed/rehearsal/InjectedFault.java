package io.seatkeeper.testbed.rehearsal;

import io.vertx.core.json.JsonObject;

/**
 * A fault that was injected into a node.
 *
 * @param number from 1
 * @param kind its kind's word
 * @param what what was done, as people say it
 * @param node whom it befell
 * @param led whether that one led then
 * @param startMillis when it began, since the rehearsal's start
 * @param endMillis when it was over, or undone
 * @param wholeMillis when the cluster was whole again; below 0 when it was not in time
 * @param gapMillis the longest time in which nobody was acknowledged anything from its start until
 *     the cluster was whole; known only once the sale was read
 */
record InjectedFault(
    int number,
    String kind,
    String what,
    String node,
    boolean led,
    long startMillis,
    long endMillis,
    long wholeMillis,
    long gapMillis) {
  InjectedFault seenBy(SaleTimeline timeline, long untilMillis) {
    long until = wholeMillis < 0 ? untilMillis : Math.min(wholeMillis, untilMillis);
    return new InjectedFault(
        number,
        kind,
        what,
        node,
        led,
        startMillis,
        endMillis,
        wholeMillis,
        timeline.longestGap(startMillis, until).millis());
  }

  JsonObject json() {
    return new JsonObject()
        .put("number", number)
        .put("kind", kind)
        .put("what", what)
        .put("node", node)
        .put("led", led)
        .put("startMs", startMillis)
        .put("endMs", endMillis)
        .put("wholeMs", wholeMillis)
        .put("gapMs", gapMillis);
  }
}
