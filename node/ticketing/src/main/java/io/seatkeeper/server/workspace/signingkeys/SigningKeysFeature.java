package io.seatkeeper.server.workspace.signingkeys;

import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.placement.WorkspacePropagation;
import java.time.Duration;

/** Wires the rotation and maintenance of signing keys. Its tasks also run in a quarantine. */
public final class SigningKeysFeature extends ApiFeature {
  private static final long EVERY_MILLIS = 500;
  private static final Duration STARTUP_POLL = Duration.ofMillis(100);
  private static final Duration STARTUP_WAIT = Duration.ofSeconds(10);

  private final Keyring keyring;
  private final SealingKeyExchange exchange;
  private final KeyMaintenance maintenance;
  private final TimeSource time;

  public SigningKeysFeature(
      ApiContext context, ApiKeyCache keys, WorkspacePropagation propagation) {
    keyring = context.keyring();
    time = context.time();
    exchange = new SealingKeyExchange(keyring, context.workers(), context.cells());
    KeyRotation rotation =
        new KeyRotation(
            keyring, context.catalogue(), context.dispatcher(), propagation, context.cells(), time);
    maintenance =
        new KeyMaintenance(
            keyring,
            keys,
            rotation,
            context.catalogue(),
            context.dispatcher(),
            context.cells(),
            time);
    addRoutes(
        new SigningKeyEndpoints(keyring, rotation, context.catalogue(), context.personalData())
            .routes());
    scheduleEvery(EVERY_MILLIS, "sealing-keys", exchange::fetchMissing);
    scheduleEvery(EVERY_MILLIS, "signing-keys", maintenance::run);
  }

  /** Gives a starting node some time to get its keys, so that its first requests do not fail. */
  public void awaitKeys() {
    long beganNanos = time.nanos();
    try {
      while (true) {
        keyring.refresh();
        PeriodicTask.runLoggingFailure("sealing-keys", exchange::fetchMissing);
        PeriodicTask.runLoggingFailure("signing-keys", maintenance::run);
        if (time.nanos() - beganNanos > STARTUP_WAIT.toNanos()
            || keyring.stored().workspaces().stream()
                .allMatch(workspace -> keyring.of(workspace.view().workspace()).canSign())) {
          return;
        }
        time.sleep(STARTUP_POLL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("The start was interrupted.", e);
    }
  }
}
