package io.seatkeeper.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.cli.ProcessSupervisor;
import io.seatkeeper.testbed.cluster.LocalClusterStatus.Member;
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalClusterStatusTest {
  private static final LocalClusterStatus VIEW =
      new LocalClusterStatus(
          List.of(
              member("n1", ProcessSupervisor.State.RUNNING, health(true, true, 100, false, 50)),
              member("n2", ProcessSupervisor.State.RUNNING, health(false, true, 90, true, 51)),
              member("n3", ProcessSupervisor.State.STARTING, NodeReadiness.UNREACHABLE)));

  @Test
  void shouldReadANodesHealthReport() {
    NodeReadiness health =
        NodeReadiness.parse(
            """
            {"ready":true,"shards":[{"shard":"main","ready":true,"leader":true,"index":7},
              {"shard":"s1","ready":false,"leader":false,"index":0}]}\
            """);

    assertThat(health)
        .isEqualTo(
            new NodeReadiness(
                true,
                List.of(
                    new NodeReadiness.ShardHealth("main", true, true, 7),
                    new NodeReadiness.ShardHealth("s1", false, false, 0))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "[]", "<html>", "{}", "{\"ready\":1}", "{\"ready\":true,\"shards\":[1]}"})
  void shouldTreatAnInvalidHealthReportAsANodeThatIsDown(String text) {
    assertThat(NodeReadiness.parse(text)).isEqualTo(NodeReadiness.UNREACHABLE);
  }

  @Test
  void shouldNameLeadersAndUnresponsiveNodes() {
    assertThat(VIEW.shards()).containsExactly("main", "s1");
    assertThat(VIEW.leader("main")).map(Member::name).as("of two, the further one").hasValue("n1");
    assertThat(VIEW.leader("s1")).map(Member::name).hasValue("n2");
    assertThat(VIEW.leader("s2")).isEmpty();
    assertThat(VIEW.ready()).isFalse();
    assertThat(VIEW.member("n3")).hasValueSatisfying(m -> assertThat(m.replica("s1")).isEmpty());
  }

  @Test
  void shouldShowNodesAndShards() {
    assertThat(ClusterStatusFormatter.formatTable(VIEW))
        .containsExactly(
            "  node  process   state      restarts  URL",
            "  n1    11        ready             2  http://127.0.0.1:8081",
            "  n2    12        not ready         2  http://127.0.0.1:8082",
            "  n3    -         starting          2  http://127.0.0.1:8083",
            "  shard     leader  index          n1          n2          n3",
            "  main      n1                    100          90           -",
            "  s1        n2                     50          51           -");
    assertThat(ClusterStatusFormatter.formatSummary(VIEW))
        .isEqualTo("n1 ready, n2 not ready, n3 starting; main led by n1, s1 led by n2");
  }

  @ParameterizedTest
  @CsvSource({"1,0,false", "2,0,true", "3,0,true", "2,1,false"})
  void shouldExpectAnOutageOnlyWhileAMajorityIsKilled(int down, int crashes, boolean expected) {
    List<Member> members =
        IntStream.range(0, 3)
            .mapToObj(at ->
                new Member(
                    "n" + at,
                    URI.create("http://127.0.0.1"),
                    at < down
                        ? new ProcessSupervisor.Status(
                            ProcessSupervisor.State.STARTING, 0, 1, crashes, "")
                        : new ProcessSupervisor.Status(
                            ProcessSupervisor.State.RUNNING, 7, 0, 0, ""),
                    NodeReadiness.UNREACHABLE))
            .toList();

    assertThat(new LocalClusterStatus(members).isMajorityKilled()).isEqualTo(expected);
  }

  private static Member member(String name, ProcessSupervisor.State state, NodeReadiness health) {
    int number = Integer.parseInt(name.substring(1));
    long pid = state == ProcessSupervisor.State.RUNNING ? 10 + number : 0;
    return new Member(
        name,
        URI.create("http://127.0.0.1:" + (8080 + number)),
        new ProcessSupervisor.Status(state, pid, 2, 1, ""),
        health);
  }

  private static NodeReadiness health(
      boolean ready, boolean leadsMain, long main, boolean leadsFirst, long first) {
    return new NodeReadiness(
        ready,
        List.of(
            new NodeReadiness.ShardHealth("main", true, leadsMain, main),
            new NodeReadiness.ShardHealth("s1", true, leadsFirst, first)));
  }
}
