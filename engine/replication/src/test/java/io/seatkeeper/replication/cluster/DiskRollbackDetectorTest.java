package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskRollbackDetectorTest {
  private static final RaftGroupId LOG = RaftGroupId.randomId();

  @TempDir private Path root;
  private final NodeHealth health = new NodeHealth((_, _) -> {});
  @AutoClose private DataDirectory directory;
  private DiskRollbackDetector detector;

  @BeforeEach
  void begin() throws IOException {
    DataDirectory.initialise(root, NodeIdentity.founder(1));
    directory = DataDirectory.openMember(root);
    Files.createDirectories(directory.group("main").log());
    directory.group("main").markDurable(0);
    detector =
        new DiskRollbackDetector(
            directory, health, _ -> List.of("this", "n2", "n3"), TimeSource.SYSTEM);
  }

  /** What another node says: how old its directory is, and this one's as it knows it. */
  private static PeerStatus from(String node, long age, long known) {
    return new PeerStatus(
        node,
        "c",
        1,
        1,
        node,
        "local",
        "a:1",
        true,
        false,
        1,
        List.of(),
        List.of(),
        NodeBuildInfo.current(),
        true,
        new PeerStatus.Ages(age, known),
        0,
        new PeerStatus.Profile("", 0, 0, 0, "", CellDirectory.NONE));
  }

  @Test
  void shouldNotVoteBeforeAPeerHasReportedThisDirectorysAge() throws IOException {
    assertThatExceptionOfType(IOException.class).isThrownBy(() -> detector.beforeVote(LOG));

    detector.onPeerStatus(from("n2", 5, directory.age()));

    detector.beforeVote(LOG);
    assertThat(health.isBroken()).isFalse();
  }

  @Test
  void shouldMarkItsDirectoryAsACopyWhenAPeerSawALaterAge() throws IOException {
    detector.onPeerStatus(from("n2", 5, directory.age() + 1));

    assertThatExceptionOfType(IOException.class).isThrownBy(() -> detector.beforeVote(LOG));
    assertThat(health.isBroken()).isTrue();
    directory.close();
    directory = DataDirectory.openMember(root);
    assertThat(directory.isCopy()).isTrue();
  }

  /** A start makes the directory older, as the life that it has lost did. */
  @Test
  void shouldDetectARollbackAlthoughItsAgeHasGrownSinceTheStart() throws IOException {
    long atStart = directory.age();
    directory.invalidateCopies();
    long now = directory.age();

    assertThat(detector.agesReportedTo("n2").own())
        .as("told to one not heard yet")
        .isEqualTo(atStart);
    detector.onPeerStatus(from("n2", 5, atStart));
    assertThat(detector.agesReportedTo("n2").own()).isEqualTo(now);
    detector.onPeerStatus(from("n2", 5, now));
    assertThat(health.isBroken()).isFalse();
    detector.onPeerStatus(from("n3", 5, now));
    assertThat(health.isBroken()).isTrue();
  }

  @Test
  void shouldReportTheStoredPeerAgesAfterARestart() throws IOException {
    detector.onPeerStatus(from("n2", 5, 0));
    detector.savePeerAges();

    assertThat(
            new DiskRollbackDetector(directory, health, _ -> List.of(), TimeSource.SYSTEM)
                .agesReportedTo("n2")
                .requester())
        .isEqualTo(5);
  }
}
