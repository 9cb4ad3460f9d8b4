package io.seatkeeper.testbed.cli;

import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** The demo's waiting room, timed so that a user can join by hand without waiting long. */
final class DemoWaitingRoom {
  static final int USUAL_FANS = 20_000;

  /** Queued buyers poll rarely, so they share connections, as behind a proxy. */
  static final int CONNECTIONS = 2_000;

  private static final Duration UNTIL_SALE = Duration.ofSeconds(45);
  private static final Duration DRAW = Duration.ofSeconds(10);

  /** Every node computes every event's seed, and a demo's nodes share one machine's cores. */
  private static final Duration CLUSTER_DRAW = Duration.ofSeconds(1);

  private static final Duration SESSION = Duration.ofSeconds(60);

  /** For unattended runs: abandoned holds expire soon. */
  private static final Duration SHORT_SESSION = Duration.ofSeconds(10);

  private DemoWaitingRoom() {}

  /** Puts a waiting room in front of a draft, and announces when it goes on sale. */
  static void open(EventSetup setup, String event, int nodes, boolean inHaste)
      throws OnSaleException, InterruptedException {
    setup.openWaitingRoom(
        event, UNTIL_SALE.multipliedBy(2), drawTime(nodes), inHaste ? SHORT_SESSION : SESSION);
    setup.scheduleSale(event, Instant.now().plus(UNTIL_SALE));
  }

  private static Duration drawTime(int nodes) {
    return nodes > 1 ? CLUSTER_DRAW : DRAW;
  }

  static String invitationText(int fans, int nodes) {
    return String.format(
        Locale.ROOT,
        "%,d fans join the waiting room. Join it, too, on this page: the draw closes in %d seconds,"
            + " the doors open in %d.",
        fans,
        UNTIL_SALE.minus(drawTime(nodes)).toSeconds(),
        UNTIL_SALE.toSeconds());
  }
}
