package io.seatkeeper.server.auth;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;

/**
 * An API key that a caller has presented.
 *
 * @param secret whether it is a secret key, for an organiser's people and programs
 * @param role what a secret key may do
 * @param name what the key is called; empty for keys that belong to no workspace's list
 * @param keyHash what the workspace stores of the key
 * @param retryHash what its requests are remembered under: the same for all secret keys of a
 *     workspace, so that a request can be asked again with another one
 * @param tokens makes and verifies the workspace's hold tokens
 * @param buyers tells which buyers the workspace's shop has signed
 */
public record Credential(
    String workspace,
    Mode mode,
    boolean secret,
    KeyRole role,
    String name,
    String keyHash,
    String retryHash,
    HoldTokenSigner tokens,
    BuyerSignatures buyers) {
  @Override
  public String toString() {
    return (secret ? "secret" : "public") + " key of " + workspace;
  }
}
