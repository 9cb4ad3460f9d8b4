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
  private volatile @Nullable Selection selection;
  private volatile boolean keyLost;

  /**
   * A chosen provider.
   *
   * @param timeout the timeout of its calls
   */
  public record Selection(PaymentProvider provider, Duration timeout) {}

  /** A listener that follows whichever provider is chosen. */
  private static final class Listener {
    private final Function<PaymentProvider, PaymentProvider.Listening> begin;
    private PaymentProvider.Listening listening = () -> {};

    Listener(Function<PaymentProvider, PaymentProvider.Listening> begin) {
      this.begin = begin;
    }

    void switchTo(@Nullable Selection other) {
      listening.close();
      listening = other == null ? () -> {} : begin.apply(other.provider);
    }
  }

  /**
   * Switches provider. Payments in progress continue with the new one, as they do after a restart.
   */
  public synchronized void choose(@Nullable Selection other) {
    if (other != null) {
      other.provider.follow(lookout);
    }
    listeners.forEach(listener -> listener.switchTo(other));
    selection = other;
  }

  /** Notes whether the owner has chosen a provider whose key this node cannot unseal. */
  public void setKeyLost(boolean lost) {
    keyLost = lost;
  }

  boolean isKeyLost() {
    return keyLost;
  }

  @Nullable Selection selection() {
    return selection;
  }

  synchronized void setLookout(Lookout other) {
    lookout = other;
    Selection now = selection;
    if (now != null) {
      now.provider.follow(other);
    }
  }

  synchronized PaymentProvider.Listening listen(
      Function<PaymentProvider, PaymentProvider.Listening> begin) {
    Listener listener = new Listener(begin);
    listener.switchTo(selection);
    listeners.add(listener);
    return () -> removeListener(listener);
  }

  private synchronized void removeListener(Listener listener) {
    listener.switchTo(null);
    listeners.remove(listener);
  }
}
