package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A gateway before two data nodes, of which the second leads. */
class GatewayLeaderTest extends GatewayCase {
  /** By chance, so many would go to one node once in a million million times. */
  private static final int IN_A_ROW = 40;

  @BeforeEach
  void lead() {
    first.treating(request -> request.response().end("follower"));
    second.treating(
        request -> request.response().putHeader("seatkeeper-leader", "true").end("leader"));
  }

  @Test
  void shouldSendAnEventsChangesToItsLeader() {
    await("all go to the leader", this::allGoToTheLeader);
  }

  @Test
  void shouldTryAnotherNodeWhenTheLeaderIsLost() {
    await("all go to the leader", this::allGoToTheLeader);

    second.dying();

    assertThat(book().body()).isEqualTo("follower");
  }

  @Test
  void shouldSpreadChangesWhileTheLeaderRejectsThem() {
    await("all go to the leader", this::allGoToTheLeader);

    second.treating(request ->
        request.response().setStatusCode(503).putHeader("seatkeeper-leader", "true").end("leader"));

    assertThat(allGoToTheLeader()).isFalse();
  }

  @Test
  void shouldNotPassItselfOffAsTheLeader() {
    first.dying();

    HttpResponse<String> answer = book();

    assertThat(answer.body()).isEqualTo("leader");
    assertThat(answer.headers().firstValue("seatkeeper-leader")).isEmpty();
  }

  private boolean allGoToTheLeader() {
    return IntStream.range(0, IN_A_ROW).allMatch(_ -> book().body().equals("leader"));
  }

  private HttpResponse<String> book() {
    try {
      return post("/v1/events/e/bookings", "b", "k1");
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
