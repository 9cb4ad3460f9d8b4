package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's Raft server, with its membership in every group. */
public final class RaftNode implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(RaftNode.class);

  private static final String NO_ADDRESS = "nowhere:0";

  private final NodeIdentity identity;
  private final @Nullable ClusterConfig cluster;
  private final ClientId clientId;
  private final Path logs;
  private final VoteSendPreconditions votes;
  private final @Nullable MemberTransport transport;
  private final RaftServer server;
  private final AtomicLong callIds = new AtomicLong();

  private RaftNode(
      NodeIdentity identity,
      @Nullable ClusterConfig cluster,
      ClientId clientId,
      Path logs,
      VoteSendPreconditions votes,
      @Nullable MemberTransport transport,
      RaftServer server) {
    this.identity = identity;
    this.cluster = cluster;
    this.clientId = clientId;
    this.logs = logs;
    this.votes = votes;
    this.transport = transport;
    this.server = server;
  }

  /**
   * Makes the server; {@link #start} opens its logs.
   *
   * @param network null for a standalone node
   * @param stateMachines by group name; null for a log that the node does not have
   * @param voteSteps further steps to run after a vote is durable and before it is sent
   */
  public static RaftNode create(
      DataDirectory directory,
      @Nullable MemberNetwork network,
      ClientId clientId,
      Function<String, @Nullable StateMachine> stateMachines,
      NodeHealth health,
      VoteSendPreconditions.Step... voteSteps)
      throws IOException {
    NodeIdentity identity = directory.identity();
    Map<RaftGroupId, String> logs = new HashMap<>();
    identity.logs(_ -> true).forEach(name -> logs.put(groupId(identity, name), name));
    Parameters parameters = new Parameters();
    RaftProperties properties;
    VoteSendPreconditions votes =
        new VoteSendPreconditions(new VoteFlush(directory.raftFolder(), health), voteSteps);
    MemberTransport transport = null;
    if (network == null) {
      properties = RaftSettings.ofLoneNode(directory.raftFolder());
    } else {
      properties = RaftSettings.ofMember(directory.raftFolder(), network.cluster());
      transport = new MemberTransport(network, votes, logs);
      RaftMemberRpcType.configure(properties, parameters, transport);
    }
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(peerId(identity))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setStateMachineRegistry(group -> {
              String name = logs.get(group);
              StateMachine machine = name == null ? null : stateMachines.apply(name);
              if (machine == null) {
                throw new IllegalStateException(
                    "The data directory contains an unknown log: " + group);
              }
              return machine;
            })
            .setProperties(properties)
            .setParameters(parameters)
            .build();
    ClusterConfig cluster = network == null ? null : network.cluster();
    return new RaftNode(
        identity, cluster, clientId, directory.raftFolder(), votes, transport, server);
  }

  /**
   * Opens the logs that are there, and begins the founding ones that are not.
   *
   * @throws NodeStartException with a {@link ListenException} when its port cannot be listened on
   */
  public void start() throws IOException {
    if (cluster != null) {
      requirePort(cluster);
    }
    server.start();
    Set<RaftGroupId> groupIds = new HashSet<>();
    server.getGroupIds().forEach(groupIds::add);
    for (String name : identity.salesLogs()) {
      if (!groupIds.contains(groupId(identity, name))) {
        // A founder begins alone; whoever joins is told by the leader who else there is.
        createLog(name, identity.isFounder() ? List.of(self()) : List.of());
      }
    }
  }

  /** Begins a log that is not there yet, with its first members as far as they are known. */
  public void createLog(String name, List<RaftPeer> members) throws IOException {
    RaftGroupId log = groupId(identity, name);
    boolean isJoining = members.isEmpty();
    if (!isJoining) {
      InitialRaftConfiguration.write(logs, log, members);
    }
    RaftClientReply reply =
        server.groupManagement(
            GroupManagementRequest.newAdd(
                clientId,
                server.getId(),
                nextCallId(),
                RaftGroup.valueOf(log, members),
                isJoining));
    if (!reply.isSuccess()) {
      throw new IOException("The log " + name + " cannot be started", reply.getException());
    }
  }

  /** Fails before the logs are opened, with a message for the operator. */
  private static void requirePort(ClusterConfig cluster) {
    try (ListenCheck check = new ListenCheck()) {
      check.reserve(cluster.listenHost(), cluster.port(), "'cluster.address' or 'cluster.listen'");
    } catch (ListenException e) {
      throw new NodeStartException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Not available on a standalone node. */
  public RaftMemberRpcClient rpcClient() {
    return Objects.requireNonNull(transport).rpcClient();
  }

  /**
   * Sends the commit index to followers at once if no entry will carry it. The next heartbeat may
   * be a quarter of a second away.
   */
  public void notifyCommitted(RaftGroupId log, long index) {
    if (transport != null) {
      transport.notifyCommitted(log, index);
    }
  }

  public long voteRequestCount(String name) {
    return votes.voteRequestCount(groupId(name));
  }

  /** This node's id and advertised address. */
  public RaftPeer self() {
    return peer(peerId(identity).toString(), cluster == null ? NO_ADDRESS : cluster.address());
  }

  public static RaftPeer peer(String id, String address) {
    return RaftPeer.newBuilder().setId(id).setAddress(address).build();
  }

  public ClientId clientId() {
    return clientId;
  }

  public RaftServer server() {
    return server;
  }

  public long nextCallId() {
    return callIds.decrementAndGet();
  }

  static RaftPeerId peerId(NodeIdentity identity) {
    return RaftPeerId.valueOf(identity.node().toString());
  }

  public RaftGroupId groupId(String group) {
    return groupId(identity, group);
  }

  private static RaftGroupId groupId(NodeIdentity identity, String group) {
    return RaftGroupId.valueOf(identity.groupId(group));
  }

  @Override
  public void close() throws IOException {
    try {
      server.close();
    } finally {
      votes.close();
    }
  }

  /** Closes the logs on another thread, because on a failed node that may hang or throw. */
  public void closeInBackground() {
    Thread.ofPlatform()
        .name("log-closer")
        .daemon()
        .start(() -> {
          try {
            close();
          } catch (IOException | RuntimeException e) {
            LOGGER.warn("Could not close the logs of the failed node", e);
          }
        });
  }
}
