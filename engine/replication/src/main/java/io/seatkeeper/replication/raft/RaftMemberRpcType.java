package io.seatkeeper.replication.raft;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;

/** Makes the Raft library use a {@link MemberTransport}. Named in the log's properties. */
public final class RaftMemberRpcType implements RpcType {
  private static final String TRANSPORT = "seatkeeper.transport";

  static void configure(
      RaftProperties properties, Parameters parameters, MemberTransport transport) {
    properties.set(RaftConfigKeys.Rpc.TYPE_KEY, RaftMemberRpcType.class.getName());
    parameters.put(TRANSPORT, transport, MemberTransport.class);
  }

  @Override
  public String name() {
    return "MEMBER";
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return parameters.getNonNull(TRANSPORT, MemberTransport.class);
  }
}
