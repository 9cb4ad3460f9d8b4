package io.seatkeeper.testbed.faults;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.seatkeeper.replication.storage.LogVerifier;
import io.seatkeeper.testsupport.TestSeed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TornWriteInjectorTest {
  private static final int SEEDS = 300;
  private static final int ROOM = 1024;

  @TempDir private Path folder;

  @Test
  void shouldTearOnlyBytesAfterTheLastWholeEntry() throws IOException {
    for (long seed : TestSeed.series(SEEDS).toArray()) {
      SplittableRandom random = new SplittableRandom(seed);
      Path log = log(random.nextInt(40), random);
      LogVerifier.VerifiedLog before = LogVerifier.verify(directory());
      byte[] whole = Files.readAllBytes(log);

      TornWriteInjector.TornEntry torn = TornWriteInjector.tear(folder, random).orElseThrow();

      LogVerifier.VerifiedLog after =
          assertDoesNotThrow(() -> LogVerifier.verify(directory()), "seed " + seed);
      assertThat(after.last()).as("seed %d", seed).isEqualTo(before.last());
      assertThat(after.tornTail())
          .as("seed %d", seed)
          .isEqualTo(new LogVerifier.TornTail(log, torn.position()));
      assertThat(torn.written()).isPositive().isLessThan(torn.length());
      int end = (int) torn.position();
      assertThat(Arrays.copyOf(Files.readAllBytes(log), end)).isEqualTo(Arrays.copyOf(whole, end));
    }
  }

  @Test
  void shouldLeaveALogAloneThatHasNotBegun() throws IOException {
    Files.createDirectories(folder.resolve("raft/x/current"));
    assertThat(TornWriteInjector.tear(folder, new SplittableRandom(1))).isEmpty();

    Files.write(folder.resolve("raft/x/current/log_inprogress_0"), new byte[ROOM]);
    assertThat(TornWriteInjector.tear(folder, new SplittableRandom(1))).isEmpty();
  }

  private Path directory() {
    return folder.resolve("raft/group/current");
  }

  /** A log of so many entries, with room behind them, as the Raft library writes it. */
  private Path log(int entries, SplittableRandom random) throws IOException {
    Files.createDirectories(directory());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes("RaftLog1".getBytes(US_ASCII));
    for (int index = 0; index < entries; index++) {
      byte[] content = new byte[100 + random.nextInt(27)];
      random.nextBytes(content);
      content[0] = 8;
      content[1] = 3;
      content[2] = 16;
      content[3] = (byte) index;
      ByteArrayOutputStream entry = new ByteArrayOutputStream();
      entry.write(content.length);
      entry.writeBytes(content);
      CRC32C checksum = new CRC32C();
      checksum.update(entry.toByteArray());
      bytes.writeBytes(entry.toByteArray());
      bytes.writeBytes(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
    }
    bytes.writeBytes(new byte[ROOM]);
    return Files.write(directory().resolve("log_inprogress_0"), bytes.toByteArray());
  }
}
