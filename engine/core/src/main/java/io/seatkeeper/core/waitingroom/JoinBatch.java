package io.seatkeeper.core.waitingroom;

import io.seatkeeper.core.command.Bytes;

/**
 * A batch of visitors who joined a waiting room together.
 *
 * @param root the Merkle root of their queue entries
 * @param people the batch size
 */
public record JoinBatch(Bytes root, int people) {}
