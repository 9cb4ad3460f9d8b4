package io.seatkeeper.server.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.transport.Transport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("integration")
class ListenersTest {
  /** Also when Vert.x comes with another Netty than the library for epoll is of. */
  @Test
  @EnabledOnOs(
      value = OS.LINUX,
      architectures = {"amd64", "aarch64"})
  void shouldUseEpollOnLinux() {
    Vertx vertx = Listeners.newVertx();
    try {
      assertThat(vertx.unavailableNativeTransportCause()).isNull();
      assertThat(vertx.isNativeTransportEnabled()).isTrue();
    } finally {
      vertx.close().await();
    }
  }

  /** Whether it may be used is up to the machine. */
  @Test
  @EnabledOnOs(
      value = OS.LINUX,
      architectures = {"amd64", "aarch64"})
  void shouldHaveWhatIoUringNeeds() {
    assertThat(Transport.IO_URING).isNotNull();
  }
}
