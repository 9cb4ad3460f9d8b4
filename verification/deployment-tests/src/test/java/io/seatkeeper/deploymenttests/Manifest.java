package io.seatkeeper.deploymenttests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** One document for Kubernetes. */
record Manifest(JsonNode tree) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** A document as a YAML parser read it. */
  static Manifest of(Object document) {
    return new Manifest(MAPPER.valueToTree(document));
  }

  String kind() {
    return tree.path("kind").asText();
  }

  String name() {
    return tree.path("metadata").path("name").asText();
  }

  /** What is at a JSON pointer; never null. */
  JsonNode at(String pointer) {
    return tree.at(pointer);
  }

  @Override
  public String toString() {
    return kind() + " " + name();
  }
}
