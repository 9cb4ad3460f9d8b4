package io.seatkeeper.testbed.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.load.CardPaymentAudit;
import io.seatkeeper.testbed.load.CardPaymentAudit.Money;
import io.seatkeeper.testbed.load.CardPaymentLoad;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testbed.stripe.FakeStripeServer.FailureMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Card payments during a rehearsal, while nodes are killed and the payment provider constantly
 * misbehaves.
 */
public final class RehearsedPayments implements ShutdownCleanup.Part {
  private static final String EVENT = "paid";
  private static final int PLACES = 20_000;
  private static final int PEOPLE = 12;

  /** So short that orders end whose buyers never approve their payment. */
  private static final Duration ORDER = Duration.ofSeconds(20);

  private static final String SECRET = "sk_test_rehearsal";
  private static final Duration REST = Duration.ofMinutes(4);

  /** Of so many calls, one goes wrong. */
  private static final int WRONG_EVERY = 5;

  /** Of so many payments that need it, one is never approved. */
  private static final int FORGOTTEN_EVERY = 3;

  private static final List<FailureMode> MOODS = List.of(FailureMode.values());

  private final FakeStripeServer fakeStripeServer;
  private final Path keys;
  private final long seed;
  private final SplittableRandom random;
  private @Nullable CardPaymentLoad buyers;

  private RehearsedPayments(FakeStripeServer fakeStripeServer, Path keys, long seed) {
    this.fakeStripeServer = fakeStripeServer;
    this.keys = keys;
    this.seed = seed;
    this.random = new SplittableRandom(seed);
  }

  /**
   * Starts the provider.
   *
   * @param folder for its keys
   */
  static RehearsedPayments prepare(Path folder, long seed) throws IOException {
    Path keys = folder.resolve("stripe.keys");
    Files.writeString(keys, "secret: " + SECRET + "\npublishable: pk_test_rehearsal\n", UTF_8);
    return new RehearsedPayments(new FakeStripeServer(SECRET), keys, seed);
  }

  String settings() {
    return "payments: {stripe-keys: '%s', stripe-stand-in: '%s'}%n"
        .formatted(keys, fakeStripeServer.url());
  }

  private synchronized Optional<FailureMode> randomFailure() {
    return random.nextInt(WRONG_EVERY) == 0
        ? Optional.of(MOODS.get(random.nextInt(MOODS.size())))
        : Optional.empty();
  }

  private synchronized boolean skipsApproval() {
    return random.nextInt(FORGOTTEN_EVERY) == 0;
  }

  /** Puts an event with prices on sale, and lets people buy. */
  void startBuyers(RehearsalTarget rehearsalTarget)
      throws OnSaleException, IOException, InterruptedException {
    try (EventSetup setup = new EventSetup(rehearsalTarget.urls(), rehearsalTarget.secretKey())) {
      setup.importDrawing(EVENT, BenchmarkVenue.drawing("Paid", PLACES));
      setup.createEvent(EVENT, EVENT, "Paid");
      setup.limitHolds(EVENT, ORDER);
      setup.setPrices(EVENT);
      setup.awaitEverywhere(EVENT);
    }
    fakeStripeServer.setFailureSource(this::randomFailure);
    buyers =
        new CardPaymentLoad(
            rehearsalTarget.urls(), rehearsalTarget.secretKey(), EVENT, cards(), seed);
    buyers.start(PEOPLE);
  }

  private CardPaymentLoad.Cards cards() {
    List<FakeStripeCard> cards = List.of(FakeStripeCard.values());
    return new CardPaymentLoad.Cards() {
      @Override
      public String token(long draw) {
        boolean usual = draw % 2 == 0;
        return fakeStripeServer.token(
            usual ? FakeStripeCard.GOOD : cards.get(Math.floorMod(draw / 2, cards.size())));
      }

      @Override
      public void respondToChallenge(String approval) {
        if (!skipsApproval()) {
          fakeStripeServer.approve(approval, true);
        }
      }
    };
  }

  /** Lets the buyers finish without provider faults, then audits the payments. */
  CardPaymentAudit stopAndAudit() throws InterruptedException {
    if (buyers == null) {
      throw new IllegalStateException("nobody has begun to buy");
    }
    List<String> orders = buyers.stopAndListOrders();
    fakeStripeServer.clearFailures();
    return CardPaymentAudit.reconcile(
        buyers,
        orders,
        order -> new Money(fakeStripeServer.reserved(order), fakeStripeServer.taken(order)),
        REST.toMillis());
  }

  @Override
  public void close() {
    if (buyers != null) {
      buyers.close();
    }
    fakeStripeServer.close();
  }
}
