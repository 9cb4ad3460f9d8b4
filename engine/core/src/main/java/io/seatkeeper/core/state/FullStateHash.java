package io.seatkeeper.core.state;

/**
 * Computes the state hash from scratch. Defines what the hash covers, and reveals changes that the
 * incremental hash missed.
 *
 * <p>It covers everything that a response can depend on: log index, position and both times;
 * feature version, the idempotency cache's limits, the next event number and its range; the receipt
 * series; workspaces; stored documents; charts with their content; incomplete uploads of charts and
 * groups; placements; each placement group's record and parked state; each event's origin, chart,
 * name, settings, sale, prices, waiting room, version, fence and deletion, and the numbers of its
 * statuses and channels; each object's status, for-sale flag, block with reason, channel, extra
 * data and owner; each area's allotments and shares; the counts per order and buyer; each token
 * with deadline, buyer, end, lifecycle and ordered holdings; each order with its lines and payment
 * records; each cached request with its outcome and group; each archive. Storage locations (slots,
 * ring positions, internal numbers of orders and buyers) are not covered, as they may differ after
 * a restore.
 */
final class FullStateHash {
  private FullStateHash() {}

  static long compute(ShardState state) {
    long sum = state.clockHashTerm() + state.settingsHashTerm();
    sum +=
        state.catalogue().sumHashTerms()
            + state.documents().sumHashTerms()
            + state.tokens().sumHashTerms()
            + state.outcomeCache().sumHashTerms();
    sum +=
        state.placements().sumHashTerms()
            + state.groups().sumHashTerms()
            + state.orders().sumHashTerms();
    sum += state.archives().sumHashTerms();
    for (EventState event : state.events().all()) {
      sum += event.sumHashTerms();
    }
    return sum;
  }
}
