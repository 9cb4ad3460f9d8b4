package io.seatkeeper.server.api.openapi;

import io.seatkeeper.server.api.context.ClasspathFile;
import io.vertx.core.buffer.Buffer;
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
    JsonObject document =
        new JsonObject(Buffer.buffer(OpenApiDocument.bytes(ClasspathFile.read("openapi.json"))));
    JsonObject paths = document.getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      JsonObject operations = paths.getJsonObject(path);
      for (String method : operations.fieldNames()) {
        JsonObject operation = operations.getJsonObject(method);
        if (operation.containsKey("parameters")) {
          operation.put(
              "parameters",
              operation.getJsonArray("parameters").stream()
                  .filter(each -> !KEY.equals(each))
                  .toList());
        }
      }
    }
    Path file = Path.of(args[0]).toAbsolutePath();
    Files.createDirectories(file.getParent());
    Files.writeString(file, document.encodePrettily());
  }
}
