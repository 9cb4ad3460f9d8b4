package io.seatkeeper.server.sales.waitingroom.draw;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.retry.RetryPolicy;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches rounds from beacons and accepts only those signed with their keys. */
public final class DrandClient {

  private static final Logger LOG = LoggerFactory.getLogger(DrandClient.class);
  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(4));
  private static final long CHECK_MILLIS = 1000;
  private static final int TRIES_A_WARNING = 5;

  private final TimeSource time;
  private final WebhookClient webhookClient;

  public DrandClient(WebhookClient webhookClient, TimeSource time) {
    this.time = time;
    this.webhookClient = webhookClient;
  }

  /**
   * Waits for a round; null when it is not wanted any more.
   *
   * @param relays base URLs. None has to be trusted, because the signature is verified
   */
  byte @Nullable [] awaitRound(
      DrandBeacon beacon, List<String> relays, long round, BooleanSupplier wanted)
      throws InterruptedException {
    int tries = 0;
    while (wanted.getAsBoolean()) {
      long earlyMillis = beacon.wallMillisOf(round) - time.millis();
      if (earlyMillis > 0) {
        time.sleep(Duration.ofMillis(Math.min(earlyMillis, CHECK_MILLIS)));
        continue;
      }
      for (String relay : relays) {
        byte[] value = parseSignature(webhookClient.fetch(relay + "/public/" + round));
        if (beacon.isValidSignature(round, value)) {
          return value;
        }
      }
      if (++tries % TRIES_A_WARNING == 0) {
        LOG.warn(
            "Waiting rooms: a draw is waiting for round {} of the beacon {}. Make it reachable"
                + " from this node, or turn the beacon off",
            round,
            beacon.url());
      }
      time.sleep(RETRIES.delay(tries));
    }
    return null;
  }

  private static byte[] parseSignature(String response) {
    try {
      return HexFormat.of()
          .parseHex(String.valueOf(new JsonObject(response).getValue("signature")));
    } catch (DecodeException | IllegalArgumentException _) {
      return new byte[0];
    }
  }
}
