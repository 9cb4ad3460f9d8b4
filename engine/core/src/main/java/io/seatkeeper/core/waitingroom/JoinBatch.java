package io.seatkeeper.core.waitingroom;

import io.seatkeeper.core.command.Bytes;

/**
 * A batch of visitors who joined a waiting room together.
 *
 * @param root of the tree of their slips
 * @param people how many they are
 */
public record JoinBatch(Bytes root, int people) {}
