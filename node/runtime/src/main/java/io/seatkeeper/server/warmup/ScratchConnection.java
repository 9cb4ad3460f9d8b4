package io.seatkeeper.server.warmup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.http.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import javax.net.SocketFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to a scratch node. No implementation uses Netty, whose compiled code should
 * fit the server alone.
 */
sealed interface ScratchConnection {
  Duration TIMEOUT = Duration.ofSeconds(30);
  String CAUSAL_TOKEN = "seatkeeper-token";

  /** How much of a live feed is read before hanging up. */
  int FEED_BYTES = 32_768;

  /**
   * A response.
   *
   * @param body may be only its beginning
   */
  record Response(int status, String causalToken, String body) {
    boolean isOk() {
      return status == 200 || status == 201;
    }

    /** The first JSON string with that name. */
    String text(String name) throws IOException {
      return between("\"" + name + "\":\"", '"');
    }

    String number(String name) throws IOException {
      return between("\"" + name + "\":", ',');
    }

    private String between(String prefix, char end) throws IOException {
      int from = body.indexOf(prefix);
      int to = body.indexOf(end, from + prefix.length());
      if (from < 0 || to < 0) {
        throw new IOException("a response lacks " + prefix);
      }
      return body.substring(from + prefix.length(), to);
    }
  }

  /**
   * Sends a request.
   *
   * @param headers names and values in turn
   */
  Response send(String method, String path, List<String> headers, String body)
      throws IOException, InterruptedException;

  /** The next request opens a new connection, unless it is shared. Any thread may call this. */
  void disconnect();

  /** HTTP/1.1, as from a load balancer or a gateway. */
  final class Http1 implements ScratchConnection {
    private static final int MAX_LINE_BYTES = 200;

    private final SocketFactory sockets;
    private final int port;
    private volatile @Nullable Socket socket;
    private SocketReader in = new SocketReader(InputStream.nullInputStream());

    Http1(SocketFactory sockets, int port) {
      this.sockets = sockets;
      this.port = port;
    }

    @Override
    public Response send(String method, String path, List<String> headers, String body)
        throws IOException {
      StringBuilder request =
          new StringBuilder(method + " " + path + " HTTP/1.1\r\nhost: localhost:" + port);
      for (int i = 0; i < headers.size(); i += 2) {
        request.append("\r\n").append(headers.get(i)).append(": ").append(headers.get(i + 1));
      }
      if (!body.isEmpty()) {
        request.append("\r\ncontent-length: ").append(body.getBytes(UTF_8).length);
      }
      try {
        connect().getOutputStream().write((request + "\r\n\r\n" + body).getBytes(UTF_8));
        return readResponse();
      } catch (IOException e) {
        disconnect();
        throw e;
      }
    }

    private Socket connect() throws IOException {
      Socket current = socket;
      if (current == null || current.isClosed()) {
        current = sockets.createSocket(ServerConfig.HOST, port);
        socket = current;
        if (current instanceof SSLSocket tls) {
          SSLParameters parameters = tls.getSSLParameters();
          parameters.setEndpointIdentificationAlgorithm("HTTPS");
          tls.setSSLParameters(parameters);
        }
        current.setTcpNoDelay(true);
        current.setSoTimeout((int) TIMEOUT.toMillis());
        in = new SocketReader(current.getInputStream());
      }
      return current;
    }

    private Response readResponse() throws IOException {
      int status = Integer.parseInt(in.readLine(MAX_LINE_BYTES).split(" ", 3)[1]);
      int length = 0;
      boolean reusable = true;
      String token = "";
      for (String line = in.readLine(MAX_LINE_BYTES);
          !line.isEmpty();
          line = in.readLine(MAX_LINE_BYTES)) {
        int colon = line.indexOf(':');
        String value = line.substring(colon + 1).trim();
        switch (line.substring(0, colon).toLowerCase(Locale.ROOT)) {
          case "content-length" -> length = Integer.parseInt(value);
          case "content-type" ->
              length = value.startsWith("text/event-stream") ? FEED_BYTES : length;
          case "transfer-encoding" -> reusable = false;
          case "connection" -> reusable &= !value.equals("close");
          case CAUSAL_TOKEN -> token = value;
          default -> {}
        }
      }
      Response response = new Response(status, token, in.readBytes(length));
      if (!reusable) {
        disconnect();
      }
      return response;
    }

    @Override
    public void disconnect() {
      Socket current = socket;
      try {
        if (current != null) {
          current.close();
        }
      } catch (IOException _) {
        // It is unusable either way.
      }
    }
  }

  /** HTTP/2 over TLS, as from a browser. */
  record Http2(HttpClient client, int port) implements ScratchConnection {
    @Override
    public Response send(String method, String path, List<String> headers, String body)
        throws IOException, InterruptedException {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("https://" + ServerConfig.HOST + ":" + port + path))
              .timeout(TIMEOUT)
              .headers(headers.toArray(String[]::new))
              .method(
                  method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
              .build();
      HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
      return new Response(
          response.statusCode(),
          response.headers().firstValue(CAUSAL_TOKEN).orElse(""),
          response.body());
    }

    @Override
    public void disconnect() {}
  }
}
