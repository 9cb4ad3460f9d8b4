package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.Command.Mode;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which workspaces the built-in page sells: in test ones, and in live ones whose
 * provider has a way to take cards there.
 *
 * @param signedBuyers whether live workspaces sell to those only whom their shops have signed: the
 *     page cannot
 */
public record PageSalePolicy(Providers providers, boolean signedBuyers) implements Predicate<Mode> {
  @Override
  public boolean test(Mode mode) {
    return mode == Mode.TEST || (!signedBuyers && cardForm(mode) != null);
  }

  /** Whether the page may sell there, if only by the house's own ways: these need no provider. */
  public boolean isPossible(Mode mode) {
    return mode == Mode.TEST || !signedBuyers;
  }

  /** How the page takes cards there; null where it sells nothing, or takes test cards. */
  public @Nullable CardForm cardForm(Mode mode) {
    PaymentProvider provider = providers.of(mode);
    return provider == null ? null : provider.cardForm();
  }
}
