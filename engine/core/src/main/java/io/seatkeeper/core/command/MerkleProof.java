package io.seatkeeper.core.command;

/**
 * Proves that a hashed entry is in the queue.
 *
 * @param batch the batch with which it joined, counted from 0
 * @param leaf its number in the batch, from 0
 * @param path the hashes beside its way up the batch's tree, one after the other
 */
public record MerkleProof(int batch, int leaf, Bytes path) {}
