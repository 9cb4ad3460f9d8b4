package io.seatkeeper.replication.entry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryFormatTest {
  private static final byte[] ENTRY =
      EntryFormat.write(5, 7, List.of("hold".getBytes(UTF_8), "".getBytes(UTF_8)));

  private static List<String> read(byte[] bytes) {
    EntryFormat.Reader entry = new EntryFormat.Reader(bytes);
    List<String> commands = new ArrayList<>();
    for (int command = 0; command < entry.commandCount(); command++) {
      entry.nextCommand();
      commands.add(new String(entry.bytes(), entry.offset(), entry.length(), UTF_8));
    }
    return commands;
  }

  @Test
  void shouldRoundTripAnEntry() {
    EntryFormat.Reader entry = new EntryFormat.Reader(ENTRY);

    assertThat(entry.logMillis()).isEqualTo(5);
    assertThat(entry.wallMillis()).isEqualTo(7);
    assertThat(read(ENTRY)).containsExactly("hold", "");
  }

  @Test
  void shouldRejectAnEntryThatIsCutShort() {
    for (int length = 0; length < ENTRY.length; length++) {
      byte[] cut = Arrays.copyOf(ENTRY, length);

      assertThatExceptionOfType(UnreadableException.class)
          .as("%d bytes", length)
          .isThrownBy(() -> read(cut));
    }
  }

  /** A count of two thousand millions once had room made for as many answers. */
  @Test
  void shouldRejectMoreCommandsThanThereIsRoomFor() {
    for (int commands : new int[] {Integer.MAX_VALUE, 4, -1, Integer.MIN_VALUE}) {
      byte[] entry = ENTRY.clone();
      ByteBuffer.wrap(entry).putInt(17, commands);

      assertThatExceptionOfType(UnreadableException.class)
          .isThrownBy(() -> new EntryFormat.Reader(entry))
          .withMessage("a log entry of 33 bytes cannot have " + commands + " commands");
    }
  }

  @Test
  void shouldRejectACommandThatGoesBeyondTheEntry() {
    for (int length : new int[] {Integer.MAX_VALUE, 9, -1}) {
      byte[] entry = ENTRY.clone();
      ByteBuffer.wrap(entry).putInt(EntryFormat.HEADER_BYTES, length);

      assertThatExceptionOfType(UnreadableException.class)
          .isThrownBy(() -> read(entry))
          .withMessage("a log entry ends within a command, at byte 25");
    }
  }

  @Test
  void shouldLeaveANewerFormatToNewerBuilds() {
    assertThatExceptionOfType(UnknownFormatException.class)
        .isThrownBy(() -> read(new byte[] {2}))
        .withMessage("log entries of format 2 are not supported by this build");
  }
}
