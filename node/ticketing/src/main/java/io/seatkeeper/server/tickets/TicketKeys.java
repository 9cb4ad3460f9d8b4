package io.seatkeeper.server.tickets;

import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.tickets.TicketBodies.VerificationKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The key pairs that sign each workspace's tickets. Not for event loops. */
public final class TicketKeys {
  /** A scanner tries every key on a code that it cannot verify. */
  private static final int MAX_ENDED = 50;

  private final Keyring keyring;
  private final Map<SigningKeys.Version, SigningKey> keyPairs = new ConcurrentHashMap<>();

  public TicketKeys(Keyring keyring) {
    this.keyring = keyring;
  }

  /**
   * The key that was current when a ticket was issued, so that its code stays the same, and an
   * offline scanner knows the key. If that key is ended or lost, the next one takes its place.
   */
  SigningKey keyAt(String workspace, long issuedMillis) {
    List<SigningKeys.Version> versions =
        versionsOf(workspace).filter(SigningKeys.Version::active).toList();
    int index = 0;
    while (index + 1 < versions.size() && versions.get(index + 1).fromMillis() <= issuedMillis) {
      index++;
    }
    return keyPair(
        SigningKeys.firstThatSigns(
            Stream.concat(versions.stream().skip(index), versions.reversed().stream())));
  }

  /** The keys that scanners accept, the current one first. */
  public List<VerificationKey> accepted(String workspace) {
    List<VerificationKey> current = new ArrayList<>();
    List<VerificationKey> others = new ArrayList<>();
    for (SigningKeys.Version version :
        versionsOf(workspace).filter(candidate -> !candidate.ended()).toList().reversed()) {
      boolean isCurrent = current.isEmpty() && version.active();
      VerificationKey key = new VerificationKey(publicKey(version), !current.isEmpty());
      (isCurrent ? current : others).add(key);
    }
    return Stream.concat(current.stream(), others.stream()).toList();
  }

  /** The latest ended keys, with which a scanner tells a replaced ticket from a foreign one. */
  public List<String> ended(String workspace) {
    return versionsOf(workspace).filter(SigningKeys.Version::ended).toList().reversed().stream()
        .limit(MAX_ENDED)
        .map(this::publicKey)
        .toList();
  }

  private String publicKey(SigningKeys.Version version) {
    return version.ticketKey().isEmpty() ? keyPair(version).publicKeyText() : version.ticketKey();
  }

  private Stream<SigningKeys.Version> versionsOf(String workspace) {
    return keyring.of(workspace).versions().stream().filter(SigningKeys.Version::signsTickets);
  }

  private SigningKey keyPair(SigningKeys.Version version) {
    return keyPairs.computeIfAbsent(
        version, keyVersion -> SigningKey.ofTickets(keyVersion.secretBytes()));
  }
}
