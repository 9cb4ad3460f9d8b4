package io.seatkeeper.server.api.inventory.waitingroom;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.outcome.Outcome.SlipsLogged;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.auth.HoldTokenSigner;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ticketing.waitingroom.JoinBatchReceipt;
import io.seatkeeper.server.ticketing.waitingroom.PlaceInLine;
import io.seatkeeper.server.ticketing.waitingroom.QueueRegistrationSecrets;
import io.seatkeeper.server.webhook.WebhookSecret;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The keys that sign a queue's receipts and registrations, derived from the workspace's secret. */
final class QueueSigningKeys {

  private final TimeSource time;
  private final EventDirectory events;
  private final Shard catalogue;
  private final Map<String, Keys> workspaces = new ConcurrentHashMap<>();

  private record Keys(HoldTokenSigner tokens, SigningKey signing) {}

  QueueSigningKeys(EventDirectory events, Shard catalogue, TimeSource time) {
    this.events = events;
    this.catalogue = catalogue;
    this.time = time;
  }

  /** May block. */
  SigningKey signingKey(EventMetadata metadata) {
    return workspaceKeys(metadata).signing();
  }

  /** May block. */
  QueueRegistrationSecrets registrationSecrets(EventMetadata metadata) {
    return new QueueRegistrationSecrets(workspaceKeys(metadata).tokens(), metadata.key());
  }

  /** Returns the secret that signs requests to the organiser's SMS service. */
  WebhookSecret smsSecret(EventMetadata metadata) {
    return new WebhookSecret(workspaceKeys(metadata).tokens().deriveSecret("line texts"));
  }

  /** Signs the receipt for a committed batch. */
  PlaceInLine.Receipt signReceipt(String key, SlipsLogged logged, JoinBatch batch) {
    EventMetadata metadata = events.find(WorkspaceScope.any(), key);
    Bytes puzzle = WaitingRoomLookup.read(metadata, room -> room.settings().puzzle());
    long now = time.millis();
    JoinBatchReceipt receipt =
        new JoinBatchReceipt(
            key,
            puzzle,
            logged.batch(),
            now,
            JoinBatchReceipt.Kind.of(logged.late()),
            List.of(batch));
    return new PlaceInLine.Receipt(
        Base64Url.of(batch.root()), batch.people(), now, receipt.sign(signingKey(metadata)));
  }

  private Keys workspaceKeys(EventMetadata metadata) {
    Keys known = workspaces.get(metadata.workspace());
    if (known == null) {
      HoldTokenSigner tokens =
          new HoldTokenSigner(
              metadata.workspace(), catalogue.read(view -> workspaceSecret(view, metadata)));
      known = new Keys(tokens, SigningKey.ofQueues(tokens));
      workspaces.put(metadata.workspace(), known);
    }
    return known;
  }

  private static byte[] workspaceSecret(ShardView view, EventMetadata metadata) {
    return view.workspaces().stream()
        .filter(each -> each.workspace().equals(metadata.workspace()))
        .findFirst()
        .orElseThrow(() -> Problems.eventUnknown(metadata.key()).toException())
        .tokenSecret()
        .toArray();
  }
}
