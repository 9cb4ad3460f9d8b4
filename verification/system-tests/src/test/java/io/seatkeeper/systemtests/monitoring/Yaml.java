package io.seatkeeper.systemtests.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** YAML files, read. */
final class Yaml {
  private Yaml() {}

  /** A file whose whole is an object. */
  static JsonObject read(Path file) {
    try {
      Object whole =
          new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file, UTF_8));
      Map<String, Object> fields = new LinkedHashMap<>();
      ((Map<?, ?>) whole).forEach((name, value) -> fields.put(String.valueOf(name), value));
      return new JsonObject(fields);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
