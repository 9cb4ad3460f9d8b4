package io.seatkeeper.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import org.junit.jupiter.api.Test;

class PagePublicApiKeyTest {
  private static final byte[] SECRET = {1, 2, 3};
  private static final byte[] OTHER_SECRET = {1, 2, 4};

  @Test
  void shouldMakeTheSameKeyOnEveryNode() {
    String key = PagePublicApiKey.of(Mode.TEST, SECRET);

    assertThat(key).isEqualTo(PagePublicApiKey.of(Mode.TEST, SECRET.clone()));
    assertThat(WorkspaceKeys.isKey(key)).isTrue();
    assertThat(WorkspaceKeys.isLive(key)).isFalse();
  }

  @Test
  void shouldMakeAnotherKeyForAnotherWorkspace() {
    assertThat(PagePublicApiKey.of(Mode.TEST, SECRET))
        .isNotEqualTo(PagePublicApiKey.of(Mode.TEST, OTHER_SECRET));
  }

  @Test
  void shouldNameTheModeOfItsWorkspace() {
    assertThat(PagePublicApiKey.of(Mode.TEST, SECRET)).startsWith("pk_test_");
    assertThat(PagePublicApiKey.of(Mode.LIVE, SECRET)).startsWith("pk_live_");
  }
}
