package io.seatkeeper.client;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;

/**
 * What the classes in {@code io.seatkeeper.client.api} ask through: {@code new OrdersApi(new
 * Seatkeeper(key, nodes))}. It gives each change an idempotency key, and asks again with that key,
 * at the next node, where asking again can help. Safe for concurrent use.
 */
public final class Seatkeeper extends ApiClient {
  private static final Duration CONNECTING = Duration.ofSeconds(5);

  /** Longer than the longest wait for changes. */
  private static final Duration ANSWERING = Duration.ofSeconds(20);

  private final HttpClient client;

  /**
   * A client that asks again for a minute.
   *
   * @param nodes the origins of nodes or load balancers, such as {@code https://tickets.example}
   */
  public Seatkeeper(String key, List<URI> nodes) {
    this(key, nodes, Duration.ofMinutes(1));
  }

  /** The same with another time after which a call is not begun again. */
  public Seatkeeper(String key, List<URI> nodes, Duration timeout) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("Name at least one node.");
    }
    client =
        new PatientClient(
            HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECTING)
                .build(),
            List.copyOf(nodes),
            timeout);
    updateBaseUri(nodes.get(0).resolve("/").toString().replaceFirst("/$", ""));
    setReadTimeout(ANSWERING);
    setRequestInterceptor(request -> request.setHeader("Authorization", "Bearer " + key));
  }

  @Override
  public HttpClient getHttpClient() {
    return client;
  }
}
