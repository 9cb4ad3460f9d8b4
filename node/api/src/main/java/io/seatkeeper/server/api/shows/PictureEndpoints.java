package io.seatkeeper.server.api.shows;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.api.shows.EventDetailsBodies.StoredPicture;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Endpoints that upload event pictures and serve them publicly. */
public final class PictureEndpoints {
  private final PictureStore pictures;

  public PictureEndpoints(PictureStore pictures) {
    this.pictures = pictures;
  }

  public List<Route> routes() {
    return List.of(
        Route.ask("/v1/pictures", RouteAccess.SECRET, Endpoint.blocking(this::store))
            .withPicture(PictureStore.MAX_BYTES),
        Route.read("/v1/pictures/{picture}", RouteAccess.OPEN, Endpoint.blocking(this::read)));
  }

  private ApiResponse store(Exchange exchange) throws IOException, InterruptedException {
    byte[] bytes;
    try (InputStream body = exchange.body().open()) {
      bytes = body.readAllBytes();
    }
    if (bytes.length == 0) {
      throw Problem.of(ProblemCode.BODY_EMPTY, "The body is empty. Send a picture.").thrown();
    }
    String picture = pictures.store(exchange.credential().workspace(), bytes);
    return ApiResponse.json(
        201, Json.type(StoredPicture.class), new StoredPicture(picture, bytes.length));
  }

  private ApiResponse read(Exchange exchange) {
    String picture = exchange.param("picture");
    Bytes bytes = pictures.bytes(picture);
    if (bytes == null) {
      throw Problem.of(ProblemCode.PATH_UNKNOWN, "There is no such picture.").thrown();
    }
    return ApiResponse.of(200, PictureStore.typeOf(picture), bytes.toArray())
        .with("cache-control", "public, max-age=31536000, immutable")
        .with("content-security-policy", "default-src 'none'");
  }
}
