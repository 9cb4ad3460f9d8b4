package io.seatkeeper.server.payment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the provider that the owner chooses at run time. {@link Providers} returns the current
 * choice; listeners registered here follow whichever provider is chosen.
 */
public final class ProviderChoice {
  private final List<Listener> listeners = new ArrayList<>();
  private Lookout lookout = Lookout.ALWAYS;
  private volatile @Nullable Chosen chosen;

  /**
   * A chosen provider.
   *
   * @param answer the timeout of its calls
   */
  public record Chosen(PaymentProvider provider, Duration answer) {}

  /** A listener that follows whichever provider is chosen. */
  private static final class Listener {
    private final Function<PaymentProvider, PaymentProvider.Listening> begin;
    private PaymentProvider.Listening listening = () -> {};

    Listener(Function<PaymentProvider, PaymentProvider.Listening> begin) {
      this.begin = begin;
    }

    void turnTo(@Nullable Chosen other) {
      listening.close();
      listening = other == null ? () -> {} : begin.apply(other.provider);
    }
  }

  /**
   * Switches provider. Payments in progress continue with the new one, as they do after a restart.
   */
  public synchronized void choose(@Nullable Chosen other) {
    if (other != null) {
      other.provider.follow(lookout);
    }
    listeners.forEach(listener -> listener.turnTo(other));
    chosen = other;
  }

  @Nullable Chosen chosen() {
    return chosen;
  }

  synchronized void follow(Lookout other) {
    lookout = other;
    Chosen now = chosen;
    if (now != null) {
      now.provider.follow(other);
    }
  }

  synchronized PaymentProvider.Listening listen(
      Function<PaymentProvider, PaymentProvider.Listening> begin) {
    Listener listener = new Listener(begin);
    listener.turnTo(chosen);
    listeners.add(listener);
    return () -> end(listener);
  }

  private synchronized void end(Listener listener) {
    listener.turnTo(null);
    listeners.remove(listener);
  }
}
