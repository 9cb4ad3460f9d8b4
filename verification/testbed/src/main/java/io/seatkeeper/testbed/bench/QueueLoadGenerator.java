package io.seatkeeper.testbed.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.testbed.harness.ClosedLoopDriver;
import io.seatkeeper.testbed.harness.ProcessorTime;
import io.seatkeeper.testbed.load.PaddedNumber;
import io.seatkeeper.testbed.load.RawHttpResponse;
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
    implements AutoCloseable, ClosedLoopDriver.Workload<QueueLoadGenerator.Person> {
  /** Not measured: joins are batched, so it takes a while until all clients are active. */
  private static final long RAMP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int SLIP_CHARACTERS = 43;
  private static final int NUMBER_DIGITS = 18;

  private final ProcessorTime processorTime;
  private final RawHttpResponse answer = new RawHttpResponse();
  private final ClosedLoopDriver<Person> driver;
  private final List<Person> people = new ArrayList<>();
  private final int lookers;
  private final ByteBuffer look;
  private final ByteBuffer join;
  private final int slipAt;
  private boolean joining;
  private boolean asking;
  private long joined;
  private byte[] lastAnswer = {};

  static final class Person {
    private long askedNanos;
  }

  /** Opens one connection per joiner. There must be no more pollers than joiners. */
  QueueLoadGenerator(InetSocketAddress address, long pid, String event, int lookers, int joiners)
      throws IOException {
    this.lookers = lookers;
    processorTime = new ProcessorTime(List.of(pid));
    String path = " /v1/events/" + event + "/line HTTP/1.1\r\nhost: localhost\r\n";
    String body = "{\"slip\":\"" + "A".repeat(SLIP_CHARACTERS) + "\"}";
    String head =
        "POST"
            + path
            + "content-type: application/json\r\ncontent-length: "
            + body.length()
            + "\r\n\r\n";
    look = direct("GET" + path + "\r\n");
    join = direct(head + body);
    slipAt = head.length() + body.indexOf('A');
    driver = new ClosedLoopDriver<>("the server", List.of(address), joiners, _ -> {}, answer, this);
    for (int number = 0; number < joiners; number++) {
      people.add(new Person());
    }
  }

  private static ByteBuffer direct(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    return ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
  }

  /** Measures one window of joins or polls. */
  ClosedLoopDriver.Measurement run(boolean join, long seconds) throws IOException {
    joining = join;
    asking = true;
    people.subList(0, join ? people.size() : lookers).forEach(driver::sendNow);
    driver.runUntil(System.nanoTime() + RAMP_NANOS);
    ClosedLoopDriver.Measurement window = driver.measure(seconds, processorTime);
    settle();
    return window;
  }

  void joinUpTo(long people) throws IOException {
    joining = true;
    asking = true;
    this.people.forEach(driver::sendNow);
    while (joined < people) {
      driver.poll();
    }
    settle();
  }

  long joined() {
    return joined;
  }

  byte[] lastAnswer() {
    return lastAnswer;
  }

  private void settle() throws IOException {
    asking = false;
    driver.drain();
    lastAnswer = answer.soFar();
  }

  @Override
  public ByteBuffer encodeRequest(Person person) {
    person.askedNanos = System.nanoTime();
    if (!joining) {
      return look.rewind();
    }
    join.position(slipAt);
    PaddedNumber.write(join, person.askedNanos, NUMBER_DIGITS);
    return join.rewind();
  }

  @Override
  public void onResponse(Person person) throws IOException {
    if (answer.status() != (joining ? 201 : 200)) {
      throw new IOException("the server answered " + answer);
    }
    joined += joining ? 1 : 0;
    driver.recordLatency(System.nanoTime() - person.askedNanos);
    if (asking) {
      driver.sendNow(person);
    }
  }

  @Override
  public void close() {
    driver.close();
  }
}
