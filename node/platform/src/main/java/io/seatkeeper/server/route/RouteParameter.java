package io.seatkeeper.server.route;

/**
 * A parameter of a route. The pipeline rejects undeclared query parameters; handlers parse the
 * values.
 *
 * @param location {@code path}, {@code query} or {@code header}
 * @param type its type in JSON Schema
 */
public record RouteParameter(String name, String location, boolean required, String type) {

  public boolean isQuery() {
    return location.equals("query");
  }
}
