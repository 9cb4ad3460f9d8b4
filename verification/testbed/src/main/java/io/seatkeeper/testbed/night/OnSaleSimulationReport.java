package io.seatkeeper.testbed.night;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * The results of a simulated on-sale.
 *
 * @param joined who joined the line
 * @param mostJoined in a quarter of a second
 * @param batches how many entries of the log that took
 * @param entries of the log in all
 * @param heldBack how often somebody who was called had to ask again
 * @param unsold seats that were not sold
 * @param soldOutMillis after the doors opened
 * @param declined payments whose card was declined
 * @param faults what should not have happened
 */
record OnSaleSimulationReport(
    OnSaleNightSimulation.Options options,
    long joined,
    long mostJoined,
    long batches,
    long entries,
    long kills,
    long called,
    long letIn,
    long heldBack,
    long bought,
    long unsold,
    long soldOutMillis,
    long answers,
    long medianMillis,
    long slowMillis,
    long declined,
    TrafficReport traffic,
    List<String> faults) {

  /** Whether the venue sold out, nobody overtook anybody, and holds were quick. */
  boolean ok() {
    return unsold == 0 && faults.isEmpty() && slowMillis <= ResponseTimeModel.GOAL_MILLIS;
  }

  String text() {
    StringBuilder text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT,
            """
            %,d people joined, at most %,d in a quarter of a second: %,d entries of the log
            %,d were called, %,d came in, %,d bought, %,d cards were declined; %,d times somebody had to ask again
            %s %d:%02d minutes after the doors opened, with %d leaders lost
            those inside waited %d ms for an answer, 99 of 100 at most %d ms (goal: %d)
            """,
            joined,
            mostJoined,
            batches,
            called,
            letIn,
            bought,
            declined,
            heldBack,
            unsold == 0 ? "sold out" : unsold + " seats unsold",
            soldOutMillis / 60_000,
            soldOutMillis / 1000 % 60,
            kills,
            medianMillis,
            slowMillis,
            ResponseTimeModel.GOAL_MILLIS));
    text.append(traffic.text());
    faults.stream().limit(10).forEach(fault -> text.append("WRONG: ").append(fault).append('\n'));
    return text.append(ok() ? "Nobody overtook anybody." : "Not as it should be.").toString();
  }

  String json() {
    return new JsonObject()
        .put("ok", ok())
        .put("people", joined)
        .put("batches", batches)
        .put("entries", entries)
        .put("called", called)
        .put("letIn", letIn)
        .put("heldBack", heldBack)
        .put("bought", bought)
        .put("unsold", unsold)
        .put("soldOutMillis", soldOutMillis)
        .put("medianMillis", medianMillis)
        .put("slowMillis", slowMillis)
        .put("declined", declined)
        .put("traffic", traffic.json())
        .put("faults", faults.size())
        .encode();
  }
}
