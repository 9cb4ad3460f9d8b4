package io.seatkeeper.simulation.cluster;

import io.seatkeeper.simulation.workload.SeededRandom;

/**
 * The rate of each kind of fault in one simulation; 0 means never. Each seed has its own rates, so
 * a run may have few faults of one kind and many of another.
 *
 * @param requestsLost requests in a hundred that never arrive
 * @param answersLost answers in a hundred that are never heard
 * @param doubled requests in a hundred that arrive twice
 * @param late requests in a hundred that arrive much later
 * @param election the leader changes once in so many rounds
 * @param kill a machine dies once in so many rounds
 * @param pause a machine stands still once in so many rounds
 * @param jump a machine's wall clock jumps once in so many rounds
 * @param snapshot a replica takes a snapshot once in so many rounds
 * @param lag entries that a follower applies in one round, at most
 * @param batch requests in one entry, at most
 */
record FaultRates(
    int requestsLost,
    int answersLost,
    int doubled,
    int late,
    int election,
    int kill,
    int pause,
    int jump,
    int snapshot,
    int lag,
    int batch) {

  static FaultRates of(SeededRandom random) {
    return new FaultRates(
        random.chance(70) ? random.between(1, 8) : 0,
        random.chance(80) ? random.between(1, 10) : 0,
        random.chance(70) ? random.between(1, 8) : 0,
        random.chance(70) ? random.between(1, 8) : 0,
        random.chance(85) ? random.between(60, 600) : 0,
        random.chance(85) ? random.between(200, 1500) : 0,
        random.chance(70) ? random.between(100, 800) : 0,
        random.chance(70) ? random.between(100, 800) : 0,
        random.between(150, 800),
        random.between(1, 8),
        random.between(1, 6));
  }
}
