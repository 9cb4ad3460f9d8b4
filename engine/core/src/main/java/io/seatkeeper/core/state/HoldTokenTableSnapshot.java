package io.seatkeeper.core.state;

/**
 * A copy of all hold tokens, for snapshots: parallel arrays in no particular order, and one array
 * of their holdings.
 *
 * @param ended whether each was ended before its deadline
 * @param holdingCounts the number of each token's consecutive entries in {@code holdings}
 * @param holdings event, object and quantity of each holding
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record HoldTokenTableSnapshot(
    long[] tokens,
    long[] deadlines,
    boolean[] ended,
    String[] workspaces,
    String[] buyers,
    TokenLifecycle[] uses,
    int[] holdingCounts,
    int[] holdings) {

  static HoldTokenTableSnapshot ofSize(int tokens, int holdingNumbers) {
    return new HoldTokenTableSnapshot(
        new long[tokens],
        new long[tokens],
        new boolean[tokens],
        new String[tokens],
        new String[tokens],
        new TokenLifecycle[tokens],
        new int[tokens],
        new int[holdingNumbers]);
  }
}
