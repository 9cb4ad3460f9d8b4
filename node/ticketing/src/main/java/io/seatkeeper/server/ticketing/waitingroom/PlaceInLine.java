package io.seatkeeper.server.ticketing.waitingroom;

import io.seatkeeper.server.json.ApiDoc;

/**
 * What somebody gets who has joined a line: with the secret behind the slip it is all that is
 * needed to come in. The node forgets it.
 *
 * @param batch the batch with which the slip joined
 * @param leaf its number in the batch
 * @param path the hashes that prove it, in base64url
 * @param before how many had joined before the batch
 * @param late whether the draw was over: the place is then {@code before + leaf}
 */
public record PlaceInLine(
    int batch, int leaf, String path, long before, boolean late, Receipt receipt) {

  /** What the node has signed of a batch: it proves the place, also against the organiser. */
  public record Receipt(
      @ApiDoc("Of the batch's tree, in base64url.") String root,
      @ApiDoc("How many are in the batch.") int people,
      @ApiDoc("By the node's clock, since 1970.") long atMillis,
      @ApiDoc("By the key of the draw, in base64url.") String signature) {}
}
