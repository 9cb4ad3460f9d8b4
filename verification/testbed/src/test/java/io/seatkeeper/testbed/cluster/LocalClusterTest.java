package io.seatkeeper.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.testbed.load.FakeNode;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("integration")
class LocalClusterTest {
  private static final long TIMEOUT_MILLIS = 20_000;

  @TempDir private Path folder;
  private final List<String> said = new ArrayList<>();
  @AutoClose private FakeCluster program;

  @BeforeEach
  void make() throws IOException {
    program = new FakeCluster(0, 0);
  }

  @Test
  void shouldBootstrapAClusterAndJoinTheOthersOneByOne() throws Exception {
    program.failJoins(2, ExitCode.NOT_VERIFIED);
    try (LocalCluster cluster = cluster()) {
      cluster.start();

      assertThat(program.calls())
          .containsExactly(
              "init n1 --shards 2",
              "serve n1",
              "join n2",
              "join n2",
              "join n2",
              "serve n2",
              "join n3",
              "serve n3");
      assertThat(said).containsExactly("Joining n2 ...", "Joining n3 ...");
      assertThat(cluster.secretKey()).isEqualTo(FakeNode.KEY);
      assertThat(cluster.status().ready()).isTrue();
      assertThat(cluster.status().leader("main"))
          .map(LocalClusterStatus.Member::name)
          .hasValue("n1");
      assertThat(cluster.urls()).hasSize(3).doesNotHaveDuplicates();
      assertThat(cluster.hasLoadBalancer()).isFalse();
      assertThat(cluster.frontUrl()).isEqualTo(cluster.urls().getFirst());
      cluster.transferLeadership("main", "n3");
      assertThat(program.calls()).endsWith("transfer n1 --shard main --to n3");
    }
    assertThat(program.calls()).endsWith("close n3", "close n2", "close n1");
  }

  @Test
  void shouldBeTheSameClusterAgainInAUsedFolder() throws Exception {
    List<URI> urls;
    try (LocalCluster cluster = cluster()) {
      cluster.start();
      urls = cluster.urls();
    }
    program.calls().clear();

    try (LocalCluster cluster = cluster()) {
      cluster.start();

      assertThat(cluster.urls()).isEqualTo(urls);
      assertThat(program.calls()).containsExactlyInAnyOrder("serve n1", "serve n2", "serve n3");
    }
  }

  @Test
  void shouldResumeAnInterruptedStart() throws Exception {
    program.failJoins(1, ExitCode.USAGE);
    try (LocalCluster cluster = cluster()) {
      assertThatExceptionOfType(IOException.class)
          .isThrownBy(cluster::start)
          .withMessage("n2 could not join. nobody answers");
    }
    program.calls().clear();

    try (LocalCluster cluster = cluster()) {
      cluster.start();

      assertThat(program.calls())
          .containsExactly("serve n1", "join n2", "serve n2", "join n3", "serve n3");
    }
  }

  @Test
  void shouldRestartAKilledNode() throws Exception {
    try (LocalCluster cluster = cluster()) {
      cluster.start();

      long pid = cluster.supervisor("n1").kill();

      assertThat(pid).isPositive();
      assertThat(
              cluster.await(
                  TIMEOUT_MILLIS,
                  view ->
                      view.ready()
                          && view.member("n1")
                              .filter(m -> m.process().restarts() == 1)
                              .isPresent()))
          .isTrue();
      assertThat(cluster.status().leader("main"))
          .map(LocalClusterStatus.Member::name)
          .hasValue("n2");
      assertThat(program.calls()).endsWith("kill n1", "serve n1");
    }
  }

  @Test
  void shouldStartANodeAnewWithTheBuildThatIsNamedForIt() throws Exception {
    try (LocalCluster cluster = cluster()) {
      cluster.start();

      cluster.node("n2").assignBuild(new ProgramClasspath("/builds/next.jar"));

      Until.holds(
          "n2 runs it", () -> program.calls().getLast().equals("serve n2 with /builds/next.jar"));
      assertThat(program.calls()).contains("close n2").doesNotContain("close n1", "close n3");
      cluster.node("n2").assignBuild(ProgramClasspath.STARTERS);
      Until.holds("n2 runs what it ran", () -> program.calls().getLast().equals("serve n2"));
    }
  }

  private LocalCluster cluster() throws IOException {
    LocalCluster.Options options = new LocalCluster.Options(3, 2, true, FreePort.any(), folder);
    return LocalCluster.prepare(options, program, said::add);
  }
}
