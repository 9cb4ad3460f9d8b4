package io.seatkeeper.replication.peer;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;

/** The caller's end of a connection that carries frames. */
final class FrameCarrier extends SimpleChannelInboundHandler<Frame> implements Carrier {
  private static final long GREETING_SECONDS = 5;

  private final Channel channel;
  private final Listener listener;

  private FrameCarrier(Channel channel, Listener listener) {
    this.channel = channel;
    this.listener = listener;
  }

  /**
   * Greets the other end of a new connection.
   *
   * @param older what is taken in the place of this connection for an older build
   */
  static CompletableFuture<Carrier> greet(
      Channel channel, Listener listener, Supplier<Carrier> older) {
    CompletableFuture<Carrier> greeted = new CompletableFuture<>();
    Future<?> late =
        channel
            .eventLoop()
            .schedule(
                () -> greeted.completeExceptionally(new TimeoutException()),
                GREETING_SECONDS,
                TimeUnit.SECONDS);
    channel.pipeline().addLast(new Answer(greeted, listener, older));
    var _ = channel.writeAndFlush(Greeting.call());
    return greeted.whenComplete(
        (carrier, _) -> {
          late.cancel(false);
          if (!(carrier instanceof FrameCarrier)) {
            var _ = channel.close();
          }
        });
  }

  @Override
  public void send(int id, PeerMethod method, byte[] request, long deadlineMillis) {
    new Frame(id, method.number(), request).writeTo(channel);
  }

  @Override
  public void close() {
    var _ = channel.close();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Frame answer) {
    listener.heard(answer);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    listener.ended(hungUp());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    listener.ended(failure);
  }

  private static IOException hungUp() {
    return new IOException("it has closed the connection");
  }

  /** Reads the answer to the greeting. */
  private static final class Answer extends ByteToMessageDecoder {
    private final CompletableFuture<Carrier> greeted;
    private final Listener listener;
    private final Supplier<Carrier> older;

    Answer(CompletableFuture<Carrier> greeted, Listener listener, Supplier<Carrier> older) {
      this.greeted = greeted;
      this.listener = listener;
      this.older = older;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (greeted.isDone()) {
        in.skipBytes(in.readableBytes());
        return;
      }
      switch (Greeting.ofCalled(in)) {
        case NOT_KNOWN_YET -> {}
        case FRAMES -> {
          FrameCarrier carrier = new FrameCarrier(context.channel(), listener);
          context.pipeline().addLast(new Frame.Reader(), carrier).remove(this);
          greeted.complete(carrier);
        }
        case GRPC -> greeted.complete(older.get());
        case OTHER ->
            greeted.completeExceptionally(
                new ProtocolException("what listens there is no port for nodes"));
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
      super.channelInactive(context);
      greeted.completeExceptionally(hungUp());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      greeted.completeExceptionally(failure);
    }
  }
}
