package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.server.payment.CardForm;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A node's settings for connecting to Stripe.
 *
 * @param keys the account's keys
 * @param api the URL of Stripe's API
 * @param script the URL from which buyers' pages load Stripe's script
 * @param callsPerSecond the account's rate limit for each endpoint, which all nodes share
 * @param sweepEvery the interval between sweeps for stale authorisations
 * @param eventsEvery the interval between polls for events that no webhook delivered
 */
public record StripeSettings(
    StripeKeys keys,
    String api,
    String script,
    int callsPerSecond,
    Duration sweepEvery,
    Duration eventsEvery) {
  /** Stripe's documented limit for each endpoint, in requests a second. */
  public static final int DEFAULT_RATE_LIMIT = 25;

  /** The highest limit that can be configured. */
  public static final int MAX_RATE_LIMIT = 10_000;

  private static final String API = "https://api.stripe.com";

  /** Matches the API version that the library uses. */
  private static final String SCRIPT = "https://js.stripe.com/clover/stripe.js";

  private static final List<String> LINK = List.of("https://link.com", "https://*.link.com");
  private static final Duration SWEEP_EVERY = Duration.ofMinutes(1);
  private static final Duration EVENTS_EVERY = Duration.ofMinutes(5);

  /** A fake does not charge for reads, and a rehearsal waits for them. */
  private static final Duration STAND_IN_EVENTS_EVERY = Duration.ofSeconds(15);

  /** Settings for Stripe itself, with the rate limit that every account has. */
  public static StripeSettings of(StripeKeys keys) {
    return new StripeSettings(keys, API, SCRIPT, DEFAULT_RATE_LIMIT, SWEEP_EVERY, EVENTS_EVERY);
  }

  /** A copy with the rate limit that Stripe has granted. */
  public StripeSettings withRateLimit(int otherCallsPerSecond) {
    return withRateLimit(otherCallsPerSecond, sweepEvery);
  }

  /** A copy with a different rate limit and sweep interval. */
  public StripeSettings withRateLimit(int otherCallsPerSecond, Duration otherSweepEvery) {
    return new StripeSettings(keys, api, script, otherCallsPerSecond, otherSweepEvery, eventsEvery);
  }

  /** A copy with a different interval for polling missed events. */
  public StripeSettings withEventPollInterval(Duration other) {
    return new StripeSettings(keys, api, script, callsPerSecond, sweepEvery, other);
  }

  /** The card form with Stripe's script, and the origins that pages must allow for it. */
  CardForm cardForm() {
    if (!script.equals(SCRIPT)) {
      String origin = URI.create(script).resolve("/").toString();
      return new CardForm(
          keys.publishable(), script, List.of(origin), List.of(origin), List.of(origin));
    }
    List<String> scripts = List.of("https://js.stripe.com", "https://*.js.stripe.com");
    List<String> frames = new ArrayList<>(scripts);
    frames.add("https://hooks.stripe.com");
    frames.addAll(LINK);
    List<String> calls = new ArrayList<>(List.of(API));
    calls.addAll(LINK);
    return new CardForm(keys.publishable(), script, scripts, frames, calls);
  }

  /** A copy that uses a fake in place of Stripe; unchanged for an empty URL. */
  public StripeSettings withFake(String standIn) {
    return standIn.isEmpty()
        ? this
        : withUrls(standIn, standIn + "/stripe.js").withEventPollInterval(STAND_IN_EVENTS_EVERY);
  }

  /** A copy with other URLs, such as those of a fake in tests. */
  public StripeSettings withUrls(String otherApi, String otherScript) {
    return new StripeSettings(keys, otherApi, otherScript, callsPerSecond, sweepEvery, eventsEvery);
  }
}
