package io.seatkeeper.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;

/** Sends HTTP requests without checked exceptions, so that conditions and other lambdas can. */
public final class HttpCalls {
  private HttpCalls() {}

  /** Returns the response, or throws {@link UncheckedIOException} if there is none. */
  public static <T> HttpResponse<T> send(
      HttpClient client, HttpRequest request, BodyHandler<T> handler) {
    try {
      return client.send(request, handler);
    } catch (IOException e) {
      throw new UncheckedIOException(
          request.method() + " " + request.uri() + " was not answered", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  /** Returns the response as text, or nothing if the server does not answer. */
  public static Optional<HttpResponse<String>> attempt(HttpClient client, HttpRequest request) {
    try {
      return Optional.of(send(client, request, BodyHandlers.ofString()));
    } catch (UncheckedIOException _) {
      return Optional.empty();
    }
  }

  /** Returns the response's status, or 0 if the server does not answer. */
  public static int status(HttpClient client, HttpRequest request) {
    return attempt(client, request).map(HttpResponse::statusCode).orElse(0);
  }
}
