package io.seatkeeper.replication.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class BackupSigningTest {
  private final CompletableFuture<byte[]> keyless = CompletableFuture.completedFuture(new byte[0]);
  private final CompletableFuture<byte[]> silent =
      CompletableFuture.failedFuture(new IOException("no response"));

  @Test
  void shouldFailIfOnlyANodeWithoutKeysResponds() {
    assertThatThrownBy(() -> BackupSigning.combine(List.of(keyless, silent), 2, true))
        .hasMessageContaining("No node has signed");
  }

  @Test
  void shouldFailIfTheNodeThatMayHaveKeysIsDown() {
    assertThatThrownBy(() -> BackupSigning.combine(List.of(keyless, keyless), 3, true))
        .hasMessageContaining("No node has signed");
  }

  @Test
  void shouldNeedTheSignatureOfOnlyOneNode() {
    CompletableFuture<byte[]> signed = CompletableFuture.completedFuture("a:mac".getBytes(UTF_8));

    assertThat(BackupSigning.combine(List.of(keyless, silent, signed), 3, true)).isEqualTo("a:mac");
  }

  @Test
  void shouldLeaveTheBackupOfAClusterWithoutKeysUnsigned() {
    assertThat(BackupSigning.combine(List.of(keyless, keyless), 2, true)).isEmpty();
    assertThat(BackupSigning.combine(List.of(keyless, silent), 2, false)).isEmpty();
  }
}
