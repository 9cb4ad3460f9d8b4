package io.seatkeeper.server.http;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PartRefund;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.TestProvider;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The test provider as a machine of its own, which outlives nodes: it counts what it is asked, and
 * can stop answering just before or just after it does something.
 */
public final class WatchedProvider implements PaymentProvider {
  private final TestProvider provider;
  private final Map<Call, Integer> calls = new ConcurrentHashMap<>();
  private final Map<OrderName, Integer> notificationCounts = new ConcurrentHashMap<>();
  private volatile @Nullable Call silentBefore;
  private volatile @Nullable Call silentAfter;
  private volatile boolean silent;
  private volatile CountDownLatch letGo = new CountDownLatch(0);

  /** What it is asked. */
  public enum Call {
    AUTHORISE,
    CAPTURE,
    GIVE_UP,
    REFUND,
    FIND
  }

  public WatchedProvider(long slowMillis) {
    this(slowMillis, TimeSource.SYSTEM);
  }

  public WatchedProvider(long slowMillis, TimeSource time) {
    this.provider = new TestProvider(slowMillis, time);
  }

  /** Answers nothing any more once it is asked this, without doing it. */
  public void silentBefore(Call call) {
    silentBefore = call;
  }

  /** Answers nothing any more once it has done this. */
  public void silentAfter(Call call) {
    silentAfter = call;
  }

  /** Does something while no card's answer comes back, however long that takes. */
  public <T> T holdingBack(Supplier<T> work) {
    letGo = new CountDownLatch(1);
    try {
      return work.get();
    } finally {
      letGo.countDown();
    }
  }

  /** Pays with the late card, and advances the node's time until the money has come. */
  public Response payLate(TestShop shop, Opened order) {
    int before = calls(Call.AUTHORISE);
    CompletableFuture<Response> paid =
        CompletableFuture.supplyAsync(
            () -> shop.pay(order, TestCard.LATE), Thread::startVirtualThread);
    Until.holds("the provider is asked", () -> calls(Call.AUTHORISE) > before);
    shop.server()
        .advanceUntil("it is answered", Duration.ofMillis(shop.holdMillis()), paid::isDone);
    return paid.join();
  }

  /** Answers again. */
  public void revive() {
    silentBefore = null;
    silentAfter = null;
    silent = false;
  }

  public boolean isSilent() {
    return silent;
  }

  public int calls(Call call) {
    return calls.getOrDefault(call, 0);
  }

  /** How often it has spoken of an order by itself. */
  public int told(OrderName order) {
    return notificationCounts.getOrDefault(order, 0);
  }

  private <T extends @Nullable Object> T during(Call call, Supplier<T> work) {
    if (call == silentBefore) {
      silent = true;
    }
    if (silent) {
      throw new UnansweredException("The line is dead.");
    }
    calls.merge(call, 1, Integer::sum);
    T answer = work.get();
    if (call == silentAfter) {
      silent = true;
      throw new UnansweredException("The line has died.");
    }
    return answer;
  }

  @Override
  public @Nullable String fault(Card card) {
    return provider.fault(card);
  }

  @Override
  public Standing authorise(Charge charge, Card card) {
    return during(
        Call.AUTHORISE,
        () -> {
          try {
            Standing standing = provider.authorise(charge, card);
            letGo.await();
            return standing;
          } catch (InterruptedException e) {
            throw new UnansweredException("It took too long.", e);
          }
        });
  }

  @Override
  public Standing capture(Charge charge) {
    return during(Call.CAPTURE, () -> provider.capture(charge));
  }

  @Override
  public Standing giveUp(Charge charge) {
    return during(Call.GIVE_UP, () -> provider.giveUp(charge));
  }

  @Override
  public Standing refund(Charge charge) {
    return during(Call.REFUND, () -> provider.refund(charge));
  }

  @Override
  public @Nullable PartRefund refundPart(Charge charge, long amount, Set<String> known) {
    return during(Call.REFUND, () -> provider.refundPart(charge, amount, known));
  }

  @Override
  public Standing find(Charge charge) {
    return during(Call.FIND, () -> provider.find(charge));
  }

  @Override
  public Listening listen(Consumer<OrderName> listener) {
    return provider.listen(name -> {
      notificationCounts.merge(name, 1, Integer::sum);
      listener.accept(name);
    });
  }
}
