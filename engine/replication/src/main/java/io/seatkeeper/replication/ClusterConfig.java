package io.seatkeeper.replication;

import io.seatkeeper.replication.placement.Locality;
import io.seatkeeper.replication.tls.TlsFiles;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's cluster configuration.
 *
 * @param name the node's name, {@code [a-z0-9][a-z0-9-]{0,31}}, unique in the cluster
 * @param locality its region and zone
 * @param address {@code host:port} where the other nodes reach it
 * @param listenHost the host it listens for them on
 * @param seeds addresses of nodes to ask when it knows no others
 * @param votes whether it may vote; a node without a vote follows the logs and answers reads
 * @param voters the number of voters in each log, at most; 1 to 7
 * @param repairAfterMillis how long a voter must be gone before another node takes its place
 * @param electionTimeoutMillis how long a leader must be silent before another one is elected
 * @param firstElectionMillis the same from the node's start until it knows a leader
 * @param tls the files it speaks TLS with; null for plain text
 */
public record ClusterConfig(
    String name,
    Locality locality,
    String address,
    String listenHost,
    List<String> seeds,
    boolean votes,
    int voters,
    long repairAfterMillis,
    long electionTimeoutMillis,
    long firstElectionMillis,
    @Nullable TlsFiles tls) {
  /** The default number of voters. */
  public static final int VOTERS = 3;

  /** The default delay before a lost voter is replaced. */
  public static final long REPAIR_AFTER_MILLIS = 300_000;

  /** The default election timeout. */
  public static final long ELECTION_TIMEOUT_MILLIS = 700;

  public ClusterConfig {
    seeds = List.copyOf(seeds);
    port(address);
  }

  /** A voting node with the defaults, in plain text. */
  public static ClusterConfig of(String name, String address, List<String> seeds) {
    String host = address.substring(0, address.lastIndexOf(':'));
    return new ClusterConfig(
        name,
        Locality.DEFAULT,
        address,
        host,
        seeds,
        true,
        VOTERS,
        REPAIR_AFTER_MILLIS,
        ELECTION_TIMEOUT_MILLIS,
        ELECTION_TIMEOUT_MILLIS,
        null);
  }

  public ClusterConfig withTls(@Nullable TlsFiles files) {
    Builder copy = new Builder();
    copy.tls = files;
    return copy.build();
  }

  public ClusterConfig standing(Locality itsLocality, boolean mayVote) {
    Builder copy = new Builder();
    copy.locality = itsLocality;
    copy.votes = mayVote;
    return copy.build();
  }

  public ClusterConfig repairingAfter(long millis) {
    Builder copy = new Builder();
    copy.repairAfterMillis = millis;
    return copy.build();
  }

  /**
   * Returns a copy with other election timeouts: until the first leader is known, and afterwards.
   */
  public ClusterConfig withElectionTimeouts(long firstMillis, long laterMillis) {
    Builder copy = new Builder();
    copy.firstElectionMillis = firstMillis;
    copy.electionTimeoutMillis = laterMillis;
    return copy.build();
  }

  /** The host of {@link #address}; IPv6 addresses without brackets. */
  public String host() {
    return host(address);
  }

  /** The host of an address; IPv6 addresses without brackets. */
  public static String host(String address) {
    String host = address.substring(0, address.lastIndexOf(':'));
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  public int port() {
    return port(address);
  }

  /** The port of an address; throws if the address is invalid. */
  public static int port(String address) {
    try {
      int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
      if (address.lastIndexOf(':') > 0 && port > 0 && port < 65_536) {
        return port;
      }
    } catch (NumberFormatException e) {
      throw invalidAddress(address);
    }
    throw invalidAddress(address);
  }

  private static IllegalArgumentException invalidAddress(String address) {
    return new IllegalArgumentException(
        "'" + address + "' is not a valid address. Use host:port, with a port from 1 to 65535.");
  }

  public String region() {
    return locality.region();
  }

  private final class Builder {
    Locality locality = locality();
    boolean votes = votes();
    long repairAfterMillis = repairAfterMillis();
    long electionTimeoutMillis = electionTimeoutMillis();
    long firstElectionMillis = firstElectionMillis();
    @Nullable TlsFiles tls = tls();

    ClusterConfig build() {
      return new ClusterConfig(
          name,
          locality,
          address,
          listenHost,
          seeds,
          votes,
          voters,
          repairAfterMillis,
          electionTimeoutMillis,
          firstElectionMillis,
          tls);
    }
  }
}
