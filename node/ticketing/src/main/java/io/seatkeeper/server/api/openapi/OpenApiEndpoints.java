package io.seatkeeper.server.api.openapi;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.NODE;

import io.seatkeeper.server.api.bodies.ClasspathFile;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the OpenAPI document and the page that renders it. */
public final class OpenApiEndpoints {

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; connect-src 'self';"
          + " frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

  private final List<Route> others;
  private @Nullable ApiResponse document;

  public OpenApiEndpoints(List<Route> others) {
    this.others = List.copyOf(others);
  }

  /** The other routes, followed by those that describe them. */
  public List<Route> allRoutes() {
    ApiResponse page =
        ApiResponse.of(200, "text/html; charset=utf-8", ClasspathFile.read("docs.html"))
            .withHeader("content-security-policy", POLICY);
    ApiResponse script =
        ApiResponse.of(200, "text/javascript; charset=utf-8", ClasspathFile.read("docs.js"));
    Stream<Route> ownRoutes =
        Stream.of(
            Route.get("/openapi.json", NODE, OPEN)
                .returning(200, Content.ANY_JSON)
                .handle(_ -> document()),
            Route.get("/docs", NODE, OPEN)
                .returning(200, Content.text("text/html"))
                .handleOnLoop(exchange -> exchange.respond(page)),
            Route.get("/docs.js", NODE, OPEN)
                .returning(200, Content.text("text/javascript"))
                .handleOnLoop(exchange -> exchange.respond(script)));
    return Stream.concat(others.stream(), ownRoutes).toList();
  }

  /** Generated on first use, so that a start need not wait for it. */
  private synchronized ApiResponse document() {
    if (document == null) {
      document = ApiResponse.json(200, OpenApiDocument.generate(allRoutes()).toBuffer().getBytes());
    }
    return document;
  }
}
