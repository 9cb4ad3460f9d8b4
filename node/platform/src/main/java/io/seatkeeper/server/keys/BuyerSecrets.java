package io.seatkeeper.server.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The secrets with which shops sign their buyers: the SHA-256 of each owner key. The workspace
 * therefore stores another hash of such a key, a <em>verifier</em>, and this one only sealed, in a
 * document named after the verifier. Keys from before feature version 31 have no verifier.
 */
public final class BuyerSecrets {
  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "buyersecret/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.SKIP_KEYS,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  /** Begins every verifier. The engine stores keys as 64 hexadecimal digits. */
  public static final String VERIFIER_PREFIX = "5ea1ed5ea1ed";

  private BuyerSecrets() {}

  public static boolean isVerifier(String storedHash) {
    return storedHash.startsWith(VERIFIER_PREFIX);
  }

  /** The stored secret of each owner key by its stored hash, in order; empty if it is missing. */
  static Map<String, String> of(ShardView catalogue, WorkspaceView workspace) {
    Map<String, String> secrets = new LinkedHashMap<>();
    for (WorkspaceKey key : workspace.keys()) {
      if (key.isOwnerKey()) {
        StoredDocument document =
            catalogue.indexes().residentDocument(workspace.workspace(), KIND.prefix() + key.hash());
        String text = document == null ? "" : new String(document.bytes().toArray(), UTF_8);
        secrets.put(key.hash(), isVerifier(key.hash()) ? text : key.hash());
      }
    }
    return secrets;
  }

  /** The commands that remove the secrets of keys that no longer exist. */
  public static List<RemoveDocument> removalsOfRevoked(ShardView catalogue) {
    List<RemoveDocument> removals = new ArrayList<>();
    for (WorkspaceView workspace : catalogue.workspaces()) {
      for (StoredDocument document :
          catalogue.indexes().residentDocuments(workspace.workspace(), KIND.prefix())) {
        if (workspace.keys().stream().noneMatch(key -> document.name().endsWith(key.hash()))) {
          removals.add(
              new RemoveDocument(document.workspace(), document.name(), document.revision()));
        }
      }
    }
    return removals;
  }

  public static StoreDocument storeCommand(String workspace, String verifier, String sealedSecret) {
    return new StoreDocument(
        workspace,
        KIND.prefix() + verifier,
        DocumentCommand.ANY_REVISION,
        Bytes.copyOf(sealedSecret.getBytes(UTF_8)));
  }
}
