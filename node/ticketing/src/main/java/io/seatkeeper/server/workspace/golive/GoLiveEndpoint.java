package io.seatkeeper.server.workspace.golive;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.idempotency.RequestRandomness;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.KeyReplacementSteps;
import io.seatkeeper.server.state.commands.ShardProvisioner;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.Workspaces;
import io.seatkeeper.server.workspace.golive.GoLiveBodies.RealStart;
import io.seatkeeper.server.workspace.golive.GoLiveBodies.RealWorkspace;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Creates the live workspace and copies the test workspace's data to it, except its sales. Progress
 * is stored in a document, so a retry resumes where it stopped.
 */
public final class GoLiveEndpoint {

  public static final DocumentKind<Progress> PROGRESS =
      new DocumentKind<>(
          "trial/",
          Progress.class,
          Progress.NONE,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.SKIP,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final String NAME = "move";

  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final ApiKeyCache keys;
  private final Keyring keyring;
  private final TimeSource time;
  private final GoLiveSteps steps;
  private final CarryOver webhooks;
  private final DocumentStore<Progress> progress;

  /** One at a time on a node. */
  private final Semaphore permit = new Semaphore(1);

  /**
   * The progress of going live.
   *
   * @param asked identifies the request that finished it; empty until then
   * @param copied whether the charts and documents have been copied
   * @param left the numbers of the test events that remain to be moved
   */
  @io.avaje.jsonb.Json
  record Progress(String asked, boolean copied, List<Integer> left) {
    static final Progress NONE = new Progress("", false, List.of());
  }

  /** Takes something to the live workspace that cannot be copied as it is. */
  @FunctionalInterface
  public interface CarryOver {
    void copyToLive(String test, String liveWorkspace) throws InterruptedException;
  }

  public GoLiveEndpoint(
      Shard catalogue,
      CommandDispatcher dispatcher,
      DocumentStores stores,
      ApiKeyCache keys,
      Keyring keyring,
      TimeSource time,
      GoLiveSteps steps,
      CarryOver webhooks) {
    this.catalogue = catalogue;
    this.dispatcher = dispatcher;
    this.keys = keys;
    this.keyring = keyring;
    this.time = time;
    this.steps = steps;
    this.webhooks = webhooks;
    this.progress = stores.of(PROGRESS);
  }

  public Route route() {
    return Route.post("/v1/real-workspace", WORKSPACE, SECRET)
        .routedTo(PRIMARY)
        .replaying(Route.Replay.BY_ENDPOINT)
        .accepting(RealStart.class)
        .returning(201, RealWorkspace.class)
        .handle(this::goLive);
  }

  /** Whether a test workspace has gone live. Not for event loops. */
  public static boolean isDone(Shard catalogue, String test) {
    Progress state =
        catalogue.read(
            view -> DocumentStore.read(view, test, PROGRESS.prefix() + NAME, Progress.class));
    return state != null && !state.asked().isEmpty();
  }

  public boolean isUnderWay(String test) {
    Versioned<Progress> document = progress.get(test, NAME);
    return document.revision() != 0 && document.record().asked().isEmpty();
  }

  private ApiResponse goLive(Exchange exchange) throws InterruptedException {
    if (!exchange.body(RealStart.class).endTrial()) {
      throw Problems.invalidValue(
          "/endTrial",
          "Going live ends the test workspace's events and orders. Confirm with endTrial:"
              + " true.");
    }
    RequestKey request = exchange.keys().privateRequestKey();
    String requestId = request.identityHigh() + "/" + request.identityLow();
    permit.acquire();
    try {
      steps.catchUp();
      String test = exchange.credential().workspace();
      Function<String, byte[]> random =
          new RequestRandomness(catalogue, dispatcher, keyring).of(exchange);
      WorkspaceKeys liveKeys =
          new WorkspaceKeys(
              test.equals("real") ? "live" : "real",
              Mode.LIVE,
              WorkspaceKeys.formatKey(Mode.LIVE, true, random.apply("secret")),
              WorkspaceKeys.formatKey(Mode.LIVE, false, random.apply("public")));
      migrateWorkspace(test, liveKeys, requestId);
      keys.refresh();
      RealWorkspace response =
          new RealWorkspace(
              liveKeys.workspace(),
              liveKeys.secretKey(),
              liveKeys.publicKey(),
              OnGoLive.skippedCategories());
      return CommandDispatcher.withCausalToken(
              ApiResponse.json(201, response), catalogue.status().token())
          .withHeader("cache-control", "no-store");
    } finally {
      permit.release();
    }
  }

  private void migrateWorkspace(String test, WorkspaceKeys liveKeys, String requestId)
      throws InterruptedException {
    boolean liveExists =
        catalogue.read(ShardView::workspaces).stream().anyMatch(other -> other.mode() == Mode.LIVE);
    Progress state = progress.get(test, NAME).record();
    if (state.asked().equals(requestId) && hasKeys(liveKeys)) {
      return;
    }
    if (liveExists && !isUnderWay(test)) {
      throw Problem.of(
              ProblemCode.REAL_WORKSPACE_EXISTS,
              "Log in with the live workspace's key. If it is lost, create a new one with"
                  + " seatkeeper admin keys on a node's machine.")
          .toException();
    }
    if (!state.copied()) {
      // Changes nothing while a cell is missing.
      var _ = steps.eventNumbers(test);
      storeProgress(test, Progress.NONE);
    }
    ensureLiveWorkspace(liveKeys, liveExists);
    if (!state.copied()) {
      copyData(test, liveKeys.workspace());
      state = storeProgress(test, new Progress("", true, steps.eventNumbers(test)));
    }
    steps.propagate();
    while (!state.left().isEmpty()) {
      steps.moveEvent(test, state.left().getFirst(), liveKeys.workspace());
      state =
          storeProgress(test, new Progress("", true, state.left().subList(1, state.left().size())));
    }
    storeProgress(test, new Progress(requestId, true, List.of()));
  }

  private Progress storeProgress(String test, Progress now) throws InterruptedException {
    progress.store(test, NAME, DocumentCommand.ANY_REVISION, now);
    return now;
  }

  private WorkspaceView find(WorkspaceKeys liveKeys) {
    return catalogue.read(view -> Workspaces.find(view, liveKeys.workspace()));
  }

  private boolean hasKeys(WorkspaceKeys liveKeys) {
    String hash = WorkspaceKeys.hash(liveKeys.publicKey());
    WorkspaceView workspace = find(liveKeys);
    return workspace.publicKeyHash().equals(hash)
        || workspace.keys().stream().anyMatch(key -> key.hash().equals(hash));
  }

  /** Nobody has seen the keys of an interrupted request, so another request replaces them. */
  private void ensureLiveWorkspace(WorkspaceKeys liveKeys, boolean exists)
      throws InterruptedException {
    CreateWorkspace create = NewWorkspace.createCommand(liveKeys, keyring.stored().seals());
    if (!exists) {
      submit(catalogue, create);
    }
    List<WorkspaceKey> keys = new ArrayList<>(find(liveKeys).keys());
    keys.removeIf(key ->
        key.name().equals("secret")
            || key.name().equals("public")
            || KeyReplacementSteps.isStandIn(key));
    keys.add(new WorkspaceKey("secret", true, create.secretKeyHash(), 0));
    keys.add(new WorkspaceKey("public", false, create.publicKeyHash(), 0));
    for (Command step = KeyReplacementSteps.nextStep(find(liveKeys), keys);
        step != null;
        step = KeyReplacementSteps.nextStep(find(liveKeys), keys)) {
      submit(catalogue, step);
    }
    NewWorkspace.storeKeys(keyring, liveKeys, time.millis(), command -> submit(catalogue, command));
  }

  private void copyData(String test, String liveWorkspace) throws InterruptedException {
    ShardProvisioner provisioner = new ShardProvisioner(this::submit);
    for (ChartView newest : catalogue.read(view -> view.charts(test))) {
      for (ChartView version : catalogue.read(view -> view.chartVersions(test, newest.chart()))) {
        provisioner.copyChart(catalogue, liveWorkspace, version);
      }
    }
    steps.copyData(test, liveWorkspace);
    webhooks.copyToLive(test, liveWorkspace);
  }

  private Reply submit(Shard shard, Command command) throws InterruptedException {
    return dispatcher.submit(shard, Request.unkeyed(command));
  }
}
