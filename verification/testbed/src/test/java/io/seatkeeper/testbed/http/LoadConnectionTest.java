package io.seatkeeper.testbed.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testbed.driver.LoadConnection;
import io.seatkeeper.testbed.driver.NotSentException;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
class LoadConnectionTest {
  private final RawHttpResponse parser = new RawHttpResponse();

  @Test
  void shouldNoticeThatTheServerHasClosedItMeanwhile() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        LoadConnection connection =
            LoadConnection.open((InetSocketAddress) server.getLocalSocketAddress(), 1_000);
        Socket accepted = server.accept()) {
      assertThat(connection.isStillOpen()).isTrue();

      accepted.shutdownOutput();

      Until.holds("it is found closed", () -> !connection.isStillOpen());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 64, 100_000})
  void shouldReadResponsesHoweverTheyAreFragmented(int piece) throws Exception {
    String longBody = "x".repeat(20_000);
    String chunks = "3;x=y\r\nabc\r\nA\r\n0123456789\r\n0\r\n\r\n";
    List<String> answers =
        List.of(
            "HTTP/1.1 201 Created\r\nContent-Length: 6\r\nETag: \"t1\"\r\n\r\nhällo",
            "HTTP/1.1 304 Not Modified\r\nETag: \"t2\"\r\nSeatkeeper-Token: c1\r\n\r\n",
            "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n" + chunks,
            "HTTP/1.1 503 Busy\r\nRetry-After: 2\r\ncontent-length: 0\r\n\r\n",
            "HTTP/1.1 200 OK\r\ncontent-length: 20000\r\nconnection: close\r\n\r\n" + longBody);
    try (LoadConnection connection = connectionThatReads(answers, piece)) {
      LoadHttpResponse created = exchange(connection);
      assertThat(created).isEqualTo(new LoadHttpResponse(201, "\"t1\"", "", 0, "hällo"));
      assertThat(parser.closesConnection()).isFalse();
      assertThat(exchange(connection)).isEqualTo(new LoadHttpResponse(304, "\"t2\"", "c1", 0, ""));
      assertThat(exchange(connection).body()).isEqualTo("abc0123456789");
      assertThat(exchange(connection)).isEqualTo(new LoadHttpResponse(503, "", "", 2000, ""));
      assertThat(exchange(connection).body()).isEqualTo(longBody);
      assertThat(parser.closesConnection()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "HTTP/1.1 200 OK\r\ncontent-le",
        "HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nhal",
        "HTTP/1.1 200 OK\r\ncontent-length: -5\r\n\r\n",
        "HTTP/1.1 200 OK\r\ncontent-length: five\r\n\r\n",
        "HTTP/1.1 200 OK\r\n\r\n",
        "HTTP/1.1 200 OK\r\nno colon\r\n\r\n",
        "SSH-2.0-OpenSSH\r\n\r\n",
        "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n3\r\nabcd\r\n0\r\n\r\n"
      })
  void shouldReportAnIncompleteResponse(String text) throws Exception {
    try (LoadConnection connection = connectionThatReads(List.of(text), 100_000)) {
      assertThatExceptionOfType(IOException.class).isThrownBy(() -> exchange(connection));
    }
  }

  @Test
  void shouldReportWhenNothingWasSent() throws IOException {
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.any());

    assertThatExceptionOfType(NotSentException.class)
        .isThrownBy(() -> LoadConnection.open(address, 1_000));
  }

  private LoadHttpResponse exchange(LoadConnection connection) throws IOException {
    connection.exchange(ByteBuffer.allocate(1), parser, 10_000);
    return parser.copy();
  }

  /** Connects to a server that answers each byte with the next text, in pieces, and hangs up. */
  private static LoadConnection connectionThatReads(List<String> texts, int piece)
      throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    CompletableFuture<Void> serverTask =
        CompletableFuture.runAsync(
            () -> {
              try (server;
                  Socket socket = server.accept()) {
                socket.setTcpNoDelay(true);
                OutputStream output = socket.getOutputStream();
                for (String text : texts) {
                  socket.getInputStream().skipNBytes(1);
                  byte[] bytes = text.getBytes(UTF_8);
                  for (int start = 0; start < bytes.length; start += piece) {
                    output.write(bytes, start, Math.min(piece, bytes.length - start));
                  }
                }
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
              } catch (IOException e) {
                throw new AssertionError(e);
              }
            },
            command -> Thread.ofVirtual().start(command));
    assertThat(serverTask).isNotNull();
    return LoadConnection.open(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort()), 1_000);
  }
}
