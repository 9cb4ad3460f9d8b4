package io.seatkeeper.replication.raft;

import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/** Tells when a leader's stream of entries breaks off: the first sign that its process is gone. */
final class BrokenStreams implements ServerInterceptor {
  private volatile Runnable told = () -> {};

  void tell(Runnable listener) {
    told = listener;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    ServerCall.Listener<Q> listener = next.startCall(call, headers);
    String entries = RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName();
    if (!call.getMethodDescriptor().getFullMethodName().equals(entries)) {
      return listener;
    }
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onCancel() {
        told.run();
        super.onCancel();
      }
    };
  }
}
