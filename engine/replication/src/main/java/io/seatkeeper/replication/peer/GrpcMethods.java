package io.seatkeeper.replication.peer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;

/** The gRPC method names that older builds use. Their log messages are the Raft library's. */
final class GrpcMethods {
  private static final String OWN = "seatkeeper.Peers/";
  private static final String LIBRARY = "ratis.grpc.RaftServerProtocolService/";

  private GrpcMethods() {}

  static MethodDescriptor<byte[], byte[]> descriptorOf(PeerMethod method) {
    return switch (method) {
      case ENTRIES, HEARTBEAT ->
          buildDescriptor(LIBRARY + "appendEntries", MethodType.BIDI_STREAMING);
      case SNAPSHOT_OFFER ->
          buildDescriptor(LIBRARY + "installSnapshot", MethodType.BIDI_STREAMING);
      case VOTE -> buildDescriptor(LIBRARY + "requestVote", MethodType.UNARY);
      case STAND -> buildDescriptor(LIBRARY + "startLeaderElection", MethodType.UNARY);
      default -> buildDescriptor(OWN + method.name(), MethodType.UNARY);
    };
  }

  private static MethodDescriptor<byte[], byte[]> buildDescriptor(String name, MethodType type) {
    return MethodDescriptor.newBuilder(Bytes.INSTANCE, Bytes.INSTANCE)
        .setType(type)
        .setFullMethodName(name)
        .build();
  }

  /** Messages travel as the bytes they are. */
  private enum Bytes implements MethodDescriptor.Marshaller<byte[]> {
    INSTANCE;

    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
