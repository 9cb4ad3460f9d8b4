package io.seatkeeper.server.http;

import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.api.openapi.OpenApiDocument;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the OpenAPI document for the build, which generates the client libraries from it. */
public final class OpenApiExport {
  private static final JsonObject KEY =
      JsonObject.of("$ref", "#/components/parameters/IdempotencyKey");

  private OpenApiExport() {}

  /**
   * Takes the file to write. The libraries make idempotency keys themselves: no call asks for one.
   */
  public static void main(String[] args) throws IOException {
    JsonObject document = describeRoutes();
    JsonObject paths = document.getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      JsonObject operations = paths.getJsonObject(path);
      for (String method : operations.fieldNames()) {
        JsonObject operation = operations.getJsonObject(method);
        if (operation.containsKey("parameters")) {
          operation.put(
              "parameters",
              operation.getJsonArray("parameters").stream()
                  .filter(parameter -> !KEY.equals(parameter))
                  .toList());
        }
      }
    }
    Path file = Path.of(args[0]).toAbsolutePath();
    Files.createDirectories(file.getParent());
    Files.writeString(file, document.encodePrettily());
  }

  /** Routes are declared with their handlers, so only a running node has them. */
  private static JsonObject describeRoutes() throws IOException {
    Path data = Files.createTempDirectory("seatkeeper-openapi");
    ServerConfig config = ServerConfig.in(data, (_, _) -> Runtime.getRuntime().halt(1)).onPort(0);
    try (SeatkeeperServer server = SeatkeeperServer.start(config)) {
      return OpenApiDocument.generate(server.routes());
    } finally {
      DurableFiles.deleteTree(data);
    }
  }
}
