package io.seatkeeper.replication.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerRejectedException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a cluster's nodes sign the manifest of a full backup, through the peer port. The machine that
 * makes the backup needs no sealing key.
 */
public final class BackupSigning {
  private static final Logger LOGGER = LoggerFactory.getLogger(BackupSigning.class);
  private static final String KIND = "backup-signature";
  private static final long DEADLINE_MILLIS = 8_000;

  private BackupSigning() {}

  public static void serve(WorkerPool workers, Supplier<BackupKeys> keys) {
    workers.registerHandler(
        KIND, hash -> keys.get().signManifest(new String(hash, UTF_8)).getBytes(UTF_8));
  }

  /**
   * Calls every node, because one may still lack a key.
   *
   * @return empty if the cluster has no sealing key yet
   * @throws PeerRejectedException when no node signs, and one that may have a key does not respond
   */
  public static String request(ClusterSetup cluster, String hash) {
    byte[] request = PeerWorkerPool.request(KIND, List.of(), hash.getBytes(UTF_8));
    // A node may respond under several addresses, and must count once.
    Collection<PeerStatus> nodes =
        cluster.hellos().stream()
            .collect(Collectors.toMap(PeerStatus::node, node -> node, (first, _) -> first))
            .values();
    List<CompletableFuture<byte[]>> calls =
        nodes.stream()
            .map(node ->
                cluster.peers().call(node.address(), PeerMethod.DELEGATE, request, DEADLINE_MILLIS))
            .toList();
    int version = VersionedFeature.SEALED_SECRETS.sinceVersion();
    return combine(
        calls,
        countMembers(nodes, version),
        nodes.stream().allMatch(node -> node.build().supportsVersion(version)));
  }

  /** The size of the largest log that may have sealed secrets, with its members that are down. */
  private static int countMembers(Collection<PeerStatus> nodes, int version) {
    return nodes.stream()
        .flatMap(node -> node.groups().stream())
        .filter(log -> log.featureVersion() >= version)
        .mapToInt(log -> log.peers().size())
        .max()
        .orElse(1);
  }

  /**
   * @param members how many nodes must say that they have no key
   * @param mayHaveKeys false while a node of an earlier release keeps the cluster from having any
   */
  static String combine(List<CompletableFuture<byte[]>> calls, int members, boolean mayHaveKeys) {
    Set<String> words = new TreeSet<>();
    boolean allResponded = calls.size() >= members;
    for (CompletableFuture<byte[]> call : calls) {
      try {
        words.addAll(List.of(new String(call.join(), UTF_8).split(" ", -1)));
      } catch (CompletionException e) {
        allResponded = false;
        LOGGER.debug("A node did not sign the backup: {}", NodeHealth.rootMessage(e));
      }
    }
    String signature = String.join(" ", words).strip();
    if (signature.isEmpty() && !allResponded && mayHaveKeys) {
      throw new PeerRejectedException("No node has signed the backup. Try again.");
    }
    return signature;
  }
}
