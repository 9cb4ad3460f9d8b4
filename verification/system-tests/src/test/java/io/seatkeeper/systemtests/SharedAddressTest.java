package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.lab.LoopbackClient;
import io.seatkeeper.systemtests.lab.LoopbackClient.Heard;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Measures how fast a crowd buys from a live workspace when all of it is behind one address, as
 * behind a mobile network's gateway, and beside a script there that asks as fast as it can.
 *
 * <p>It prints its figures. What may be asked how often is tested by itself, without a clock.
 */
@Tag("long")
@Isolated
@Timeout(240)
class SharedAddressTest {
  private static final int BUYERS = 300;
  private static final int WARM_UP_TURNS = 7;
  private static final int TURNS = 5;
  private static final int SCRIPT_CONNECTIONS = 32;
  private static final int RECONNECTING_SECONDS = 3;
  private static final int ARRIVAL_MILLIS = 2_000;
  private static final int THOUGHT_MILLIS = 300;
  private static final InetAddress GATEWAY = InetAddress.ofLiteral("127.0.0.9");
  private static final GeneratedVenue VENUE = new GeneratedVenue(200, 100, 0, 0, 0);
  private static final String EVENT = "/v1/events/night";
  private static final List<String> PAGE =
      List.of("", "/prices", "/sale", "/chart", "/objects", "/kept");

  @TempDir private Path folder;
  private final ExecutorService people = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicInteger tooOften = new AtomicInteger();
  private final AtomicInteger busy = new AtomicInteger();
  private final Random random = new Random(TestSeed.first());
  private final int port = FreePort.any();
  private Program node;
  private String publicKey;
  private String secretKey;

  /** The launcher gives the node a production JVM. The tests' JVM has no optimising compiler. */
  @BeforeEach
  void start() throws IOException {
    Path config = Files.writeString(folder.resolve("seatkeeper.yaml"), "workspace: {mode: live}");
    Path keys = folder.resolve("keys");
    String[] options = {
      "--config", config.toString(),
      "--data", folder.resolve("data").toString(),
      "--keys-file", keys.toString(),
      "--port", String.valueOf(port)
    };
    node = Program.run(List.of(Repository.path("seatkeeper").toString(), "serve"), folder, options);
    node.awaitReady();
    publicKey = KeysFile.publicKey(keys);
    secretKey = KeysFile.secretKey(keys);
    try (ApiClient client = new ApiClient(URI.create("http://127.0.0.1:" + port), secretKey)) {
      client.putOnSale("night", "A night", VENUE.drawing(), "'purchaseLimit':20");
    }
  }

  @AfterEach
  void stop() {
    people.shutdownNow();
    node.close();
  }

  /**
   * How a crowd fared.
   *
   * @param meanMillis how long a purchase took, thinking included
   * @param lastMillis how long the slowest took
   * @param tooOften how often one of them was rejected for asking too often
   * @param busy how often because the node had too much to do
   */
  private record Crowd(long meanMillis, long lastMillis, int tooOften, int busy) {}

  @Test
  void shouldSellToACrowdBehindOneAddressAsFastAsToAnyOther() throws Exception {
    IntFunction<InetAddress> own =
        buyer -> InetAddress.ofLiteral("127.1." + buyer / 250 + "." + (1 + buyer % 250));
    // Until the node's code is compiled, the JIT takes the CPU time that is being compared.
    List<Crowd> cold = new ArrayList<>();
    for (int turn = 0; turn < WARM_UP_TURNS; turn++) {
      cold.add(besideScript(this::grab));
      besideScript(this::grabAnew);
      // That script can use up the address's tokens. They refill while other addresses buy.
      crowd(own);
    }
    List<Crowd> apart = new ArrayList<>();
    List<Crowd> together = new ArrayList<>();
    List<Crowd> besideScript = new ArrayList<>();
    List<Crowd> besideNewcomers = new ArrayList<>();
    for (int turn = 0; turn < TURNS; turn++) {
      apart.add(crowd(own));
      together.add(crowd(_ -> GATEWAY));
      besideScript.add(besideScript(this::grab));
      besideNewcomers.add(besideScript(this::grabAnew));
    }

    print("during the warm-up, beside a script", cold);
    print(BUYERS + " addresses", apart);
    print("one address", together);
    print("one address, beside a script", besideScript);
    print(
        "one address, beside a script that reconnects for " + RECONNECTING_SECONDS + " s",
        besideNewcomers);
    assertThat(cold).allMatch(crowd -> crowd.tooOften() == 0);
    assertThat(together).allMatch(crowd -> crowd.tooOften() == 0);
    assertThat(besideScript).allMatch(crowd -> crowd.tooOften() == 0);
    assertThat(millis(together)).isLessThan(millis(apart) * 5 / 4);
    assertThat(millis(besideScript)).isLessThan(millis(together) * 5 / 4);
  }

  private static void print(String who, List<Crowd> crowds) {
    System.out.printf("%s: a purchase took %d ms (%s)%n", who, millis(crowds), crowds);
  }

  /** The median of the turns. */
  private static long millis(List<Crowd> crowds) {
    return crowds.stream().mapToLong(Crowd::meanMillis).sorted().toArray()[crowds.size() / 2];
  }

  private Crowd crowd(IntFunction<InetAddress> addresses) throws Exception {
    tooOften.set(0);
    busy.set(0);
    CountDownLatch doors = new CountDownLatch(1);
    List<Future<Long>> buyers = new ArrayList<>();
    for (int buyer = 0; buyer < BUYERS; buyer++) {
      InetAddress from = addresses.apply(buyer);
      buyers.add(
          people.submit(() -> {
            doors.await();
            Thread.sleep(random.nextInt(ARRIVAL_MILLIS));
            long beganNanos = System.nanoTime();
            buy(from);
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
          }));
    }
    doors.countDown();
    long[] millis = new long[BUYERS];
    for (int buyer = 0; buyer < BUYERS; buyer++) {
      millis[buyer] = buyers.get(buyer).get();
    }
    long sum = Arrays.stream(millis).sum();
    long last = Arrays.stream(millis).max().orElse(0);
    return new Crowd(sum / BUYERS, last, tooOften.get(), busy.get());
  }

  /** Loads the page, holds a seat as the page does, and has the shop's server book it. */
  private void buy(InetAddress from) throws Exception {
    try (LoopbackClient browser = new LoopbackClient(from, port)) {
      for (String path : PAGE) {
        insist(browser, "GET", EVENT + path, "", "");
      }
      Thread.sleep(THOUGHT_MILLIS);
      String made = insist(browser, "POST", "/v1/hold-tokens", publicKey, "{}");
      String token = new JsonObject(made).getString("holdToken");
      String best = "{\"holdToken\":\"%s\",\"bestAvailable\":{\"count\":1}}".formatted(token);
      insist(browser, "POST", EVENT + "/holds", publicKey, best);
      String held = insist(browser, "GET", "/v1/hold-tokens/" + token, publicKey, "");
      String label =
          new JsonObject(held).getJsonArray("objects").getJsonObject(0).getString("label");
      String booking = "{\"holdToken\":\"%s\",\"objects\":[\"%s\"]}".formatted(token, label);
      insist(browser, "POST", EVENT + "/bookings", secretKey, booking);
    }
  }

  /** Asks until it is done, as patiently as the page. */
  private String insist(LoopbackClient browser, String method, String path, String key, String json)
      throws Exception {
    String idempotencyKey = "b-" + UUID.randomUUID();
    for (long ownMillis = 500; ; ownMillis *= 2) {
      Heard heard = browser.ask(method, path, key, json, idempotencyKey);
      if (heard.status() / 100 == 2) {
        return heard.body();
      }
      if (heard.status() != 429 && heard.status() != 503) {
        throw new AssertionError(method + " " + path + ": " + heard);
      }
      (heard.status() == 429 ? tooOften : busy).incrementAndGet();
      double spread = 1 + random.nextDouble() / 2;
      Thread.sleep((long) (Math.max(ownMillis, 1000L * heard.retrySeconds()) * spread));
    }
  }

  /** The crowd, while a script at its address gets tokens and asks for a seat all the time. */
  private Crowd besideScript(Script grabbing) throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    List<Future<Integer>> script = new ArrayList<>();
    for (int connection = 0; connection < SCRIPT_CONNECTIONS; connection++) {
      script.add(people.submit(() -> grabbing.run(over)));
    }
    Crowd crowd = crowd(_ -> GATEWAY);
    over.set(true);
    int asked = 0;
    for (Future<Integer> connection : script) {
      asked += connection.get();
    }
    System.out.printf("the script asked %d times%n", asked);
    return crowd;
  }

  /** Asks until it is over; answers how often. */
  private interface Script {
    int run(AtomicBoolean over) throws IOException;
  }

  /**
   * Is taken for somebody else each time, so it can keep buyers out for as long as it runs. It
   * therefore stops by itself.
   */
  private int grabAnew(AtomicBoolean over) throws IOException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(RECONNECTING_SECONDS);
    int asked = 0;
    while (!over.get() && System.nanoTime() - end < 0) {
      try (LoopbackClient client = new LoopbackClient(GATEWAY, port)) {
        var _ = client.ask("POST", "/v1/hold-tokens", publicKey, "{}");
        asked++;
      }
    }
    return asked;
  }

  private int grab(AtomicBoolean over) throws IOException {
    int asked = 0;
    String token = "";
    try (LoopbackClient client = new LoopbackClient(GATEWAY, port)) {
      while (!over.get()) {
        Heard made = client.ask("POST", "/v1/hold-tokens", publicKey, "{}");
        if (made.status() == 201) {
          token = new JsonObject(made.body()).getString("holdToken");
        }
        String hold = "{\"holdToken\":\"%s\",\"objects\":[\"R200-100\"]}".formatted(token);
        var _ = client.ask("POST", EVENT + "/holds", publicKey, hold);
        asked += 2;
      }
    }
    return asked;
  }
}
