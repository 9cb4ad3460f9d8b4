package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.comparison.BaselineHttpPeer;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A baseline handler that replays a node's recorded queue responses without doing any work. */
final class BaselineQueueHandler {
  private BaselineQueueHandler() {}

  /** Takes a port, and the files with a node's responses to a poll and to a join. */
  public static void main(String[] arguments) throws IOException {
    RecordedResponse line = RecordedResponse.parse(Files.readAllBytes(Path.of(arguments[1])));
    RecordedResponse response = RecordedResponse.parse(Files.readAllBytes(Path.of(arguments[2])));
    BaselineHttpPeer.serve(
        Integer.parseInt(arguments[0]),
        request -> {
          if (request.method().equals(HttpMethod.GET)) {
            line.replayTo(request.response());
          } else {
            request.body().onSuccess(_ -> response.replayTo(request.response()));
          }
        });
  }
}
