package io.seatkeeper.server.workspace.golive;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.keys.BuyerSecrets;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.keys.StoredSigningKey;

/** The commands that create a workspace, at the first start or on going live. */
public final class NewWorkspace {
  private static final int ORIGINAL_SECRET_BYTES = 32;

  private NewWorkspace() {}

  /** Applies a command to the catalogue. */
  @FunctionalInterface
  public interface Catalogue {
    void submit(Command command) throws InterruptedException;
  }

  /**
   * The command that creates the workspace itself.
   *
   * @param seals whether the feature version has sealed secrets. Otherwise the workspace signs with
   *     the value in this command
   */
  public static CreateWorkspace createCommand(WorkspaceKeys keys, boolean seals) {
    return new CreateWorkspace(
        keys.workspace(),
        keys.mode(),
        WorkspaceKeys.storedHash(keys.secretKey(), seals),
        WorkspaceKeys.storedHash(keys.publicKey(), seals),
        Bytes.copyOf(
            SealingKeys.randomBytes(seals ? SigningKeys.SALT_BYTES : ORIGINAL_SECRET_BYTES)));
  }

  /** Stores the first signing key, unless there is one, and then the owner key's buyer secret. */
  public static void storeKeys(
      Keyring keyring, WorkspaceKeys keys, long nowMillis, Catalogue catalogue)
      throws InterruptedException {
    keyring.refresh();
    if (!keyring.stored().seals()) {
      return;
    }
    String workspace = keys.workspace();
    if (!keyring.of(workspace).canSign()) {
      StoredSigningKey first =
          keyring.newVersion(
              workspace, nowMillis, false, secret -> SigningKey.ofTickets(secret).publicKeyText());
      catalogue.submit(first.activated().storeCommand(workspace));
      keyring.refresh();
    }
    String verifier = WorkspaceKeys.storedHash(keys.secretKey(), true);
    if (keyring.lacksBuyerSecret(verifier)) {
      catalogue.submit(
          BuyerSecrets.storeCommand(
              workspace, verifier, keyring.seal(WorkspaceKeys.hash(keys.secretKey()))));
      keyring.refresh();
    }
  }
}
