package io.seatkeeper.core.command;

/**
 * An idempotency key as stored in the log.
 *
 * <p>The identity is the first 128 bits of a SHA-256 of credential and key; the digest is the first
 * 128 bits of a SHA-256 of method, path and body. The same identity with a different digest is
 * rejected.
 */
public record RequestKey(long identityHigh, long identityLow, long digestHigh, long digestLow) {}
