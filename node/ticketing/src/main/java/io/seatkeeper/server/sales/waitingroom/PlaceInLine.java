package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.server.json.ApiDoc;

/**
 * The result of joining a queue. Together with the secret behind the hashed queue entry, it is all
 * that is needed for admission. The node does not store it.
 *
 * @param batch the batch with which the entry joined
 * @param leaf its number in the batch
 * @param path the hashes that prove it, in base64url
 * @param before how many had joined before the batch
 * @param late whether the draw was over: the place is then {@code before + leaf}
 */
public record PlaceInLine(
    int batch, int leaf, String path, long before, boolean late, Receipt receipt) {

  /**
   * The node's signed statement about a batch. It proves the position, even against the organiser.
   */
  public record Receipt(
      @ApiDoc("The root of the batch's Merkle tree, in base64url.") String root,
      @ApiDoc("The number of people in the batch.") int people,
      @ApiDoc("The node's clock time, in milliseconds since 1970.") long atMillis,
      @ApiDoc("Signed with the draw's key, in base64url.") String signature) {}
}
