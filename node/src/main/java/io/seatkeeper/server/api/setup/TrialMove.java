package io.seatkeeper.server.api.setup;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.PaperView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WorkspaceView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.people.PeopleChange;
import io.seatkeeper.replication.people.PeopleRecord;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.setup.SetupDocuments.RealStart;
import io.seatkeeper.server.api.setup.SetupDocuments.RealWorkspace;
import io.seatkeeper.server.auth.KeyRing;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.moves.ShardCopies;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.vertx.core.http.HttpMethod;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Founds the workspace for real sales, and takes there what a trial has but its sales. A paper says
 * how far it has come: whoever asks again goes on from there.
 */
final class TrialMove {
  private static final JsonBody<RealStart> START = JsonBody.of(RealStart.class);
  private static final String NAME = "move";
  private static final int TOKEN_SECRET_BYTES = 32;

  /** What the keys are made of besides the trial's secret, so that each try tells the same. */
  private static final RequestKey FOUNDING = new RequestKey(0, 0, 0, 0);

  private final Ground ground;
  private final KeyRing keys;
  private final TrialEvents events;
  private final SetupPart.CarryOver webhooks;
  private final PaperFolder<Progress> progress;

  /** One at a time on a node. */
  private final Semaphore turn = new Semaphore(1);

  /**
   * How far a move has come.
   *
   * @param asked names the request that finished it; empty until then
   * @param copied whether halls and papers are there
   * @param left the numbers of the trial's events that are still to go
   */
  @io.avaje.jsonb.Json
  record Progress(String asked, boolean copied, List<Integer> left) {
    static final Progress NONE = new Progress("", false, List.of());
  }

  TrialMove(Ground ground, KeyRing keys, TrialEvents events, SetupPart.CarryOver webhooks) {
    this.ground = ground;
    this.keys = keys;
    this.events = events;
    this.webhooks = webhooks;
    this.progress = ground.papers("trial/", Progress.class, Progress.NONE);
  }

  Route route() {
    return Route.change(
            HttpMethod.POST, "/v1/real-workspace", Access.SECRET, Endpoint.blocking(this::start))
        .replaying(Route.Replay.BY_ENDPOINT);
  }

  boolean isUnderWay(String trial) {
    Kept<Progress> kept = progress.of(trial, NAME);
    return kept.revision() != 0 && kept.record().asked().isEmpty();
  }

  private Answer start(Exchange exchange) throws InterruptedException {
    if (!exchange.body(START).endTrial()) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "The trial's events and orders end with this. Say endTrial: true.")
          .at("/endTrial")
          .thrown();
    }
    RequestKey request = exchange.privateRequestKey();
    String asked = request.identityHigh() + "/" + request.identityLow();
    turn.acquire();
    try {
      events.catchUp();
      WorkspaceKeys real = move(exchange.credential().workspace(), asked);
      keys.refresh();
      RealWorkspace answer =
          new RealWorkspace(
              real.workspace(), real.secretKey(), real.publicKey(), TrialData.staysBehind());
      return Sender.stamped(
              Answer.json(201, Json.type(RealWorkspace.class), answer),
              ground.catalogue().status().token())
          .with("cache-control", "no-store");
    } finally {
      turn.release();
    }
  }

  private WorkspaceKeys move(String trial, String asked) throws InterruptedException {
    List<WorkspaceView> all = ground.catalogue().read(ShardView::workspaces);
    WorkspaceKeys real =
        keysAfter(
            all.stream().filter(each -> each.workspace().equals(trial)).findFirst().orElseThrow());
    boolean founded = all.stream().anyMatch(each -> each.mode() == Mode.LIVE);
    Progress done = progress.of(trial, NAME).record();
    if (done.asked().equals(asked)) {
      return real;
    }
    if (founded && !isUnderWay(trial)) {
      throw Problem.of(
              ProblemCode.REAL_WORKSPACE_EXISTS,
              "Log in with its key. If that is lost, seatkeeper admin keys makes a new one on a"
                  + " node's machine.")
          .thrown();
    }
    if (!done.copied()) {
      keep(trial, Progress.NONE);
      if (!founded) {
        found(real);
      }
      copy(trial, real.workspace());
      done = keep(trial, new Progress("", true, events.of(trial)));
    }
    while (!done.left().isEmpty()) {
      events.move(trial, done.left().getFirst(), real.workspace());
      done = keep(trial, new Progress("", true, done.left().subList(1, done.left().size())));
    }
    keep(trial, new Progress(asked, true, List.of()));
    return real;
  }

  private Progress keep(String trial, Progress now) throws InterruptedException {
    progress.store(trial, NAME, PaperCommand.ANY_REVISION, now);
    return now;
  }

  private static WorkspaceKeys keysAfter(WorkspaceView trial) {
    byte[] secret = trial.tokenSecret().toArray();
    return new WorkspaceKeys(
        trial.workspace().equals("real") ? "live" : "real",
        Mode.LIVE,
        WorkspaceKeys.derived(Mode.LIVE, true, secret, FOUNDING),
        WorkspaceKeys.derived(Mode.LIVE, false, secret, new RequestKey(0, 0, 0, 1)));
  }

  private void found(WorkspaceKeys real) throws InterruptedException {
    byte[] tokenSecret = new byte[TOKEN_SECRET_BYTES];
    new SecureRandom().nextBytes(tokenSecret);
    ask(
        ground.catalogue(),
        new CreateWorkspace(
            real.workspace(),
            Mode.LIVE,
            WorkspaceKeys.hash(real.secretKey()),
            WorkspaceKeys.hash(real.publicKey()),
            Bytes.copyOf(tokenSecret)));
  }

  private void copy(String trial, String real) throws InterruptedException {
    Shard catalogue = ground.catalogue();
    ShardCopies copies = new ShardCopies(this::ask);
    for (ChartView newest : catalogue.read(view -> view.charts(trial))) {
      for (ChartView version : catalogue.read(view -> view.chartVersions(trial, newest.chart()))) {
        copies.chart(catalogue, real, version);
      }
    }
    for (PaperView paper : catalogue.read(view -> view.papers(trial, ""))) {
      if (TrialData.isCopied(paper)) {
        ask(
            catalogue,
            new StorePaper(real, paper.name(), PaperCommand.ANY_REVISION, paper.bytes()));
      }
    }
    for (PeopleRecord record : ground.people().all(trial)) {
      if (TrialData.isCopied(record)) {
        ground
            .people()
            .store(
                real,
                record.kind(),
                record.key(),
                PeopleChange.ANY_REVISION,
                record.endsWallMillis(),
                record.bytes().toArray());
      }
    }
    webhooks.carry(trial, real);
  }

  private Reply ask(Shard shard, Command command) throws InterruptedException {
    return ground.sender().sendAndWait(shard, null, Request.unkeyed(command));
  }
}
