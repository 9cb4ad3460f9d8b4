package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The provider for test workspaces. It moves no money; the card number determines the outcome.
 *
 * <p>It keeps recent payments in memory. Its references are self-describing, so another node can
 * capture, void and refund what this one authorised; an authorisation that never reached the log is
 * lost when the process ends.
 */
public final class TestProvider implements PaymentProvider {
  private static final String PAYMENT = "test_";
  private static final String REFUND = "test_refund_";
  private static final long SLOW_MILLIS = 6_000;
  private static final long LATE_MILLIS = 1_000;
  private static final int MAX_ACCOUNTS = 100_000;
  private static final Standing UNKNOWN = new Unknown();

  private final long slowMillis;
  private final TimeSource time;

  /** The latest payments, by idempotency id; guarded by the provider's lock. */
  private final Map<String, Account> accounts = BoundedMap.fifo(MAX_ACCOUNTS);

  private final List<Consumer<OrderName>> listeners = new CopyOnWriteArrayList<>();

  /** The test cards, each with its own outcome. */
  public enum TestCard {
    SUCCEEDS("4242424242424242"),
    DECLINED("4000000000000002"),
    /** Succeeds after six seconds. */
    SLOW("4000000000000077"),
    /** Succeeds, and reports it twice. */
    TWICE("4000000000000085"),
    /** Takes the money after the order has expired. */
    LATE("4000000000000093");

    private final String number;

    TestCard(String number) {
      this.number = number;
    }

    public String number() {
      return number;
    }

    /** The test card with the given number, ignoring spaces; null for any other number. */
    public static @Nullable TestCard of(Card card) {
      String digits = card.number().replace(" ", "");
      for (TestCard testCard : values()) {
        if (testCard.number.equals(digits)) {
          return testCard;
        }
      }
      return null;
    }
  }

  public TestProvider() {
    this(TimeSource.SYSTEM);
  }

  /** A provider whose slow cards follow a node's time source. */
  public TestProvider(TimeSource time) {
    this(SLOW_MILLIS, time);
  }

  /** A provider with a different delay for slow cards, for tests. */
  public TestProvider(long slowMillis, TimeSource time) {
    this.time = time;
    this.slowMillis = slowMillis;
  }

  private static final class Account {
    private final CompletableFuture<Standing> decision;
    private final boolean notifiesTwice;
    private @Nullable Standing changed;

    Account(CompletableFuture<Standing> decision, boolean notifiesTwice) {
      this.decision = decision;
      this.notifiesTwice = notifiesTwice;
    }

    synchronized Standing status() {
      return changed == null ? decision.getNow(new Pending()) : changed;
    }

    /** Applies a status change; false if the status stays the same. */
    synchronized boolean transition(UnaryOperator<Standing> change) {
      Standing before = status();
      Standing after = change.apply(before);
      changed = after;
      return !after.equals(before);
    }
  }

  @Override
  public @Nullable String fault(Card card) {
    return TestCard.of(card) == null
        ? "Test workspaces take test cards only, such as " + TestCard.SUCCEEDS.number + "."
        : null;
  }

  @Override
  public Standing authorise(Charge charge, Card card) throws InterruptedException {
    requireTestMode(charge);
    Account account = findOrStartPayment(charge, card);
    try {
      account.decision.get();
    } catch (ExecutionException e) {
      throw new UnansweredException("The test provider failed.", e);
    }
    notifyAgain(charge, account);
    return account.status();
  }

  private Account findOrStartPayment(Charge charge, Card card) {
    TestCard kind = TestCard.of(card);
    if (kind == null) {
      throw new IllegalArgumentException("not a test card");
    }
    synchronized (accounts) {
      Account existingAccount = findAccount(charge);
      if (existingAccount != null) {
        return existingAccount;
      }
      Account account = new Account(scheduleOutcome(charge, kind), kind == TestCard.TWICE);
      accounts.put(charge.idempotencyId(), account);
      return account;
    }
  }

  private CompletableFuture<Standing> scheduleOutcome(Charge charge, TestCard kind) {
    String payment = PAYMENT + charge.idempotencyId();
    CompletableFuture<Standing> decision = new CompletableFuture<>();
    return switch (kind) {
      case SUCCEEDS, TWICE -> CompletableFuture.completedFuture(new Authorised(payment));
      case DECLINED -> CompletableFuture.completedFuture(new Declined());
      case SLOW -> {
        PeriodicTask.after(time, slowMillis, () -> decision.complete(new Authorised(payment)));
        yield decision;
      }
      case LATE -> {
        long millis = charge.remainingMillis() + LATE_MILLIS;
        PeriodicTask.after(time, millis, () -> decision.complete(new Taken(payment)));
        var _ = decision.thenRunAsync(() -> notifyListeners(charge), Thread::startVirtualThread);
        yield decision;
      }
    };
  }

  @Override
  public Standing capture(Charge charge) {
    return updateStatus(
        charge,
        standing -> standing instanceof Authorised(String payment) ? new Taken(payment) : standing);
  }

  @Override
  public Standing giveUp(Charge charge) {
    return updateStatus(
        charge,
        standing ->
            standing instanceof Authorised(String payment) ? new GivenUp(payment) : standing);
  }

  @Override
  public Standing refund(Charge charge) {
    String refund = REFUND + idOf(charge);
    return updateStatus(
        charge,
        standing ->
            switch (standing) {
              // Another node may have captured what this one only knows by its reference.
              case Taken(String payment) -> new Returned(payment, refund);
              case Authorised(String payment) -> new Returned(payment, refund);
              default -> standing;
            });
  }

  /**
   * Partial refunds are numbered from the order, so every node gives the next one the same name.
   */
  @Override
  public @Nullable PartRefund refundPart(Charge charge, long amount, Set<String> knownRefunds) {
    // A payment from another node, or from before a restart, is only known as authorised.
    boolean taken =
        Set.of(new Taken(charge.payment()), new Authorised(charge.payment()))
            .contains(find(charge));
    String refund = REFUND + idOf(charge) + "_" + (knownRefunds.size() + 1);
    return taken ? new PartRefund(refund, amount, true) : null;
  }

  @Override
  public boolean recognises(String payment) {
    return payment.startsWith(PAYMENT);
  }

  @Override
  public Standing find(Charge charge) {
    return updateStatus(charge, UnaryOperator.identity());
  }

  @Override
  public Listening listen(Consumer<OrderName> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  private Standing updateStatus(Charge charge, UnaryOperator<Standing> change) {
    requireTestMode(charge);
    Account account;
    synchronized (accounts) {
      account = findAccount(charge);
    }
    if (account == null) {
      return UNKNOWN;
    }
    if (!account.decision.isDone()) {
      return account.status();
    }
    if (account.transition(change)) {
      notifyAgain(charge, account);
    }
    return account.status();
  }

  /** A charge's payment: from memory, or rebuilt from its reference. */
  private @Nullable Account findAccount(Charge charge) {
    String id = idOf(charge);
    String payment = PAYMENT + id;
    Account account = accounts.get(id);
    if (account != null || !charge.payment().equals(payment)) {
      return account;
    }
    Account rebuilt =
        new Account(CompletableFuture.completedFuture(new Authorised(payment)), false);
    accounts.put(id, rebuilt);
    return rebuilt;
  }

  /** The id under which a payment was made, taken from its reference. */
  private static String idOf(Charge charge) {
    // A reservation's own payment is made like a difference, under an id that extends the order's.
    String prefix = charge.name().difference().isEmpty() ? charge.idempotencyId() + ":" : "";
    boolean further = charge.payment().startsWith(PAYMENT + prefix);
    return further ? charge.payment().substring(PAYMENT.length()) : charge.idempotencyId();
  }

  /** Repeats the notification of a change that just happened; never of a mere query. */
  private void notifyAgain(Charge charge, Account account) {
    if (account.notifiesTwice) {
      Thread.startVirtualThread(() -> notifyListeners(charge));
    }
  }

  private void notifyListeners(Charge charge) {
    listeners.forEach(listener -> listener.accept(charge.name()));
  }

  private static void requireTestMode(Charge charge) {
    if (charge.mode() != Mode.TEST) {
      throw new IllegalArgumentException("the test provider cannot handle " + charge.name());
    }
  }
}
