package io.seatkeeper.server.sales.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.outcome.Outcome.SlipsLogged;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.webhooks.client.WebhookSecret;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys that sign a queue's receipts and registrations, derived from the workspace's oldest
 * signing key, so that a rotation keeps them.
 */
final class QueueSigningKeys {

  private final TimeSource time;
  private final EventDirectory events;
  private final Keyring keyring;
  private final Map<SigningKeys.Version, SigningKey> keyPairs = new ConcurrentHashMap<>();

  QueueSigningKeys(EventDirectory events, Keyring keyring, TimeSource time) {
    this.events = events;
    this.keyring = keyring;
    this.time = time;
  }

  /** May block. */
  SigningKey signingKey(EventMetadata metadata) {
    return keyPairs.computeIfAbsent(
        versionOf(metadata), version -> SigningKey.ofQueues(version.secretBytes()));
  }

  /** May block. */
  QueueRegistrationSecrets registrationSecrets(EventMetadata metadata) {
    return new QueueRegistrationSecrets(versionOf(metadata), metadata.key());
  }

  /** Returns the secret that signs requests to the organiser's SMS service. */
  WebhookSecret smsSecret(EventMetadata metadata) {
    return new WebhookSecret(
        Hmac.sign(keyring.of(metadata.workspace()).lasting(), "line texts".getBytes(UTF_8)));
  }

  /** Signs the receipt for a committed batch. */
  PlaceInLine.Receipt signReceipt(String key, SlipsLogged outcome, JoinBatch batch) {
    EventMetadata metadata = events.find(WorkspaceScope.any(), key);
    Bytes puzzle = WaitingRoomLookup.read(metadata, room -> room.settings().puzzle());
    long now = time.millis();
    JoinBatchReceipt receipt =
        new JoinBatchReceipt(
            key,
            puzzle,
            outcome.batch(),
            now,
            JoinBatchReceipt.Kind.of(outcome.late()),
            List.of(batch));
    return new PlaceInLine.Receipt(
        Base64Url.of(batch.root()), batch.people(), now, receipt.sign(signingKey(metadata)));
  }

  private SigningKeys.Version versionOf(EventMetadata metadata) {
    return keyring
        .of(metadata.workspace())
        .lastingFor(metadata.read((_, event) -> event.createdWallMillis()));
  }
}
