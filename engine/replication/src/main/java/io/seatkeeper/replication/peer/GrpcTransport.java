package io.seatkeeper.replication.peer;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/** Sends calls to an older build, each as a gRPC call with one message. */
final class GrpcTransport implements PeerTransport {
  private final String address;
  private final @Nullable SslContext tls;
  private final EventLoop loop;
  private final Listener listener;

  /** Runs all gRPC code, because loading its classes is slow. */
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("older-peer").daemon().factory());

  private @Nullable ManagedChannel channel;

  GrpcTransport(String address, @Nullable SslContext tls, EventLoop loop, Listener listener) {
    this.address = address;
    this.tls = tls;
    this.loop = loop;
    this.listener = listener;
  }

  @Override
  public void send(int id, PeerMethod method, byte[] request, long deadlineMillis) {
    PeerThreads.offer(thread, () -> call(id, GrpcMethods.of(method), request, deadlineMillis));
  }

  private void call(
      int id, MethodDescriptor<byte[], byte[]> method, byte[] request, long deadlineMillis) {
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(deadlineMillis, TimeUnit.MILLISECONDS);
    ClientCall<byte[], byte[]> call = channel().newCall(method, options);
    boolean stream = !method.getType().clientSendsOneMessage();
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] answer) {
            tell(new PeerFrame(id, PeerFrame.ANSWERED, answer));
            if (stream) {
              // Not earlier: the Raft library does not answer on a stream that has ended.
              PeerThreads.offer(thread, call::halfClose);
            }
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            closed(id, status);
          }
        },
        new Metadata());
    call.request(2);
    call.sendMessage(request);
    if (!stream) {
      call.halfClose();
    }
  }

  private void closed(int id, Status status) {
    String words = status.getCode() + ": " + status.getDescription();
    switch (status.getCode()) {
      case OK, DEADLINE_EXCEEDED -> {}
      case FAILED_PRECONDITION ->
          tell(PeerFrame.saying(id, PeerFrame.REFUSED, String.valueOf(status.getDescription())));
      // It may come back with a newer build: the next connection finds that out.
      case UNAVAILABLE -> PeerThreads.offer(loop, () -> listener.ended(status.asException()));
      default -> tell(PeerFrame.saying(id, PeerFrame.FAILED, words));
    }
  }

  private void tell(PeerFrame answer) {
    PeerThreads.offer(loop, () -> listener.heard(answer));
  }

  private ManagedChannel channel() {
    if (channel == null) {
      NettyChannelBuilder builder =
          NettyChannelBuilder.forTarget(address)
              .maxInboundMessageSize(PeerFrame.MAX_BYTES)
              .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, PeerDialler.CONNECT_MILLIS)
              .directExecutor();
      channel = (tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build();
    }
    return channel;
  }

  @Override
  public void close() {
    PeerThreads.offer(
        thread,
        () -> {
          if (channel != null) {
            channel.shutdownNow();
          }
        });
    thread.shutdown();
  }
}
