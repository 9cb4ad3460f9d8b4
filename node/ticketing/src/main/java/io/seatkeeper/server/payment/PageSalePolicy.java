package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.Command.Mode;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which workspaces the built-in page sells: test workspaces, and live ones whose
 * provider can take cards on that page.
 *
 * @param signedBuyers whether live workspaces only sell to buyers signed by their shop, which the
 *     page cannot do
 */
public record PageSalePolicy(Providers providers, boolean signedBuyers) implements Predicate<Mode> {
  @Override
  public boolean test(Mode mode) {
    return mode == Mode.TEST || (!signedBuyers && cardForm(mode) != null);
  }

  /** Whether the page may sell in a mode, if only with offline payments, which need no provider. */
  public boolean maySell(Mode mode) {
    return mode == Mode.TEST || !signedBuyers;
  }

  /** Whether the page would sell in a mode if its provider's key were not lost. */
  public boolean isPaymentDown(Mode mode) {
    return maySell(mode) && !test(mode) && providers.choice(mode).isKeyLost();
  }

  /** The page's card form in a mode; null if it sells nothing or takes test cards. */
  public @Nullable CardForm cardForm(Mode mode) {
    PaymentProvider provider = providers.of(mode);
    return provider == null ? null : provider.cardForm();
  }
}
