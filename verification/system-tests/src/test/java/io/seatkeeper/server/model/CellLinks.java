package io.seatkeeper.server.model;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.testbed.faults.SlowLink;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The network between the model's cells, and the step that cuts it. */
final class CellLinks implements AutoCloseable {
  private static final String BEHIND_LINK = "127.0.0.2";

  private final Map<String, SlowLink> links = new ConcurrentHashMap<>();

  ClusterConfig connect(ClusterConfig node) {
    links.computeIfAbsent(node.address(), CellLinks::open);
    return new ClusterConfig(
        node.name(),
        node.locality(),
        node.address(),
        BEHIND_LINK,
        node.seeds(),
        true,
        ClusterConfig.VOTERS,
        ClusterConfig.REPAIR_AFTER_MILLIS,
        ClusterConfig.ELECTION_TIMEOUT_MILLIS,
        ClusterConfig.ELECTION_TIMEOUT_MILLIS,
        null);
  }

  private static SlowLink open(String address) {
    int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
    try {
      return SlowLink.between(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
          new InetSocketAddress(InetAddress.ofLiteral(BEHIND_LINK), port),
          Duration.ZERO);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Cuts the link at a random point of a move, until the source has noticed. What was sent
   * meanwhile then arrives late.
   */
  void cutDuringMove(Run run) {
    String event = run.pick(run.ledger.events).key;
    String group = EventDirectory.groupOf(event);
    Phase phase =
        run.pick(
            List.of(Phase.INCOMING, Phase.FROZEN, Phase.COMMITTING, Phase.HOME, Phase.DEPARTED));
    run.log.add("  " + event + " at " + phase);
    TestServer source = run.node.homeOf(event);
    boolean atSource = phase != Phase.INCOMING && phase != Phase.HOME;
    TestServer watched =
        run.node.cells().stream()
            .filter(node -> node.equals(source) == atSource)
            .findFirst()
            .orElseThrow();
    AtomicBoolean over = new AtomicBoolean();
    try (var _ =
        watched
            .shard()
            .subscribe((_, _, _, _) -> {
              if (phaseIn(watched, group) == phase) {
                cutUnless(over);
              }
            })) {
      source.moveToCellDirectly(group, Resharding.otherCell(run, event));
    } catch (PeerRejectedException e) {
      Fault.require(
          "a cut is reported", String.valueOf(e.getMessage()).contains("cannot be reached"), e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    } finally {
      heal(over);
    }
    run.node.awaitCells();
    Until.holds(
        "the move has ended",
        () -> run.node.cells().stream().allMatch(node -> phaseIn(node, group).isSettled()));
    run.node.advance(Resharding.MARGIN);
    run.moments.clear();
  }

  /** A listener may still be running when its step ends, and must not cut the healed link. */
  private synchronized void cutUnless(AtomicBoolean over) {
    if (!over.get()) {
      links.values().forEach(SlowLink::cut);
    }
  }

  private synchronized void heal(AtomicBoolean over) {
    over.set(true);
    links.values().forEach(SlowLink::heal);
  }

  private static Phase phaseIn(TestServer node, String group) {
    CellMove move = node.shard().read(view -> CellMove.readFrom(view, group));
    return move == null ? Phase.AWAY : move.phase();
  }

  @Override
  public void close() {
    links.values().forEach(SlowLink::close);
  }
}
