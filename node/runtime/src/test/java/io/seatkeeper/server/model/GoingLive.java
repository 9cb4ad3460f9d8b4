package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/** Ends test mode in the middle of a scenario, which goes on in the live workspace. */
final class GoingLive {
  private GoingLive() {}

  /**
   * @param scannerCode made in test mode for an event whose key is a live event's now
   * @param mails how many each order's buyer had got when the node went live
   */
  record Trial(Workspace workspace, String scannerCode, String event, Map<Order, Integer> mails) {}

  /** Sets no price, tax or payment way again: later steps fail unless they were carried over. */
  static void goLive(Run run) {
    if (run.trial != null) {
      return;
    }
    Workspace trial = run.node.workspaces.getFirst();
    Event event = run.ledger.events.getFirst();
    run.eventually(() -> MailChecks.all(run));
    Map<Order, Integer> mails = new HashMap<>();
    run.trial = new Trial(trial, Door.pass(run, event), event.key, mails);
    JsonObject started =
        run.change(trial.owner(), "POST /v1/real-workspace", JsonObject.of("endTrial", true));
    // Counted only now: until the response, test mode may still send mails.
    run.ledger.orders.forEach(order -> mails.put(order, MailChecks.received(run, order).size()));
    Workspace live =
        run.node.withRoles("live", started.getString("secretKey"), started.getString("publicKey"));
    run.node.workspaces.set(0, live);
    run.ledger.goLive(trial, live);
    run.moments.clear();
    run.imported.put(live, Boolean.TRUE.equals(run.imported.remove(trial)));
    String webhooks = run.text(live.owner(), "/v1/webhooks");
    Fault.require(
        "going live keeps webhooks",
        webhooks.contains(Organiser.webhookPath(run, trial)),
        webhooks);
    Organiser.subscribe(run, live);
    run.ledger.events.stream()
        .filter(liveEvent -> liveEvent.workspace.equals(live))
        .forEach(liveEvent -> Organiser.openSale(run, liveEvent));
  }

  /** Neither test mode's scanner code nor its webhook learns of a live order. */
  static void checkTestMode(Run run) {
    Trial trial = run.trial;
    if (trial == null) {
      return;
    }
    run.rejected(
        trial.workspace.door(),
        "POST /v1/door/places",
        JsonObject.of("pass", trial.scannerCode, "event", trial.event));
    String delivered =
        String.valueOf(run.node.delivered.get(Organiser.webhookPath(run, trial.workspace)));
    for (Order order : run.ledger.orders) {
      Fault.require(
          "the trial's webhook gets no live order",
          !delivered.contains(order.reference),
          order.reference);
    }
  }
}
