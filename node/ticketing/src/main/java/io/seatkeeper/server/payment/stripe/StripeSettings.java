package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.server.payment.CardForm;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * How a node reaches Stripe.
 *
 * @param keys the account's
 * @param api where its API is
 * @param script where buyers' pages load its script from
 * @param callsPerSecond how many calls of each kind the account may make
 * @param sweepEvery how often somebody looks for money that was reserved and forgotten
 * @param eventsEvery how often somebody reads the events that no webhook has brought
 */
public record StripeSettings(
    StripeKeys keys,
    String api,
    String script,
    int callsPerSecond,
    Duration sweepEvery,
    Duration eventsEvery) {
  private static final String API = "https://api.stripe.com";

  /** Of the same version as the API that the library speaks. */
  private static final String SCRIPT = "https://js.stripe.com/clover/stripe.js";

  private static final int CALLS_PER_SECOND = 25;
  private static final Duration SWEEP_EVERY = Duration.ofMinutes(1);
  private static final Duration EVENTS_EVERY = Duration.ofMinutes(5);

  /** Stripe itself, and the calls that every account may make. */
  public static StripeSettings of(StripeKeys keys) {
    return new StripeSettings(keys, API, SCRIPT, CALLS_PER_SECOND, SWEEP_EVERY, EVENTS_EVERY);
  }

  /** The same for an account that may ask more, and with other times to look for reserved money. */
  public StripeSettings asking(int otherCallsPerSecond, Duration otherSweepEvery) {
    return new StripeSettings(keys, api, script, otherCallsPerSecond, otherSweepEvery, eventsEvery);
  }

  /** The same with other times to read missed events. */
  public StripeSettings readingEvents(Duration other) {
    return new StripeSettings(keys, api, script, callsPerSecond, sweepEvery, other);
  }

  /** How pages take cards with Stripe's script, and what they must allow for it. */
  CardForm cardForm() {
    if (!script.equals(SCRIPT)) {
      String origin = URI.create(script).resolve("/").toString();
      return new CardForm(
          keys.publishable(), script, List.of(origin), List.of(origin), List.of(origin));
    }
    List<String> scripts = List.of("https://js.stripe.com", "https://*.js.stripe.com");
    List<String> frames = new ArrayList<>(scripts);
    frames.add("https://hooks.stripe.com");
    return new CardForm(
        keys.publishable(), script, scripts, frames, List.of("https://api.stripe.com"));
  }

  /** The same with a stand-in in Stripe's place; an empty address leaves it as it is. */
  public StripeSettings answeredBy(String standIn) {
    return standIn.isEmpty() ? this : at(standIn, standIn + "/stripe.js");
  }

  /** The same at another address, such as a stand-in's for tests. */
  public StripeSettings at(String otherApi, String otherScript) {
    return new StripeSettings(keys, otherApi, otherScript, callsPerSecond, sweepEvery, eventsEvery);
  }
}
