package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.driver.ClosedLoopDriver;
import io.seatkeeper.testbed.driver.ProcessorTime;
import io.seatkeeper.testbed.driver.SocketTransport;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.RawHttpResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Closed-loop clients that join or poll one queue, each on a persistent connection. All run on the
 * calling thread; each sends its next request as soon as it has a response.
 */
final class QueueLoadGenerator
    implements AutoCloseable, ClosedLoopDriver.Workload<QueueLoadGenerator.Client> {
  /** Not measured: joins are batched, so it takes a while until all clients are active. */
  private static final long RAMP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int SLIP_CHARACTERS = 43;
  private static final int NUMBER_DIGITS = 18;

  private final ProcessorTime processorTime;
  private final RawHttpResponse response = new RawHttpResponse();
  private final ClosedLoopDriver<Client> driver;
  private final List<Client> people = new ArrayList<>();
  private final int pollers;
  private final ByteBuffer poll;
  private final ByteBuffer join;
  private final int slipAt;
  private boolean joining;
  private boolean sending;
  private long joined;
  private byte[] lastResponse = {};

  static final class Client {
    private long askedNanos;
  }

  /** Opens one connection per joiner. There must be no more pollers than joiners. */
  QueueLoadGenerator(InetSocketAddress address, long pid, String event, int pollers, int joiners)
      throws IOException {
    this.pollers = pollers;
    processorTime = new ProcessorTime(List.of(pid));
    String path = "/v1/events/" + event + "/line";
    String body = "{\"slip\":\"" + "A".repeat(SLIP_CHARACTERS) + "\"}";
    poll = encodeOnce(LoadHttpRequest.get(path), address);
    join = encodeOnce(LoadHttpRequest.post(path, "", body), address);
    slipAt = join.limit() - body.length() + body.indexOf('A');
    driver =
        new ClosedLoopDriver<>(
            "the server",
            List.of(address),
            joiners,
            new SocketTransport(response),
            this::encodeRequest,
            this);
    for (int number = 0; number < joiners; number++) {
      people.add(new Client());
    }
  }

  private static ByteBuffer encodeOnce(LoadHttpRequest request, InetSocketAddress to) {
    ByteBuffer bytes = request.encode(LoadHttpRequest.commonHeaders(to, ""));
    return ByteBuffer.allocateDirect(bytes.limit()).put(bytes).flip();
  }

  /** Measures one window of joins or polls. */
  ClosedLoopDriver.Measurement run(boolean join, long seconds) throws IOException {
    joining = join;
    sending = true;
    people.subList(0, join ? people.size() : pollers).forEach(driver::sendNow);
    driver.runUntil(System.nanoTime() + RAMP_NANOS);
    ClosedLoopDriver.Measurement window = driver.measure(seconds, processorTime);
    drain();
    return window;
  }

  void joinUpTo(long people) throws IOException {
    joining = true;
    sending = true;
    this.people.forEach(driver::sendNow);
    while (joined < people) {
      driver.poll();
    }
    drain();
  }

  long joinCount() {
    return joined;
  }

  byte[] lastResponse() {
    return lastResponse;
  }

  private void drain() throws IOException {
    sending = false;
    driver.drain();
    lastResponse = response.receivedBytes();
  }

  private ByteBuffer encodeRequest(Client client) {
    client.askedNanos = System.nanoTime();
    if (!joining) {
      return poll.rewind();
    }
    // The time makes each slip unique.
    long digits = client.askedNanos;
    for (int at = slipAt + NUMBER_DIGITS - 1; at >= slipAt; at--, digits /= 10) {
      join.put(at, (byte) ('0' + digits % 10));
    }
    return join.rewind();
  }

  @Override
  public void onResponse(Client client) throws IOException {
    if (response.status() != (joining ? 201 : 200)) {
      throw new IOException("the server answered " + response);
    }
    joined += joining ? 1 : 0;
    driver.recordLatency(System.nanoTime() - client.askedNanos);
    if (sending) {
      driver.sendNow(client);
    }
  }

  @Override
  public void close() {
    driver.close();
  }
}
