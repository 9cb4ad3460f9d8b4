package io.seatkeeper.replication.storage;

/**
 * The reason why a node's process ended, or is about to end.
 *
 * @param reason the reason
 * @param line one line for the operator: what broke, which file, what to do; empty where nothing
 *     did
 */
public record Stop(StopReason reason, String line) {}
