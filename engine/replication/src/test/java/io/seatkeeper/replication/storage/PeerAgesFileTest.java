package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerAgesFileTest {
  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void hearOfTwo() throws IOException {
    file = directory.resolve(PeerAgesFile.FILE);
    PeerAgesFile peerAgesFile = PeerAgesFile.open(file);
    peerAgesFile.recordAge("n1", 70);
    peerAgesFile.recordAge("n1", 68);
    peerAgesFile.recordAge("n2", 5);
    peerAgesFile.write();
  }

  @Test
  void shouldRememberTheHighestAgeOfEachNode() {
    PeerAgesFile peerAgesFile = PeerAgesFile.open(file);

    assertThat(peerAgesFile.ageOf("n1")).isEqualTo(70);
    assertThat(peerAgesFile.ageOf("n2")).isEqualTo(5);
    assertThat(peerAgesFile.ageOf("n3")).isZero();
  }

  @Test
  void shouldRejectNoPeerBecauseOfADamagedFile() throws IOException {
    Files.writeString(file, Files.readString(file).replace("70", "90"));

    assertThat(PeerAgesFile.open(file).ageOf("n1")).isZero();
  }

  @Test
  void shouldClearAgesDurably() throws IOException {
    PeerAgesFile.open(file).clearAges();

    assertThat(PeerAgesFile.open(file).ageOf("n1")).isZero();
  }

  @Test
  void shouldRememberNodeNames() throws IOException {
    PeerAgesFile peerAgesFile = PeerAgesFile.open(file);
    peerAgesFile.recordName("n1", "left");
    assertThat(peerAgesFile.hasNewNames()).isTrue();
    peerAgesFile.write();
    peerAgesFile.recordName("n1", "left");

    assertThat(peerAgesFile.hasNewNames()).isFalse();
    assertThat(PeerAgesFile.open(file).nameOf("n1")).isEqualTo("left");
    assertThat(PeerAgesFile.open(file).nameOf("n2")).isEmpty();
    assertThat(PeerAgesFile.open(file).ageOf("n1")).isEqualTo(70);
  }

  /** A build that knows no names reads each line as a node and a number. */
  @Test
  void shouldWriteNamesSoThatAnEarlierBuildReadsTheFile() throws IOException {
    PeerAgesFile peerAgesFile = PeerAgesFile.open(file);
    peerAgesFile.recordName("n1", "left");
    peerAgesFile.write();

    assertThat(Files.readAllLines(file)).contains("n1 70", "n1/left 0");
  }
}
