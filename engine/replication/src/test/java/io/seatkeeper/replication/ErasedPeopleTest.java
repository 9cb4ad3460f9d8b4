package io.seatkeeper.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.Forgetting;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.testsupport.NodeFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.raftlog.segmented.HangingDisk;
import org.apache.ratis.server.raftlog.segmented.LateDeletion;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nobody finds an erased buyer in a data directory. Log and snapshots keep what they are given byte
 * by byte, so a search of all files finds what is there.
 */
@Timeout(180)
@Order(1)
@Tag("integration")
final class ErasedPeopleTest {
  private static final String ADA = "ada.forgotten@example.org";
  private static final String BOB = "bob.stays@example.org";
  private static final String PEOPLE = "people";

  @TempDir private Path root;

  @Test
  void shouldLeaveNoTraceOnADiskThatWasThereAllTheTime() {
    try (Cluster cluster = Cluster.forgetting(root, 1, 2_000)) {
      begin(cluster, 1);
      keepBoth(cluster.node(0));
      assertThat(filesWith(0, ADA)).isNotEmpty();

      eraseAda(cluster.node(0));

      Nodes.await("nothing of Ada is left", () -> filesWith(0, ADA).isEmpty());
      assertThat(filesWith(0, BOB)).isNotEmpty();
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldLeaveNoTraceOnAnyNodeThoughOneWasAwayAndOneWasKilled() {
    try (Cluster cluster = Cluster.forgetting(root, 3, 2_000)) {
      begin(cluster, 3);
      keepBoth(cluster.node(0));
      int away = cluster.aFollowingVoter(PEOPLE);
      cluster.stop(away);
      int leader = cluster.leader(PEOPLE);
      int other = 3 - away - leader;

      eraseAda(cluster.node(leader));
      awaitWordOfAll(cluster.node(leader));
      Nodes.await("nothing of Ada is left", () -> filesWith(leader, ADA).isEmpty());
      Nodes.await("nothing of Ada is left", () -> filesWith(other, ADA).isEmpty());
      assertThat(filesWith(away, ADA)).as("a disk that nobody has cleaned yet").isNotEmpty();
      cluster.kill(other);

      Node back = cluster.start(away);
      Nodes.await("the node answers", back.personalData()::isOpen);
      assertThat(filesWith(away, ADA)).as("before it answers").isEmpty();
      cluster.start(other);
      Nodes.await("the killed node answers", cluster.node(other).personalData()::isOpen);
      assertThat(filesWith(other, ADA)).isEmpty();
      assertThat(filesWith(away, BOB)).isNotEmpty();
      assertThat(cluster.broken()).isEmpty();
    }
  }

  /** The Raft library counts a file as gone before it is. */
  @Test
  void shouldNotAcknowledgeWhileAnOldFileIsStillToBeDeleted() {
    HangingDisk.watch();
    try (Cluster cluster = Cluster.forgetting(root, 1, 2_000)) {
      Node first = cluster.begun().node(0);
      LateDeletion killed = LateDeletion.of(Cluster.id(first));
      keepPeople(cluster, 1);
      keepBoth(first);
      eraseAda(first);
      awaitWordOfAll(first);
      Nodes.await("old files are to be deleted", killed::isAsked);
      killed.forget();
      cluster.kill(0);
      assertThat(filesWith(0, ADA)).isNotEmpty();

      LateDeletion late = LateDeletion.of(Cluster.id(first));
      Node back = cluster.start(0);
      Nodes.await("old files are to be deleted", late::isAsked);
      long index = back.shard(PEOPLE).status().index();
      Nodes.await(
          "it has looked at its disk again",
          () -> back.personalData().isOpen() || back.shard(PEOPLE).status().index() > index + 1);
      assertThat(back.personalData().isOpen()).isFalse();
      late.close();

      Nodes.await("the node answers", back.personalData()::isOpen);
      assertThat(filesWith(0, ADA)).isEmpty();
      assertThat(filesWith(0, BOB)).isNotEmpty();
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldNotSetPersonalDataAsideWhenANodeGetsANewIdentity() throws IOException {
    try (Cluster cluster = Cluster.forgetting(root, 3, 3_600_000)) {
      begin(cluster, 3);
      keepBoth(cluster.node(0));
      int copied = cluster.aFollowingVoter(PEOPLE);
      cluster.stop(copied);
      Path directory = cluster.config(copied).dataDirectory();
      Path copy = Nodes.crashImage(directory, root.resolve("copy"));
      cluster.emptyDirectory(copied);
      Nodes.crashImage(copy, directory);

      Node anew = cluster.start(copied);

      Nodes.await("the new node answers", anew.personalData()::isOpen);
      assertThat(directory.resolve("set-aside")).isNotEmptyDirectory();
      assertThat(filesWith(copied, ADA))
          .isNotEmpty()
          .noneMatch(file -> file.toString().contains("set-aside"));
      assertThat(cluster.broken()).isEmpty();
    }
  }

  private static void begin(Cluster cluster, int nodes) {
    cluster.begun();
    keepPeople(cluster, nodes);
  }

  private static void keepPeople(Cluster cluster, int nodes) {
    Node node = cluster.node(0);
    Hall.putOnSale(node, 2);
    Nodes.submit(
        node, Request.unkeyed(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION)));
    for (int each = 0; each < nodes; each++) {
      Nodes.await("people are kept", cluster.node(each).personalData()::isOpen);
    }
  }

  private static void keepBoth(Node node) {
    change(node, keep("K7", ADA), keep("K8", BOB));
  }

  private static void eraseAda(Node node) {
    change(node, PersonalDataChange.erase("arena", "order", "K7", PersonalDataChange.ANY_REVISION));
  }

  /** Otherwise the next cleaning may still be one for what came before. */
  private static void awaitWordOfAll(Node node) {
    Nodes.await("all disks are to be cleaned", () -> Forgetting.isToldOfAll(node.personalData()));
  }

  private static void change(Node node, PersonalDataChange... changes) {
    assertThat(Nodes.get(node.personalData().submitChanges(List.of(changes))).outcome())
        .isInstanceOf(DocumentStored.class);
  }

  private static PersonalDataChange keep(String key, String text) {
    return PersonalDataChange.store(
        "arena",
        "order",
        key,
        PersonalDataChange.ANY_REVISION,
        Long.MAX_VALUE,
        text.getBytes(UTF_8));
  }

  private List<Path> filesWith(int node, String text) {
    return NodeFiles.containing(root.resolve("n" + (node + 1)), text);
  }
}
