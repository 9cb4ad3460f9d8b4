package io.seatkeeper.replication.peer;

import java.io.IOException;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.DefaultEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalAddress;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalServerChannel;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;

/**
 * The gRPC server for older builds. It has no port: {@link LegacyGrpcConnectionBridge} passes
 * connections to it.
 */
final class GrpcServer implements AutoCloseable {
  /** Older builds ping while they wait, which a gRPC server forbids by default. */
  private static final long LEAST_PING_SECONDS = 1;

  private final LocalAddress address = new LocalAddress("peers-" + UUID.randomUUID());
  private final EventLoopGroup loop =
      new DefaultEventLoopGroup(1, new DefaultThreadFactory("older-peers", true));
  private final PeerService service;
  private final Server server;

  GrpcServer(PeerService service, Executor aside) throws IOException {
    this.service = service;
    this.server =
        NettyServerBuilder.forAddress(address)
            .channelType(LocalServerChannel.class)
            .bossEventLoopGroup(loop)
            .workerEventLoopGroup(loop)
            // A connection inside the process has no such option.
            .withChildOption(ChannelOption.SO_KEEPALIVE, null)
            .executor(aside)
            .addServices(services())
            .maxInboundMessageSize(PeerFrame.MAX_BYTES)
            .permitKeepAliveTime(LEAST_PING_SECONDS, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            .build()
            .start();
  }

  SocketAddress address() {
    return address;
  }

  private List<ServerServiceDefinition> services() {
    Map<String, ServerServiceDefinition.Builder> services = new HashMap<>();
    for (PeerMethod method : PeerMethod.values()) {
      // For older builds a heartbeat is a call without entries.
      if (method != PeerMethod.HEARTBEAT) {
        MethodDescriptor<byte[], byte[]> named = GrpcMethods.descriptorOf(method);
        services
            .computeIfAbsent(named.getServiceName(), ServerServiceDefinition::builder)
            .addMethod(
                named, ServerCalls.asyncBidiStreamingCall(answers -> new Call(method, answers)));
      }
    }
    return services.values().stream().map(ServerServiceDefinition.Builder::build).toList();
  }

  @Override
  public void close() {
    server.shutdownNow();
    var _ = loop.shutdownGracefully();
  }

  /** Handles the messages of one call in their order. The first that fails ends the call. */
  private final class Call implements StreamObserver<byte[]> {
    private final PeerMethod method;
    private final StreamObserver<byte[]> answers;

    /** Completes when all responses so far are sent, with whether the call continues. */
    private CompletableFuture<Boolean> open = CompletableFuture.completedFuture(true);

    Call(PeerMethod method, StreamObserver<byte[]> answers) {
      this.method = method;
      this.answers = answers;
    }

    @Override
    public void onNext(byte[] request) {
      open =
          open.thenCombine(
              service.respond(0, method, request), (goesOn, answer) -> goesOn && send(answer));
    }

    private boolean send(PeerFrame answer) {
      if (answer.kind() == PeerFrame.OK) {
        answers.onNext(answer.bytes());
        return true;
      }
      Status status =
          answer.kind() == PeerFrame.REJECTED ? Status.FAILED_PRECONDITION : Status.INTERNAL;
      answers.onError(status.withDescription(answer.text()).asRuntimeException());
      return false;
    }

    @Override
    public void onError(Throwable failure) {
      // The caller has gone.
    }

    @Override
    public void onCompleted() {
      var _ =
          open.thenAccept(
              goesOn -> {
                if (goesOn) {
                  answers.onCompleted();
                }
              });
    }
  }
}
