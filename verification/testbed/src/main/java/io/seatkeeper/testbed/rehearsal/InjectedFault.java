package io.seatkeeper.testbed.rehearsal;

import io.vertx.core.json.JsonObject;

/**
 * A fault that was injected into a node.
 *
 * @param number from 1
 * @param kind its kind's word
 * @param description what was done, as people say it
 * @param node whom it befell
 * @param wasLeader whether that one led then
 * @param startMillis when it began, since the rehearsal's start
 * @param endMillis when it was over, or undone
 * @param recoveredMillis when the cluster was whole again; below 0 when it was not in time
 * @param gapMillis the longest time in which nobody was acknowledged anything from its start until
 *     the cluster was whole; known only once the sale was read
 */
record InjectedFault(
    int number,
    String kind,
    String description,
    String node,
    boolean wasLeader,
    long startMillis,
    long endMillis,
    long recoveredMillis,
    long gapMillis) {
  InjectedFault withGapFrom(SaleTimeline timeline, long untilMillis) {
    long until = recoveredMillis < 0 ? untilMillis : Math.min(recoveredMillis, untilMillis);
    return new InjectedFault(
        number,
        kind,
        description,
        node,
        wasLeader,
        startMillis,
        endMillis,
        recoveredMillis,
        timeline.longestGap(startMillis, until).millis());
  }

  JsonObject json() {
    return new JsonObject()
        .put("number", number)
        .put("kind", kind)
        .put("what", description)
        .put("node", node)
        .put("led", wasLeader)
        .put("startMs", startMillis)
        .put("endMs", endMillis)
        .put("wholeMs", recoveredMillis)
        .put("gapMs", gapMillis);
  }
}
