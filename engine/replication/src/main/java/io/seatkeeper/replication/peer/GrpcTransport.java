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
    PeerThreads.tryExecute(
        thread, () -> call(id, GrpcMethods.descriptorOf(method), request, deadlineMillis));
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
            deliverResponse(new PeerFrame(id, PeerFrame.OK, answer));
            if (stream) {
              // Not earlier: the Raft library does not answer on a stream that has ended.
              PeerThreads.tryExecute(thread, call::halfClose);
            }
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            onCallClosed(id, status);
          }
        },
        new Metadata());
    call.request(2);
    call.sendMessage(request);
    if (!stream) {
      call.halfClose();
    }
  }

  private void onCallClosed(int id, Status status) {
    String words = status.getCode() + ": " + status.getDescription();
    switch (status.getCode()) {
      case OK, DEADLINE_EXCEEDED -> {}
      case FAILED_PRECONDITION ->
          deliverResponse(
              PeerFrame.ofText(id, PeerFrame.REJECTED, String.valueOf(status.getDescription())));
      // It may come back with a newer build: the next connection finds that out.
      case UNAVAILABLE ->
          PeerThreads.tryExecute(loop, () -> listener.onClosed(status.asException()));
      default -> deliverResponse(PeerFrame.ofText(id, PeerFrame.FAILED, words));
    }
  }

  private void deliverResponse(PeerFrame answer) {
    PeerThreads.tryExecute(loop, () -> listener.onResponse(answer));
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
    PeerThreads.tryExecute(
        thread,
        () -> {
          if (channel != null) {
            channel.shutdownNow();
          }
        });
    thread.shutdown();
  }
}
