package io.seatkeeper.server.workspace.signingkeys;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.keys.BuyerSecrets;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.keys.SealingKeys.Condition;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.server.state.events.Workspaces;
import io.seatkeeper.server.webhooks.WebhookStore;
import io.seatkeeper.server.workspace.connections.RestoredConnections;
import io.seatkeeper.server.workspace.signingkeys.SigningKeyBodies.KeyToReplace;
import io.seatkeeper.server.workspace.staff.StaffStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lists the secrets that older backups reveal, and those whose sealing key is missing. */
public final class KeyAudit {
  private final List<KeyToReplace> keysToReplace = new ArrayList<>();

  private enum Kind {
    SIGNING_KEY(
        "the original signing key, as do later ones",
        "Run 'seatkeeper admin keys --rotate --end-old', which sends buyers new tickets."),
    API_KEY("the API key %s", "Add a new key, switch to it, and revoke this one."),
    STRIPE("the Stripe key", "Enter one from Stripe's Dashboard in the box office."),
    STRIPE_WEBHOOK(
        "Stripe's webhook signing secret", "Enter one from Stripe's Dashboard in the box office."),
    MAIL("the mail password", "Enter one from your mail provider in the box office."),
    WEBHOOK("the secret of the webhook %s", "Rotate it, and give the new one to the receiver."),
    SECOND_FACTOR("the second factor of %s", "Set it up again, or reset it with a new link.");

    private final String subject;
    private final String remedy;

    Kind(String subject, String remedy) {
      this.subject = subject;
      this.remedy = remedy;
    }
  }

  private KeyAudit() {}

  /**
   * Examines one workspace's secrets.
   *
   * @param accounts the workspace's records of staff accounts
   */
  public static List<KeyToReplace> of(
      ShardView catalogue, String workspace, List<PersonalDataRecord> accounts, SealingKeys keys) {
    KeyAudit audit = new KeyAudit();
    WorkspaceView view = Workspaces.find(catalogue, workspace);
    if (SigningKeys.of(view, StoredSigningKey.listOf(catalogue, workspace), keys)
        .accepted()
        .anyMatch(version -> version.id().equals(SigningKeys.ORIGINAL))) {
      audit.add(Kind.SIGNING_KEY, "", Condition.EXPOSED);
    }
    for (WorkspaceKey key : view.keys()) {
      if (key.secret() && !BuyerSecrets.isVerifier(key.hash())) {
        audit.add(Kind.API_KEY, key.name(), Condition.EXPOSED);
      }
    }
    audit.add(
        Kind.STRIPE, "", keys.conditionOf(RestoredConnections.stripeSecret(catalogue, workspace)));
    audit.add(
        Kind.STRIPE_WEBHOOK,
        "",
        keys.conditionOf(RestoredConnections.stripeWebhookSecret(catalogue, workspace)));
    audit.add(Kind.MAIL, "", keys.conditionOf(RestoredConnections.mailPasswordInUse(catalogue)));
    WebhookStore.storedSecrets(catalogue, workspace)
        .forEach((name, secret) -> audit.add(Kind.WEBHOOK, name, keys.conditionOf(secret)));
    StaffStore.storedSecrets(accounts)
        .forEach((name, secret) -> audit.add(Kind.SECOND_FACTOR, name, keys.conditionOf(secret)));
    return List.copyOf(audit.keysToReplace);
  }

  private void add(Kind kind, String name, Condition condition) {
    if (condition != Condition.SAFE) {
      String problem =
          condition == Condition.LOST
              ? "Without its sealing key, %s is lost. "
              : "Backups from before the upgrade reveal %s. ";
      keysToReplace.add(
          new KeyToReplace(
              ApiNames.of(kind),
              name,
              condition.name().toLowerCase(Locale.ROOT),
              problem.formatted(kind.subject.formatted(name)) + kind.remedy));
    }
  }
}
