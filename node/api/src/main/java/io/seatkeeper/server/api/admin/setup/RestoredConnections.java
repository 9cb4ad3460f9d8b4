package io.seatkeeper.server.api.admin.setup;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.admin.setup.SetupBodies.CardKeys;
import io.seatkeeper.server.api.admin.setup.SetupBodies.MailAccount;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the credentials for outside services from a backup's catalogue. */
public final class RestoredConnections {
  private static final String MAIL =
      IntegrationSettingsStore.KIND.prefix() + IntegrationSettingsStore.MAIL;
  private static final String CARDS =
      IntegrationSettingsStore.KIND.prefix() + IntegrationSettingsStore.CARDS;

  private RestoredConnections() {}

  /** Maps the documents whose secrets were later removed or replaced to their display names. */
  public static Map<String, String> withdrawnSecrets(
      ShardView restored, ShardView later, String workspace) {
    Map<String, String> withdrawn = new TreeMap<>();
    if (isWithdrawn(mailPassword(restored, workspace), mailPassword(later, workspace))) {
      withdrawn.put(MAIL, "mail server");
    }
    if (isWithdrawn(stripeSecret(restored, workspace), stripeSecret(later, workspace))) {
      withdrawn.put(CARDS, "Stripe keys");
    }
    return withdrawn;
  }

  /** The Stripe keys that were entered in the box office; null for none. */
  public static @Nullable StripeKeys stripeKeys(ShardView catalogue, String workspace) {
    CardKeys keys = DocumentStore.read(catalogue, workspace, CARDS, CardKeys.class);
    return keys == null || keys.secret().isEmpty()
        ? null
        : IntegrationSettingsStore.stripeKeys(keys);
  }

  private static boolean isWithdrawn(String before, String later) {
    return !before.isEmpty() && !before.equals(later);
  }

  private static String mailPassword(ShardView catalogue, String workspace) {
    MailAccount account = DocumentStore.read(catalogue, workspace, MAIL, MailAccount.class);
    return account == null ? "" : IntegrationSettingsStore.orEmpty(account.password());
  }

  private static String stripeSecret(ShardView catalogue, String workspace) {
    StripeKeys keys = stripeKeys(catalogue, workspace);
    return keys == null ? "" : keys.secret();
  }
}
