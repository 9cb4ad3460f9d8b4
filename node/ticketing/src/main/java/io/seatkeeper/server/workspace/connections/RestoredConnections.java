package io.seatkeeper.server.workspace.connections;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.workspace.connections.SetupBodies.CardKeys;
import io.seatkeeper.server.workspace.connections.SetupBodies.MailAccount;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the credentials for outside services from a catalogue, such as a backup's. */
public final class RestoredConnections {
  private static final String MAIL =
      IntegrationSettingsStore.KIND.prefix() + IntegrationSettingsStore.MAIL;
  private static final String CARDS =
      IntegrationSettingsStore.KIND.prefix() + IntegrationSettingsStore.CARDS;

  private RestoredConnections() {}

  /** Maps the documents whose secrets were later removed or replaced to their display names. */
  public static Map<String, String> withdrawnSecrets(
      ShardView restoredView, ShardView laterView, String workspace, SealingKeys sealingKeys) {
    Map<String, String> secrets = new TreeMap<>();
    if (isWithdrawn(
        mailPassword(restoredView, workspace), mailPassword(laterView, workspace), sealingKeys)) {
      secrets.put(MAIL, "mail server");
    }
    if (isWithdrawn(
        stripeSecret(restoredView, workspace), stripeSecret(laterView, workspace), sealingKeys)) {
      secrets.put(CARDS, "Stripe keys");
    }
    return secrets;
  }

  /** The Stripe keys that were entered in the box office; null if none can be opened. */
  public static @Nullable StripeKeys stripeKeys(
      ShardView catalogue, String workspace, SealingKeys sealingKeys) {
    CardKeys keys = IntegrationSettingsStore.open(cardKeys(catalogue, workspace), sealingKeys);
    return keys.equals(CardKeys.NONE) ? null : IntegrationSettingsStore.stripeKeys(keys);
  }

  private static CardKeys cardKeys(ShardView catalogue, String workspace) {
    return Objects.requireNonNullElse(
        DocumentStore.read(catalogue, workspace, CARDS, CardKeys.class), CardKeys.NONE);
  }

  /** A secret that was only sealed meanwhile is still the same. */
  private static boolean isWithdrawn(String before, String after, SealingKeys sealingKeys) {
    String plaintext = sealingKeys.open(before);
    return !before.isEmpty()
        && !before.equals(after)
        && (plaintext == null || !plaintext.equals(sealingKeys.open(after)));
  }

  /** The stored password of the mail server, which all workspaces share; empty for none. */
  public static String mailPasswordInUse(ShardView catalogue) {
    return catalogue.workspaces().stream()
        .filter(candidate -> catalogue.document(candidate.workspace(), MAIL) != null)
        .min(Comparator.comparing(workspace -> workspace.mode() != Mode.LIVE))
        .map(candidate -> mailPassword(catalogue, candidate.workspace()))
        .orElse("");
  }

  private static String mailPassword(ShardView catalogue, String workspace) {
    MailAccount account = DocumentStore.read(catalogue, workspace, MAIL, MailAccount.class);
    return account == null ? "" : IntegrationSettingsStore.orEmpty(account.password());
  }

  /** Stripe's webhook signing secret as it is stored; empty for none. */
  public static String stripeWebhookSecret(ShardView catalogue, String workspace) {
    return IntegrationSettingsStore.orEmpty(cardKeys(catalogue, workspace).webhook());
  }

  /** The Stripe secret key as it is stored; empty for none. */
  public static String stripeSecret(ShardView catalogue, String workspace) {
    return cardKeys(catalogue, workspace).secret();
  }
}
