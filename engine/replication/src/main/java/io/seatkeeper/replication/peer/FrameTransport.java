package io.seatkeeper.replication.peer;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;

/** The caller's end of a connection that carries frames. */
final class FrameTransport extends SimpleChannelInboundHandler<PeerFrame> {
  private static final long GREETING_SECONDS = 5;

  private final Channel channel;
  private final Listener listener;

  /** Receives responses, on the connections' thread. */
  interface Listener {
    void onResponse(PeerFrame response);

    void onClosed(Throwable cause);
  }

  private FrameTransport(Channel channel, Listener listener) {
    this.channel = channel;
    this.listener = listener;
  }

  /** Performs the protocol handshake on a new connection. */
  static CompletableFuture<FrameTransport> handshake(Channel channel, Listener listener) {
    CompletableFuture<FrameTransport> handshake = new CompletableFuture<>();
    Future<?> timeout =
        channel
            .eventLoop()
            .schedule(
                () -> handshake.completeExceptionally(new TimeoutException()),
                GREETING_SECONDS,
                TimeUnit.SECONDS);
    channel.pipeline().addLast(new HandshakeDecoder(handshake, listener));
    var _ = channel.writeAndFlush(ProtocolHandshake.clientGreeting());
    return handshake.whenComplete((transport, _) -> {
      timeout.cancel(false);
      if (transport == null) {
        var _ = channel.close();
      }
    });
  }

  void send(int id, PeerMethod method, byte[] request) {
    new PeerFrame(id, method.number(), request).writeTo(channel);
  }

  void close() {
    var _ = channel.close();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, PeerFrame response) {
    listener.onResponse(response);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    listener.onClosed(closedError());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    listener.onClosed(failure);
  }

  private static IOException closedError() {
    return new IOException("it closed the connection");
  }

  private static final class HandshakeDecoder extends ByteToMessageDecoder {
    private final CompletableFuture<FrameTransport> greeted;
    private final Listener listener;

    HandshakeDecoder(CompletableFuture<FrameTransport> greeted, Listener listener) {
      this.greeted = greeted;
      this.listener = listener;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (greeted.isDone()) {
        in.skipBytes(in.readableBytes());
        return;
      }
      switch (ProtocolHandshake.detectServer(in)) {
        case NOT_KNOWN_YET -> {}
        case FRAMES -> {
          FrameTransport transport = new FrameTransport(context.channel(), listener);
          context.pipeline().addLast(new PeerFrame.Reader(), transport).remove(this);
          greeted.complete(transport);
        }
        case OTHER ->
            greeted.completeExceptionally(
                new ProtocolException("the port is not a Seatkeeper peer port"));
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
      super.channelInactive(context);
      greeted.completeExceptionally(closedError());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      greeted.completeExceptionally(failure);
    }
  }
}
