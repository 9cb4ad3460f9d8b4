package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.FeatureVersionSwitched;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.snapshot.FrameWriter;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import io.seatkeeper.replication.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Data directories that earlier builds left when they were killed. */
@Timeout(180)
@Tag("integration")
class ReleaseTest {
  private static final int EVENT = 1;
  private static final int FREE_SEAT = 50;

  @TempDir private Path temporary;
  private final Map<Long, Long> hashes = new ConcurrentHashMap<>();
  private final List<String> broken = new ArrayList<>();

  static Stream<String> releases() throws IOException {
    return Releases.withData().stream();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void shouldOpenTheDataOfAnEarlierBuild(String release) throws IOException {
    Path data = Releases.unpack(release, temporary.resolve("data"));
    passForTheOriginal(data);

    try (Node node = open(data)) {
      for (String line : Releases.lines(release, "hashes.txt")) {
        String[] said = line.split(" ", -1);
        assertThat(hashes.get(Long.parseLong(said[1])))
            .as("the state after entry %s of %s", said[1], said[0])
            .isEqualTo(Long.parseUnsignedLong(said[2], 16));
      }
      assertThat(submit(node, book("new-1"))).isInstanceOf(ObjectsBooked.class);
      assertThat(submit(node, book("new-2"))).isInstanceOf(Rejected.class);
      assertThat(submit(node, new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION)))
          .isEqualTo(new FeatureVersionSwitched(SeatEngine.NEWEST_FEATURE_VERSION));
      Nodes.await("people are kept", node.personalData()::isOpen);
    }
    long left;
    try (Node node = open(data)) {
      left = node.shard().read(ShardView::featureVersion);
      assertThat(submit(node, book("new-3"))).isInstanceOf(Rejected.class);
      Nodes.await("people are kept", node.personalData()::isOpen);
    }
    assertThat(left).isEqualTo(SeatEngine.NEWEST_FEATURE_VERSION);
    assertThat(broken).isEmpty();
  }

  /** The build's own disk is not here: unpacked files are a copy, with which a member waits. */
  private static void passForTheOriginal(Path data) throws IOException {
    try (DataDirectory directory = DataDirectory.openMember(data)) {
      if (directory.isCopy()) {
        directory.invalidateCopies();
      }
    }
  }

  @Test
  void shouldKeepEveryReleaseAsItWasWritten() throws IOException {
    assertThat(Releases.checksums())
        .as("a release that was written is never edited; a new one is added with its checksums")
        .isEqualTo(Releases.lines("", "checksums.txt"));
    assertThat(releases()).isNotEmpty();
  }

  private static Command book(String order) {
    return new BookObjects(
        0, order, "", List.of(Selection.of(EVENT, FREE_SEAT)), ChannelAccess.EVERY);
  }

  private static Outcome submit(Node node, Command command) {
    return Nodes.submit(node, Request.unkeyed(command)).outcome();
  }

  private Node open(Path data) throws IOException {
    String address = "127.0.0.1:" + FreePort.any();
    return Node.open(
        NodeConfig.in(data).inCluster(ClusterConfig.of("n1", address, List.of(address))),
        (stop, _) -> broken.add(stop.line()),
        new Recording(hashes));
  }

  /** The real engine, whose hash after each entry is noted. */
  private record Recording(Map<Long, Long> hashes) implements ReplicatedState.Factory {
    @Override
    public byte[] encode(Request request) {
      return SeatEngineStateMachine.FACTORY.encode(request);
    }

    @Override
    public ReplicatedState empty() {
      return new Recorded(SeatEngineStateMachine.FACTORY.empty(), hashes);
    }

    @Override
    public ReplicatedState restore(ReplicatedState.Frames frames) throws IOException {
      return new Recorded(SeatEngineStateMachine.FACTORY.restore(frames), hashes);
    }
  }

  private record Recorded(ReplicatedState real, Map<Long, Long> hashes) implements ReplicatedState {
    @Override
    public ApplyResult apply(
        long index, long logMillis, long wallMillis, byte[] bytes, int offset, int length) {
      ApplyResult applied = real.apply(index, logMillis, wallMillis, bytes, offset, length);
      hashes.put(index, real.view().stateHash());
      return applied;
    }

    @Override
    public StateMachineProgressView view() {
      return real.view();
    }

    @Override
    public FrameWriter captureSnapshot() {
      return real.captureSnapshot();
    }

    @Override
    public @Nullable PlacementGroupExport exportGroup(String group, long epoch) {
      return real.exportGroup(group, epoch);
    }
  }
}
