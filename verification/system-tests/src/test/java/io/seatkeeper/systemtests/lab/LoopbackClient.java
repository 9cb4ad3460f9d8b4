package io.seatkeeper.systemtests.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One connection to a node on this machine from any address of 127.0.0.0/8, which asks one thing
 * after the other.
 */
public final class LoopbackClient implements AutoCloseable {
  private static final AtomicLong KEYS = new AtomicLong();
  private static final int SILENT_MILLIS = 30_000;
  private static final String LENGTH = "content-length:";
  private static final String RETRY_AFTER = "retry-after:";

  private final Socket socket = new Socket();
  private final InputStream in;

  /**
   * An answer.
   *
   * @param retrySeconds after how long it asks to be asked again; 0 for nothing
   * @param body empty if it was compressed: decoding charts would take the CPU from the node
   */
  public record Heard(int status, int retrySeconds, String body) {}

  /** Connects from one of this machine's addresses to a port of 127.0.0.1. */
  public LoopbackClient(InetAddress from, int port) throws IOException {
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    socket.setTcpNoDelay(true);
    // Else its port stays taken for a minute, and an address has too few for a script.
    socket.setSoLinger(true, 0);
    socket.setSoTimeout(SILENT_MILLIS);
    in = new BufferedInputStream(socket.getInputStream());
  }

  /** Asks with a key, which may be empty, and a JSON body, which may be, too. */
  public Heard ask(String method, String path, String key, String json) throws IOException {
    return ask(method, path, key, json, "k-" + KEYS.incrementAndGet());
  }

  /** The same under an idempotency key. */
  public Heard ask(String method, String path, String key, String json, String idempotencyKey)
      throws IOException {
    byte[] body = json.getBytes(UTF_8);
    StringBuilder head = new StringBuilder(300);
    head.append(method).append(' ').append(path).append(" HTTP/1.1\r\nhost: shop\r\n");
    head.append("accept-encoding: gzip\r\n");
    if (!key.isEmpty()) {
      head.append("authorization: Bearer ").append(key).append("\r\n");
    }
    if (body.length > 0) {
      head.append("content-type: application/json\r\ncontent-length: ").append(body.length);
      head.append("\r\nidempotency-key: ").append(idempotencyKey).append("\r\n");
    }
    byte[] start = head.append("\r\n").toString().getBytes(UTF_8);
    byte[] whole = new byte[start.length + body.length];
    System.arraycopy(start, 0, whole, 0, start.length);
    System.arraycopy(body, 0, whole, start.length, body.length);
    socket.getOutputStream().write(whole);
    return answer();
  }

  private Heard answer() throws IOException {
    int status = Integer.parseInt(line().split(" ", -1)[1]);
    int length = 0;
    int retrySeconds = 0;
    boolean compressed = false;
    for (String header = line(); !header.isEmpty(); header = line()) {
      String name = header.toLowerCase(Locale.ROOT);
      if (name.startsWith(LENGTH)) {
        length = Integer.parseInt(header.substring(LENGTH.length()).strip());
      } else if (name.startsWith(RETRY_AFTER)) {
        retrySeconds = Integer.parseInt(header.substring(RETRY_AFTER.length()).strip());
      } else if (name.startsWith("content-encoding:")) {
        compressed = true;
      }
    }
    byte[] body = in.readNBytes(length);
    return new Heard(status, retrySeconds, compressed ? "" : new String(body, UTF_8));
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new IOException("the connection has ended");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
