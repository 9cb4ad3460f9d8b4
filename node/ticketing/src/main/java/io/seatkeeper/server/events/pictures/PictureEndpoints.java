package io.seatkeeper.server.events.pictures;

import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.events.details.EventDetailsBodies.StoredPicture;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Endpoints that upload event pictures and serve them publicly. */
public record PictureEndpoints(PictureStore pictures) {
  public static final String PATH = "/v1/pictures/{picture}";

  public List<Route> routes() {
    return List.of(
        Route.postUnkeyed("/v1/pictures", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(Content.PICTURE, PictureStore.MAX_BYTES)
            .returning(201, StoredPicture.class)
            .handle(this::store),
        Route.read(PATH, WORKSPACE, OPEN)
            .routedTo(LOCAL)
            .returning(200, Content.binary("image/webp"))
            .handle(this::read));
  }

  private ApiResponse store(Exchange exchange) throws IOException, InterruptedException {
    byte[] bytes;
    try (InputStream body = exchange.body().open()) {
      bytes = body.readAllBytes();
    }
    if (bytes.length == 0) {
      throw Problem.of(ProblemCode.BODY_EMPTY, "The body is empty. Send a picture.").toException();
    }
    String picture = pictures.store(exchange.credential().workspace(), bytes);
    return ApiResponse.json(201, new StoredPicture(picture, bytes.length));
  }

  public static RuntimeException unknownPicture() {
    return Problem.of(ProblemCode.PATH_UNKNOWN, "There is no such picture.").toException();
  }

  private ApiResponse read(Exchange exchange) {
    String picture = exchange.param("picture");
    Bytes bytes = pictures.readBytes(picture);
    if (bytes == null) {
      throw unknownPicture();
    }
    // The box office shows an upload before it is saved, perhaps as a draft's poster.
    String caches = SessionCookie.read(exchange.request()) == null ? "public" : "private";
    return ApiResponse.of(200, PictureStore.contentTypeOf(picture), bytes.toArray())
        .withHeader("cache-control", caches + ", max-age=31536000, immutable")
        .withHeader("content-security-policy", "default-src 'none'");
  }
}
