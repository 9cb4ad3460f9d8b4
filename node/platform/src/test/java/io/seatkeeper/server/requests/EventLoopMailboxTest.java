package io.seatkeeper.server.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventLoopMailboxTest {
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final EventLoopMailbox loop = new EventLoopMailbox(vertx.getOrCreateContext());

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void shouldContinueAfterATaskRunsOutOfMemory() throws Exception {
    CompletableFuture<String> next = new CompletableFuture<>();
    loop.post(() -> {
      loop.post(() -> next.complete("done"));
      throw new OutOfMemoryError("made up by a test");
    });

    assertThat(next.get(30, TimeUnit.SECONDS)).isEqualTo("done");
  }

  @Test
  void shouldNotFailAPostAfterShutdown() {
    Vertx stopped = Vertx.vertx();
    EventLoopMailbox loop = new EventLoopMailbox(stopped.getOrCreateContext());
    stopped.close().await();

    assertThatCode(() -> loop.post(() -> {})).doesNotThrowAnyException();
  }
}
