package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.pacing.SharedLimit;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's payment providers, by workspace mode. If the node was started without a provider of its
 * own, the owner can choose one.
 */
public final class Providers {
  private final @Nullable PaymentProvider test;
  private final @Nullable PaymentProvider live;
  private final ProviderChoice testChoice = new ProviderChoice();
  private final ProviderChoice liveChoice = new ProviderChoice();

  /**
   * The providers that a node starts with.
   *
   * @param test the provider for test workspaces; null for none
   * @param live the provider for live workspaces; null for none, in which case their shops collect
   *     payments themselves
   */
  public Providers(@Nullable PaymentProvider test, @Nullable PaymentProvider live) {
    if (live instanceof TestProvider) {
      throw new IllegalArgumentException(
          "the test provider takes no money and cannot be used in live mode");
    }
    this.test = test;
    this.live = live;
  }

  /** The test provider for test workspaces, and none for live ones. */
  public static Providers builtIn(TimeSource time) {
    return new Providers(new TestProvider(time), null);
  }

  /** The error for a workspace that has no provider. */
  public static Problem noProviderProblem() {
    return Problem.of(
        ProblemCode.NO_PAYMENT_PROVIDER,
        "No payment provider is built in for live workspaces. The shop must collect the payment"
            + " itself and record it with its secret key: confirmation, then payments.");
  }

  /** The provider for test workspaces; null for none. */
  public @Nullable PaymentProvider test() {
    return of(Mode.TEST);
  }

  /** The provider for live workspaces; null for none. */
  public @Nullable PaymentProvider live() {
    return of(Mode.LIVE);
  }

  /** All providers, each listed once. */
  public List<PaymentProvider> all() {
    return Stream.of(test(), live()).filter(Objects::nonNull).toList();
  }

  /** The provider for a mode; null when there is none. */
  public @Nullable PaymentProvider of(Mode mode) {
    ProviderChoice.Selection selection = choice(mode).selection();
    return selection == null || isFixed(mode) ? configuredProvider(mode) : selection.provider();
  }

  /** The rate limit of a mode's provider; null for none. */
  public @Nullable SharedLimit rateLimit(Mode mode) {
    PaymentProvider provider = of(mode);
    return provider == null ? null : provider.rateLimit();
  }

  /** The highest rate limit among the providers; 0 if none has one. */
  public int paymentsPerSecond() {
    return Math.max(paymentsPerSecond(Mode.TEST), paymentsPerSecond(Mode.LIVE));
  }

  /**
   * The reads a second that the provider's rate limit leaves this node; empty for no limit. The
   * live provider's limit comes first, because a sandbox's keys stay after going live.
   */
  public OptionalInt ownReadsPerSecond() {
    SharedLimit limit = rateLimit(live() == null ? Mode.TEST : Mode.LIVE);
    return limit == null ? OptionalInt.empty() : OptionalInt.of(limit.ownReadsPerSecond());
  }

  private int paymentsPerSecond(Mode mode) {
    SharedLimit limit = rateLimit(mode);
    return limit == null ? 0 : limit.paymentsPerSecond();
  }

  /**
   * Whether the node was started with a provider that takes cards, in which case no other can be
   * chosen.
   */
  public boolean isFixed(Mode mode) {
    return mode == Mode.LIVE ? live != null : test != null && test.cardForm() != null;
  }

  /** The holder of the owner's chosen provider for a mode. */
  public ProviderChoice choice(Mode mode) {
    return mode == Mode.TEST ? testChoice : liveChoice;
  }

  /** Tells all current and future providers when to poll their services. */
  public void follow(Lookout lookout) {
    configuredProviders().forEach(provider -> provider.follow(lookout));
    testChoice.setLookout(lookout);
    liveChoice.setLookout(lookout);
  }

  /** Listens to all current and future providers. */
  public List<PaymentProvider.Listening> listen(
      Function<PaymentProvider, PaymentProvider.Listening> begin) {
    return Stream.concat(
            configuredProviders().map(begin),
            Stream.of(testChoice.listen(begin), liveChoice.listen(begin)))
        .toList();
  }

  /** The timeout of a call: a chosen provider may need longer than the node's own. */
  public Duration callTimeout(Duration defaultTimeout) {
    return Stream.of(testChoice.selection(), liveChoice.selection())
        .filter(Objects::nonNull)
        .map(ProviderChoice.Selection::timeout)
        .reduce(defaultTimeout, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  private @Nullable PaymentProvider configuredProvider(Mode mode) {
    return mode == Mode.TEST ? test : live;
  }

  private Stream<PaymentProvider> configuredProviders() {
    return Stream.of(test, live).filter(Objects::nonNull);
  }
}
