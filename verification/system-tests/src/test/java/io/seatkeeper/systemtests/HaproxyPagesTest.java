package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.pages.files.StaticFiles;
import io.seatkeeper.systemtests.lab.Haproxy;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The pages' files behind HAProxy, as it is configured for operators, while nodes are upgraded. */
@Timeout(120)
class HaproxyPagesTest {
  @TempDir private Path folder;
  @AutoClose private final Vertx vertx = Vertx.vertx();

  @Test
  void shouldFindAFileAtTheOnlyNodeOfItsRelease() throws Exception {
    try (RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST);
        Haproxy haproxy =
            Haproxy.start(
                folder.resolve("log"),
                List.of(ofAnotherRelease(), URI.create(server.url("")), ofAnotherRelease()),
                Map.of());
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      haproxy.awaitNodes();
      URI file =
          URI.create(
              "http://127.0.0.1:" + haproxy.port() + StaticFiles.BUILT_IN.folder() + "main.js");

      for (int time = 0; time < 6; time++) {
        assertThat(
                client
                    .send(HttpRequest.newBuilder(file).build(), BodyHandlers.discarding())
                    .statusCode())
            .isEqualTo(200);
      }
    }
  }

  /** Is healthy, but has none of this release's files. */
  private URI ofAnotherRelease() {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request ->
                request
                    .response()
                    .setStatusCode(request.path().equals("/health/serving") ? 200 : 404)
                    .end())
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    return URI.create("http://127.0.0.1:" + port);
  }
}
