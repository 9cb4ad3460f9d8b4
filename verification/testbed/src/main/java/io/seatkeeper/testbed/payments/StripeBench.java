package io.seatkeeper.testbed.payments;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.http.BlockingApiClient;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Connects running nodes to a fake Stripe, and measures a rush for one payment method. */
final class StripeBench {
  static final String SECRET = "sk_test_bench";

  /** Stripe's response time. */
  static final Duration LATENCY = Duration.ofMillis(300);

  static final Duration AT_BANK = Duration.ofSeconds(20);

  private static final Duration MEASURED = Duration.ofSeconds(20);

  private static final String WEBHOOK_SECRET = "whsec_bench";
  private static final String CHART = "hall";
  private static final int WEBHOOK_CONNECTIONS = 256;

  /** The other nodes apply a connection within a second. */
  private static final Duration APPLIED = Duration.ofSeconds(2);

  private final FakeStripeServer stripe;
  private final Nodes nodes;
  private final Options options;
  private final List<BlockingApiClient> webhookTargets;
  private final AtomicInteger webhooks = new AtomicInteger();
  private final Semaphore webhookConnections = new Semaphore(WEBHOOK_CONNECTIONS);

  enum Method {
    CARD,
    /** Buyers pay with iDEAL, and return from the bank as the webhook is sent. */
    REDIRECT
  }

  record Nodes(List<URI> urls, String secretKey, List<Long> processes) {}

  /**
   * @param abandonPercent the redirected buyers who never pay
   * @param entrances the number of nodes that get buyers' requests; all get webhooks
   */
  record Options(int limit, int entrances, int abandonPercent, Duration warmUp) {}

  StripeBench(FakeStripeServer stripe, Nodes nodes, Options options) {
    this.stripe = stripe;
    this.nodes = nodes;
    this.options = options;
    this.webhookTargets = nodes.urls.stream().map(url -> new BlockingApiClient(url, "")).toList();
  }

  /** Enters the keys and the limit as an owner would. */
  void connect() throws OnSaleException, InterruptedException {
    stripe.limit(options.limit);
    stripe.setLatency(LATENCY);
    stripe.setWebhook(this::deliver, WEBHOOK_SECRET);
    try (EventSetup setup = new EventSetup(nodes.urls, nodes.secretKey)) {
      setup.replace(
          "/v1/connections/cards",
          new JsonObject()
              .put("secret", SECRET)
              .put("publishable", "pk_test_bench")
              .put("webhook", WEBHOOK_SECRET)
              .put("rateLimit", options.limit));
      setup.replace("/v1/payment-methods", JsonObject.of("methods", StripeRushLoad.OFFERED));
      setup.importDrawing(
          CHART, BenchmarkVenue.drawing("Hall", 2 * StripeRushLoad.ORDERS_PER_EVENT));
    }
    Thread.sleep(APPLIED);
  }

  private int deliver(String signature, byte[] body) throws IOException, InterruptedException {
    if (new String(body, UTF_8).contains("payment_intent.requires_action")) {
      // The manual's list of events leaves this one out.
      return 200;
    }
    LoadHttpRequest request =
        LoadHttpRequest.of("POST", "/v1/payments/webhook", "", "application/json", body)
            .withHeader("stripe-signature", signature);
    BlockingApiClient node =
        webhookTargets.get(Math.floorMod(webhooks.incrementAndGet(), nodes.urls.size()));
    webhookConnections.acquire();
    try {
      return node.sendOnce(request).status();
    } finally {
      webhookConnections.release();
    }
  }

  StripeBenchResult measure(Method method) throws OnSaleException, InterruptedException {
    Duration lead = options.warmUp.plus(method == Method.CARD ? Duration.ZERO : AT_BANK);
    List<String> events = createEvents(method, lead.plus(MEASURED));
    long readsBefore = countReads();
    int rejectedBefore = stripe.rateLimitedCount();
    StripeRushLoad buyers = new StripeRushLoad(stripe, nodes, options, method, events);
    buyers.start();
    Thread.sleep(lead);
    CpuMeter cpu = new CpuMeter(nodes.processes);
    int paidBefore = buyers.paidCount();
    Thread.sleep(MEASURED);
    int paidCount = buyers.paidCount() - paidBefore;
    double perSecond = paidCount / cpu.elapsedSeconds();
    double cpuMillis = cpu.microsEach(Math.max(1, paidCount)) / 1_000;
    Map<String, Long> totals = buyers.finish();
    Map<String, Long> charges = stripe.taken();
    long mischargeCount =
        totals.entrySet().stream()
            .filter(order -> !order.getValue().equals(charges.get(order.getKey())))
            .count();
    return new StripeBenchResult(
        method,
        options.limit,
        method == Method.CARD ? 1 : 1 - options.abandonPercent / 100.0,
        perSecond,
        buyers.longestConfirmation(),
        (double) (countReads() - readsBefore) / Math.max(1, totals.size()),
        stripe.rateLimitedCount() - rejectedBefore,
        cpuMillis,
        totals.size(),
        Math.max((int) mischargeCount, totals.size() - buyers.paidCount()));
  }

  /** Creates more seats than the limit lets anyone sell in the time. */
  private List<String> createEvents(Method method, Duration selling)
      throws OnSaleException, InterruptedException {
    long orders = options.limit * selling.toSeconds() + StripeRushLoad.count(options);
    List<String> events =
        IntStream.rangeClosed(0, (int) (orders / StripeRushLoad.ORDERS_PER_EVENT))
            .mapToObj(number -> method.name().toLowerCase(Locale.ROOT) + "-" + number)
            .toList();
    try (EventSetup setup = new EventSetup(nodes.urls, nodes.secretKey)) {
      for (String event : events) {
        setup.createEvent(event, CHART, event);
        setup.setPrices(event);
        setup.awaitEverywhere(event);
      }
    }
    Thread.sleep(APPLIED);
    return events;
  }

  private long countReads() {
    return stripe.calls().stream()
        .filter(call -> call.startsWith("GET /v1/payment_intents/pi_"))
        .count();
  }
}
