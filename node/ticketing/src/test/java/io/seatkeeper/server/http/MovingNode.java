package io.seatkeeper.server.http;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.api.idempotency.RetryMemory;
import io.seatkeeper.server.moves.shards.PlacementGroupMoveStep;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster of one node with two shards, where a test can lose the driver of a move, or a request
 * that creates something, at every step.
 */
public final class MovingNode implements AutoCloseable {
  private static final long EVERY_MILLIS = 300;
  private static final long HELD_SECONDS = 60;

  private final AdjustableTime time = new AdjustableTime();
  private final BiFunction<Path, ClusterConfig, NodeConfig> members;
  private final String address;
  private final NodeConfig node;
  private final TestServer server;

  /** After which step the driver is lost, once. */
  private volatile PlacementGroupMoveStep lostAfter = PlacementGroupMoveStep.FORGOTTEN;

  private volatile boolean armed;

  /** After which step the driver waits, once; null for none. */
  private volatile @Nullable PlacementGroupMoveStep heldAfter;

  private volatile CountDownLatch goingOn = new CountDownLatch(0);
  private volatile @Nullable Class<? extends Command> lostAfterCommand;
  private final AtomicInteger lost = new AtomicInteger();

  public MovingNode(Path directory) throws IOException {
    this(directory, null, TestServer::stableMember);
  }

  /** A node whose buyers' money somebody else takes. */
  public MovingNode(Path directory, PaymentSettings payments) throws IOException {
    this(directory, payments, TestServer::stableMember);
  }

  /** For {@code @Started}. Nodes that join it need a directory of their own. */
  public static MovingNode start(@TempDir Path directory) throws IOException {
    return new MovingNode(directory);
  }

  /** One for tests of failover, which wait for the failure detectors. */
  public static MovingNode withProductionTimeouts(Path directory) throws IOException {
    return new MovingNode(
        directory, null, (path, cluster) -> NodeConfig.in(path).inCluster(cluster));
  }

  private MovingNode(
      Path directory,
      @Nullable PaymentSettings payments,
      BiFunction<Path, ClusterConfig, NodeConfig> members)
      throws IOException {
    this.members = members;
    address = "127.0.0.1:" + FreePort.any();
    node = member(directory, "n1", address);
    try (ClusterSetup setup = new ClusterSetup(node)) {
      setup.init(2);
    }
    server =
        TestServer.start(
            TestServer.config(directory).withNode(node),
            this::done,
            EVERY_MILLIS,
            this::carriedOut,
            payments == null ? PaymentSettings.builtIn(time) : payments);
  }

  private NodeConfig member(Path directory, String name, String own) {
    return members.apply(directory, ClusterConfig.of(name, own, List.of(address))).withTime(time);
  }

  private void done(PlacementGroupMoveStep step) {
    if (step == heldAfter) {
      heldAfter = null;
      awaitGoingOn();
    }
    if (armed && step == lostAfter) {
      armed = false;
      lost.incrementAndGet();
      throw new IllegalStateException("the driver is lost after " + step);
    }
  }

  private void awaitGoingOn() {
    try {
      if (!goingOn.await(HELD_SECONDS, TimeUnit.SECONDS)) {
        throw new IllegalStateException("nobody lets the driver go on");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Has the driver wait once, after its next step of a kind, until it may go on. */
  public void holdAfter(PlacementGroupMoveStep step) {
    goingOn = new CountDownLatch(1);
    heldAfter = step;
  }

  /** Lets the driver go on. */
  public void goOn() {
    goingOn.countDown();
  }

  /** Whether the driver has reached the step that it waits after. */
  public boolean isHeld() {
    return heldAfter == null;
  }

  /** Loses the driver once, after its next step of a kind. */
  public void loseAfter(PlacementGroupMoveStep step) {
    lostAfter = step;
    armed = true;
  }

  private void carriedOut(Command command) {
    if (command.getClass() == lostAfterCommand) {
      lostAfterCommand = null;
      lost.incrementAndGet();
      throw new Lost();
    }
  }

  /** No exception: nobody goes on after a node is lost. */
  private static final class Lost extends Error {
    private static final long serialVersionUID = 1L;
  }

  /** Loses the request under way once, after its next command of a kind. */
  public void loseAfter(Class<? extends Command> command) {
    lostAfterCommand = command;
  }

  /** A second node of the cluster. */
  public TestServer join(Path directory) throws IOException {
    return join(directory, RetryMemory.DEFAULT);
  }

  /** A second node of the cluster, with a memory of its own. */
  public TestServer join(Path directory, RetryMemory retries) throws IOException {
    NodeConfig second = member(directory, "n2", "127.0.0.1:" + FreePort.any());
    try (ClusterSetup setup = new ClusterSetup(second)) {
      setup.join();
    }
    TestServer joined =
        server.joinedBy(TestServer.config(directory).withNode(second).withRetries(retries));
    Until.holds(
        "the second node is ready",
        () -> joined.send("GET", "/health/ready", null, null, Map.of()).status() == 200);
    return joined;
  }

  /** What an operator does from this node. */
  public ClusterSetup operator() {
    return new ClusterSetup(node);
  }

  /** How often the driver was lost. */
  public int lost() {
    return lost.get();
  }

  public TestServer server() {
    return server;
  }

  public void move(String group, String to) throws InterruptedException {
    server.server().mover().move(group, to);
  }

  public ShardPlacementView placement(String group) {
    return Objects.requireNonNull(server.shard().read(view -> view.placement(group)));
  }

  public Shard shard(String name) {
    return Objects.requireNonNull(server.server().router().named(name));
  }

  /** The shards of the two that sell the group's events. */
  public List<String> selling(String event) {
    return server.server().router().eventShards().stream()
        .filter(shard ->
            shard.read(view ->
                view.eventByKey(event) != null && view.group(event).state() == GroupState.ACTIVE))
        .map(Shard::name)
        .toList();
  }

  /** The shards that have anything of an event. */
  public List<String> having(String event) {
    return server.server().router().eventShards().stream()
        .filter(shard -> shard.read(view -> view.eventByKey(event) != null))
        .map(Shard::name)
        .toList();
  }

  /** Sets how many outcomes a shard may remember: too few, and it takes no group in. */
  public void remember(String shard, int outcomes) {
    Reply reply =
        shard(shard).submit(Request.unkeyed(new ConfigureShard(outcomes, 86_400_000))).join();
    if (reply.outcome() instanceof Rejected rejected) {
      throw new AssertionError(rejected.toString());
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
