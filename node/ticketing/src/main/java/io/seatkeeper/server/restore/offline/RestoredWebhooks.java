package io.seatkeeper.server.restore.offline;

import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.webhooks.WebhookStore;
import io.seatkeeper.server.webhooks.WebhookStore.Hook;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Keeps a restore from bringing back webhook secrets that were given up.
 *
 * @param restored the catalogue at the restore point
 * @param later the catalogue at the end of the backup
 */
public record RestoredWebhooks(ShardView restored, ShardView later) {
  /** Gives each webhook its latest secret, and pauses those that were deleted later. */
  public List<StoreDocument> documentUpdates(String workspace, Consumer<String> notices) {
    List<StoreDocument> updates = new ArrayList<>();
    for (StoredDocument document : restored.documents(workspace, WebhookStore.WEBHOOKS.prefix())) {
      String name = document.name();
      Hook hook = Objects.requireNonNull(DocumentStore.read(restored, workspace, name, Hook.class));
      Hook last = DocumentStore.read(later, workspace, name, Hook.class);
      if (last == null) {
        notices.accept(
            "The %s was deleted after the restore point, so it is paused."
                .formatted(displayName(name)));
      }
      Hook secret = Objects.requireNonNullElse(last, hook);
      Hook updatedHook =
          new Hook(
              hook.url(),
              hook.types(),
              hook.events(),
              hook.paused() || last == null,
              secret.salt(),
              secret.previous());
      if (!updatedHook.equals(hook)) {
        updates.add(DocumentStore.replaceCommand(workspace, name, Hook.class, updatedHook));
      }
    }
    for (StoredDocument document : later.documents(workspace, WebhookStore.WEBHOOKS.prefix())) {
      if (restored.document(workspace, document.name()) == null) {
        notices.accept(
            "The %s was created after the restore point, and is not restored."
                .formatted(displayName(document.name())));
      }
    }
    return updates;
  }

  private static String displayName(String document) {
    return "webhook " + document.substring(WebhookStore.WEBHOOKS.prefix().length());
  }
}
