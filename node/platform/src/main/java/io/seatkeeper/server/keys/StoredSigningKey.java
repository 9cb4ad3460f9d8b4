package io.seatkeeper.server.keys;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One version of a workspace's signing key, stored as the document {@code signing/ID}. These
 * documents are never removed, and only gain facts, so the cells' sets can be merged after a
 * restore.
 *
 * @param id eight random hexadecimal digits
 * @param secret sealed
 * @param ticketKey the public key that verifies its tickets, as SPKI in base64; empty if it leaves
 *     the tickets to its predecessor
 * @param fromMillis orders the versions
 * @param active false while the nodes are still learning of it: it verifies, but does not sign
 * @param ends the versions that nothing may accept any longer
 */
@io.avaje.jsonb.Json
public record StoredSigningKey(
    String id,
    String secret,
    String ticketKey,
    long fromMillis,
    boolean active,
    List<String> ends) {
  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "signing/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.SKIP_KEYS,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  /** A workspace's versions, the oldest first. */
  public static List<StoredSigningKey> listOf(ShardView catalogue, String workspace) {
    return catalogue.indexes().residentDocuments(workspace, KIND.prefix()).stream()
        .map(document -> parse(document.bytes().toArray()))
        .sorted(
            Comparator.comparingLong(StoredSigningKey::fromMillis)
                .thenComparing(StoredSigningKey::id))
        .toList();
  }

  /**
   * The ids of the versions that have ended. An end also gives up the sealing keys of the versions
   * that it names, so it includes a version that another node or cell has sealed with one
   * meanwhile.
   */
  public static Set<String> endedIds(List<StoredSigningKey> versions) {
    Set<String> ids = new HashSet<>();
    versions.forEach(version -> ids.addAll(version.ends));
    Set<String> givenUp =
        versions.stream()
            .filter(version -> ids.contains(version.id))
            .map(StoredSigningKey::sealingKeyId)
            .collect(Collectors.toSet());
    versions.stream()
        .filter(version -> givenUp.contains(version.sealingKeyId()))
        .forEach(version -> ids.add(version.id));
    return ids;
  }

  String sealingKeyId() {
    return Objects.requireNonNull(SealedText.parse(secret)).key();
  }

  public static StoredSigningKey parse(byte[] document) {
    return Json.lenientType(StoredSigningKey.class).fromJson(document);
  }

  /** Whether it is a later state of the same version. */
  public boolean supersedes(StoredSigningKey other) {
    return (active && !other.active) || ends.size() > other.ends.size();
  }

  public StoredSigningKey activated() {
    return new StoredSigningKey(id, secret, ticketKey, fromMillis, true, ends);
  }

  public StoredSigningKey ending(List<String> versions) {
    return new StoredSigningKey(id, secret, ticketKey, fromMillis, active, versions);
  }

  public StoreDocument storeCommand(String workspace) {
    byte[] json = Json.type(StoredSigningKey.class).toJsonBytes(this);
    return new StoreDocument(
        workspace, KIND.prefix() + id, DocumentCommand.ANY_REVISION, Bytes.copyOf(json));
  }
}
