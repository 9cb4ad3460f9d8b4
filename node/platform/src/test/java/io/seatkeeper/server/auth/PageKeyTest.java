package io.seatkeeper.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import org.junit.jupiter.api.Test;

class PageKeyTest {
  private static final byte[] SECRET = {1, 2, 3};
  private static final byte[] OTHER_SECRET = {1, 2, 4};

  @Test
  void shouldMakeTheSameKeyOnEveryNode() {
    String key = PageKey.of(Mode.TEST, SECRET);

    assertThat(key).isEqualTo(PageKey.of(Mode.TEST, SECRET.clone()));
    assertThat(WorkspaceKeys.isKey(key)).isTrue();
    assertThat(WorkspaceKeys.isLive(key)).isFalse();
  }

  @Test
  void shouldMakeAnotherKeyForAnotherWorkspace() {
    assertThat(PageKey.of(Mode.TEST, SECRET)).isNotEqualTo(PageKey.of(Mode.TEST, OTHER_SECRET));
  }

  @Test
  void shouldNameTheModeOfItsWorkspace() {
    assertThat(PageKey.of(Mode.TEST, SECRET)).startsWith("pk_test_");
    assertThat(PageKey.of(Mode.LIVE, SECRET)).startsWith("pk_live_");
  }
}
