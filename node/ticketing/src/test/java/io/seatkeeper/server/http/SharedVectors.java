package io.seatkeeper.server.http;

import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The test vectors in {@code checks/vectors}, which the pages' copy of a rule passes too. */
public final class SharedVectors {
  private SharedVectors() {}

  /** One test for each vector of a file. */
  public static Stream<DynamicTest> test(String name, ThrowingConsumer<JsonObject> check)
      throws IOException {
    String json = Files.readString(Repository.path("checks/vectors/" + name + ".json"));
    return DynamicTest.stream(
        objects(new JsonArray(json)).stream(),
        vector -> "should " + vector.getString("rule"),
        check);
  }

  public static List<JsonObject> objects(JsonArray array) {
    return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
  }
}
