package io.seatkeeper.testbed.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.testbed.harness.ProcessorTime;
import io.seatkeeper.testbed.load.NonBlockingConnectionPool;
import io.seatkeeper.testbed.load.PaddedNumber;
import io.seatkeeper.testbed.load.RawHttpResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Closed-loop clients that join or poll one queue, each on a persistent connection. All run on the
 * calling thread; each sends its next request as soon as it has a response.
 */
final class QueueLoadGenerator
    implements AutoCloseable, NonBlockingConnectionPool.Listener<QueueLoadGenerator.Person> {
  /** People join several at a time: until all are under way nothing counts. */
  private static final long RAMP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long LONGEST_MICROS = TimeUnit.MINUTES.toMicros(1);
  private static final int SLIP_CHARACTERS = 43;
  private static final int NUMBER_DIGITS = 18;

  private final ProcessorTime processorTime;
  private final RawHttpResponse answer = new RawHttpResponse();
  private final NonBlockingConnectionPool<Person> pool;
  private final List<Person> people = new ArrayList<>();
  private final int lookers;
  private final ByteBuffer look;
  private final ByteBuffer join;
  private final int slipAt;
  private Histogram micros = new Histogram(LONGEST_MICROS, 3);
  private boolean joining;
  private boolean asking;
  private boolean counting;
  private long joined;
  private byte[] lastAnswer = {};
  private @Nullable IOException failure;

  /** Somebody with a connection. */
  static final class Person {
    private long askedNanos;
  }

  /**
   * What was measured in a while.
   *
   * @param serverMicros the server's processor time for each request: other programs on the machine
   *     change it less than they change the others
   */
  record Window(double perSecond, double p50Millis, double p99Millis, double serverMicros) {}

  /**
   * People at a server, which is a process, for an event's line.
   *
   * @param lookers how many look at it at once, no more than join
   * @param joiners how many join it at once
   */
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
    pool = new NonBlockingConnectionPool<>(List.of(address), _ -> {}, answer, this);
    pool.open(joiners);
    for (int number = 0; number < joiners; number++) {
      people.add(new Person());
    }
  }

  private static ByteBuffer direct(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    return ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
  }

  /**
   * Has all of them join, or look, again and again.
   *
   * @throws IOException when the server does something else than it is asked for
   */
  Window run(boolean join, long seconds) throws IOException {
    joining = join;
    asking = true;
    people.subList(0, join ? people.size() : lookers).forEach(this::ask);
    hearFor(RAMP_NANOS);
    micros = new Histogram(LONGEST_MICROS, 3);
    counting = true;
    processorTime.begin();
    long startNanos = System.nanoTime();
    hearFor(TimeUnit.SECONDS.toNanos(seconds));
    double took = System.nanoTime() - startNanos;
    double serverNanos = processorTime.sinceBegin().toNanos();
    long requests = micros.getTotalCount();
    settle();
    return new Window(
        requests / took * 1e9,
        micros.getValueAtPercentile(50) / 1000.0,
        micros.getValueAtPercentile(99) / 1000.0,
        serverNanos / 1000 / Math.max(1, requests));
  }

  /** Has people join until so many have in all. */
  void joinUpTo(long people) throws IOException {
    joining = true;
    asking = true;
    this.people.forEach(this::ask);
    while (joined < people) {
      hear();
    }
    settle();
  }

  /** How many have joined. */
  long joined() {
    return joined;
  }

  /** The last answer as it came. */
  byte[] lastAnswer() {
    return lastAnswer;
  }

  private void settle() throws IOException {
    counting = false;
    asking = false;
    long startNanos = System.nanoTime();
    while (pool.busy() > 0) {
      if (System.nanoTime() - startNanos > SETTLE_NANOS) {
        throw new IOException("the server did not answer for 30 s");
      }
      hear();
    }
    lastAnswer = answer.soFar();
  }

  private void hearFor(long nanos) throws IOException {
    long startNanos = System.nanoTime();
    while (System.nanoTime() - startNanos < nanos) {
      hear();
    }
  }

  private void hear() throws IOException {
    pool.hear();
    if (failure != null) {
      throw failure;
    }
  }

  private void ask(Person person) {
    person.askedNanos = System.nanoTime();
    if (joining) {
      join.position(slipAt);
      PaddedNumber.write(join, person.askedNanos, NUMBER_DIGITS);
      pool.ask(person, join.rewind());
    } else {
      pool.ask(person, look.rewind());
    }
  }

  @Override
  public void answered(Person person) {
    if (answer.status() != (joining ? 201 : 200)) {
      failure = new IOException("the server answered " + answer);
      return;
    }
    joined += joining ? 1 : 0;
    if (counting) {
      long taken = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - person.askedNanos);
      micros.recordValue(Math.clamp(taken, 0, LONGEST_MICROS));
    }
    if (asking) {
      ask(person);
    }
  }

  @Override
  public void lost(Person person) {
    failure = new IOException("the server has closed a connection");
  }

  @Override
  public void close() {
    pool.close();
  }
}
