package io.seatkeeper.server.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SigningKeysTest {
  private static final long SWITCH_MILLIS = Duration.ofDays(1000).toMillis();
  private static final long HOUR = Duration.ofHours(1).toMillis();

  private final SealingKeys sealing = SealingKeys.random();

  private StoredSigningKey version(String id, long fromMillis) {
    String secret = sealing.seal(sealing.ids().getFirst(), new byte[32], false).format();
    return new StoredSigningKey(id, secret, "", fromMillis, true, List.of());
  }

  private SigningKeys upgraded(StoredSigningKey... versions) {
    WorkspaceView workspace =
        new WorkspaceView("main", Mode.TEST, "", "", Bytes.copyOf(new byte[32]));
    return SigningKeys.of(workspace, List.of(versions), sealing);
  }

  @Test
  void shouldKeepTheOriginalKeyForTheQueueOfAnEventFromBeforeTheUpgrade() {
    SigningKeys keys = upgraded(version("0000000a", SWITCH_MILLIS));

    assertThat(keys.lastingFor(SWITCH_MILLIS - HOUR).id()).isEqualTo(SigningKeys.ORIGINAL);
  }

  @Test
  void shouldGiveTheQueueOfALaterEventASealedKeyThatRotationsKeep() {
    SigningKeys keys =
        upgraded(version("0000000a", SWITCH_MILLIS), version("0000000b", SWITCH_MILLIS + 2 * HOUR));

    assertThat(keys.lastingFor(SWITCH_MILLIS + HOUR).id()).isEqualTo("0000000a");
  }
}
