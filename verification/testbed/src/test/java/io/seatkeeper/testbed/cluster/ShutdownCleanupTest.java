package io.seatkeeper.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShutdownCleanupTest {
  @Test
  void shouldRunEachCleanupOnceInReverseOrder() {
    List<String> ended = new ArrayList<>();
    ShutdownCleanup cleanup = ShutdownCleanup.atExit();
    cleanup.add(() -> ended.add("folder"));
    cleanup.add(() -> ended.add("cluster"));

    cleanup.close();
    cleanup.close();

    assertThat(ended).containsExactly("cluster", "folder");
    assertThatIllegalStateException().isThrownBy(() -> cleanup.add(() -> ended.add("late")));
    assertThat(ended).containsExactly("cluster", "folder", "late");
  }

  @Test
  void shouldRunTheOtherCleanupsWhenOneFails() {
    List<String> ended = new ArrayList<>();
    ShutdownCleanup cleanup = ShutdownCleanup.atExit();
    cleanup.add(() -> ended.add("database"));
    cleanup.add(() -> {
      throw new IllegalStateException("the folder is in use");
    });

    assertThatIllegalStateException().isThrownBy(cleanup::close).withMessageContaining("in use");

    assertThat(ended).containsExactly("database");
  }
}
