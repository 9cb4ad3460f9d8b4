package io.seatkeeper.replication.peer;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFutureListener;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;

/**
 * Relays a connection to a loopback port, with backpressure. Other cells' HTTP requests arrive this
 * way, so they need no port or certificates of their own.
 */
final class HttpRelay extends ChannelInboundHandlerAdapter {
  private final int port;
  private final Queue<Object> early = new ArrayDeque<>();

  HttpRelay(int port) {
    this.port = port;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    Channel caller = context.channel();
    caller.config().setAutoRead(false);
    ChannelFuture attempt =
        new Bootstrap()
            .group(caller.eventLoop())
            .channel(NioSocketChannel.class)
            .handler(new Pipe(caller))
            .connect(InetAddress.getLoopbackAddress(), port);
    var _ =
        attempt.addListener(future -> {
          Channel server = attempt.channel();
          if (future.isSuccess() && caller.isActive()) {
            while (!early.isEmpty()) {
              var _ = server.writeAndFlush(early.remove());
            }
            context.pipeline().addLast(new Pipe(server)).remove(this);
            caller.config().setAutoRead(true);
          } else {
            var _ = server.close();
            var _ = caller.close();
          }
        });
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    early.add(bytes);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    early.forEach(ReferenceCountUtil::release);
    early.clear();
  }

  /** Copies one direction. */
  private static final class Pipe extends ChannelInboundHandlerAdapter {
    private final Channel other;

    Pipe(Channel other) {
      this.other = other;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      var _ = other.writeAndFlush(bytes);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      other.config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      var _ = other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      PeerPort.closeConnection(context, failure);
    }
  }
}
