package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.Build;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgeCheckTest {
  private static final RaftGroupId LOG = RaftGroupId.randomId();

  @TempDir private Path root;
  private final NodeHealth health = new NodeHealth((_, _) -> {});
  private DataDirectory directory;
  private AgeCheck check;

  @BeforeEach
  void begin() throws IOException {
    DataDirectory.found(root, NodeIdentity.founder(1));
    directory = DataDirectory.openMember(root);
    Files.createDirectories(directory.group("main").log());
    directory.group("main").promise(0);
    check = new AgeCheck(directory, health, _ -> List.of("this", "n2", "n3"), TimeSource.SYSTEM);
  }

  @AfterEach
  void close() throws IOException {
    directory.close();
  }

  /** What another node says: how old its directory is, and this one's as it knows it. */
  private static Hello from(String node, long age, long known) {
    return new Hello(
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
        Build.UNSAID,
        true,
        new Hello.Ages(age, known),
        0);
  }

  @Test
  void shouldNotVoteBeforeAnotherNodeHasSaidHowItKnowsThisOne() throws IOException {
    assertThatExceptionOfType(IOException.class).isThrownBy(() -> check.beforeVote(LOG));

    check.heard(from("n2", 5, directory.age()));

    check.beforeVote(LOG);
    assertThat(health.isBroken()).isFalse();
  }

  @Test
  void shouldGiveItsDirectoryUpWhereAnotherNodeKnowsALaterState() throws IOException {
    check.heard(from("n2", 5, directory.age() + 1));

    assertThatExceptionOfType(IOException.class).isThrownBy(() -> check.beforeVote(LOG));
    assertThat(health.isBroken()).isTrue();
    directory.close();
    directory = DataDirectory.openMember(root);
    assertThat(directory.isCopy()).isTrue();
  }

  /** A start makes the directory older, as the life that it has lost did. */
  @Test
  void shouldNotCatchUpWithTheStateThatItHasLost() throws IOException {
    long atStart = directory.age();
    directory.outdateCopies();
    long now = directory.age();

    assertThat(check.toldTo("n2").own()).as("told to one not heard yet").isEqualTo(atStart);
    check.heard(from("n2", 5, atStart));
    assertThat(check.toldTo("n2").own()).isEqualTo(now);
    check.heard(from("n2", 5, now));
    assertThat(health.isBroken()).isFalse();
    check.heard(from("n3", 5, now));
    assertThat(health.isBroken()).isTrue();
  }

  @Test
  void shouldTellTheOthersHowItKnewThemAfterAStart() throws IOException {
    check.heard(from("n2", 5, 0));
    check.keep();

    assertThat(
            new AgeCheck(directory, health, _ -> List.of(), TimeSource.SYSTEM)
                .toldTo("n2")
                .askers())
        .isEqualTo(5);
  }
}
