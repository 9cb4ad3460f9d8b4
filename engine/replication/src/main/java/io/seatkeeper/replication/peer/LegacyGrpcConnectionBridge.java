package io.seatkeeper.replication.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalChannel;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * Passes connections from older builds to an in-process gRPC server, which starts on the first such
 * connection.
 */
final class LegacyGrpcConnectionBridge implements AutoCloseable {
  private final PeerService service;
  private final Executor aside;
  private @Nullable GrpcServer server;
  private boolean closed;

  LegacyGrpcConnectionBridge(PeerService service, Executor aside) {
    this.service = service;
    this.aside = aside;
  }

  ChannelInboundHandlerAdapter newRelay() {
    return new Relay();
  }

  private synchronized SocketAddress ensureServerAddress() {
    try {
      if (closed) {
        throw new ClosedChannelException();
      }
      if (server == null) {
        server = new GrpcServer(service, aside);
      }
      return server.address();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (server != null) {
      server.close();
    }
  }

  /** The caller's side. It reads no more until the server's side is there. */
  private final class Relay extends ChannelInboundHandlerAdapter {
    private final Queue<Object> early = new ArrayDeque<>();
    private @Nullable Channel inner;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      context.channel().config().setAutoRead(false);
      var _ =
          CompletableFuture.supplyAsync(LegacyGrpcConnectionBridge.this::ensureServerAddress, aside)
              .thenAcceptAsync(address -> connect(context, address), context.executor())
              .exceptionally(
                  failure -> {
                    PeerPort.closeConnection(context, failure);
                    return null;
                  });
    }

    private void connect(ChannelHandlerContext context, SocketAddress address) {
      Channel caller = context.channel();
      ChannelFuture attempt =
          new Bootstrap()
              .group(caller.eventLoop())
              .channel(LocalChannel.class)
              .handler(new ReturnRelay(caller))
              .connect(address);
      var _ =
          attempt.addListener(
              done -> {
                if (done.isSuccess() && caller.isActive()) {
                  begin(caller, attempt.channel());
                } else {
                  var _ = attempt.channel().close();
                  var _ = caller.close();
                }
              });
    }

    private void begin(Channel caller, Channel connected) {
      inner = connected;
      while (!early.isEmpty()) {
        var _ = connected.writeAndFlush(early.remove());
      }
      caller.config().setAutoRead(true);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      if (inner == null) {
        early.add(bytes);
      } else {
        var _ = inner.writeAndFlush(bytes);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      early.forEach(ReferenceCountUtil::release);
      early.clear();
      if (inner != null) {
        var _ = inner.close();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      PeerPort.closeConnection(context, failure);
    }
  }

  /** The server's side. HTTP/2 itself keeps it from sending more than the caller takes. */
  private static final class ReturnRelay extends ChannelInboundHandlerAdapter {
    private final Channel caller;

    ReturnRelay(Channel caller) {
      this.caller = caller;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      var _ = caller.writeAndFlush(bytes);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      var _ = caller.close();
    }
  }
}
