package io.seatkeeper.server.api.changes;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.api.changes.ChangeDocuments.WorkspaceChange;
import io.seatkeeper.server.api.changes.Progress.Parcel;
import io.seatkeeper.server.auth.HoldTokens;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.webhook.Courier;
import io.seatkeeper.server.webhook.WebhookSecret;
import java.util.List;
import java.util.function.UnaryOperator;

/** The webhooks of all workspaces, and how far each has come: two papers under its name. */
final class WebhookBook {
  private final TimeSource time;
  private final Shard catalogue;
  private final Courier courier;
  final PaperFolder<Hook> hooks;
  final PaperFolder<Progress> progress;

  /**
   * A webhook as it is kept.
   *
   * @param salt makes its secret one of its own, also when it has the name of an earlier one
   */
  @io.avaje.jsonb.Json
  record Hook(String url, List<String> types, List<String> events, boolean paused, String salt) {
    static final Hook NONE = new Hook("", List.of(), List.of(), true, "");
  }

  WebhookBook(Ground ground, Courier courier) {
    this.time = ground.time();
    this.catalogue = ground.catalogue();
    this.courier = courier;
    this.hooks = ground.papers("webhook/", Hook.class, Hook.NONE);
    this.progress = ground.papers("deliveries/", Progress.class, Progress.NONE);
  }

  /** It follows from the workspace's secret: nothing more has to be kept safe. */
  WebhookSecret secret(Kept<Hook> hook) {
    WorkspaceView workspace =
        catalogue.read(ShardView::workspaces).stream()
            .filter(each -> each.workspace().equals(hook.workspace()))
            .findFirst()
            .orElseThrow();
    HoldTokens signer = new HoldTokens(hook.workspace(), workspace.tokenSecret().toArray());
    return new WebhookSecret(signer.derive("webhook " + hook.record().salt()));
  }

  /** Sends a change once. */
  Parcel send(Hook hook, WebhookSecret secret, Parcel parcel) throws InterruptedException {
    byte[] body = Json.type(WorkspaceChange.class).toJsonBytes(parcel.change());
    return parcel.tried(
        courier.send(hook.url(), secret, parcel.change().id(), body), time.millis());
  }

  /**
   * Notes something in a webhook's progress, on top of whatever others note at the same time.
   *
   * @param change gives the same progress to note nothing
   */
  void note(Kept<Hook> hook, UnaryOperator<Progress> change) throws InterruptedException {
    while (true) {
      Kept<Progress> kept = progress.of(hook.workspace(), hook.name());
      Progress next = change.apply(kept.record());
      if (kept.revision() == 0 || next.equals(kept.record())) {
        return;
      }
      try {
        progress.store(hook.workspace(), hook.name(), kept.revision(), next);
        return;
      } catch (ProblemException refused) {
        if (!refused.problem().is(Rejection.PAPER_CHANGED)) {
          throw refused;
        }
      }
    }
  }
}
