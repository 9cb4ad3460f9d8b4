package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.load.SimulatedBuyer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One buyer's purchase of two seats. */
final class Purchase {
  static final int PER_EVENT = BenchVenueLayout.SEATS / 2;

  /** Unique within a deployment. */
  final long number;

  /** The pair of seats, counted through all events. Best available uses only its event. */
  final long pair;

  final PurchaseWorkload workload;

  /** Makes the requests of a purchase over HTTP. */
  final SimulatedBuyer buyer;

  /** The seats, counted through all events, for a protocol that names them in each step. */
  long firstSeat;

  long secondSeat;

  /** The index of the current step in the steps that are being run. */
  int step;

  long stepBeganNanos;

  /** The number of responses to the current step. */
  int responses;

  /** The current step's request, which a retry sends again. */
  @Nullable LoadHttpRequest request;

  String causalToken = "";

  Purchase(long number, long pair) {
    this(number, pair, PurchaseWorkload.RANDOM);
  }

  Purchase(long number, long pair, PurchaseWorkload workload) {
    this.number = number;
    this.pair = pair;
    this.workload = workload;
    this.buyer =
        SimulatedBuyer.withPublicKey(
            HttpPurchaseProtocol.eventKey(pair), UUID.randomUUID().toString());
    this.firstSeat = 2 * pair;
    this.secondSeat = 2 * pair + 1;
  }

  String mail() {
    return "buyer." + number + "@example.org";
  }
}
