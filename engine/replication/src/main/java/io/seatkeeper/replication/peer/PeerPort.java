package io.seatkeeper.replication.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.bootstrap.ServerBootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFutureListener;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInitializer;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port on which a node listens for its peers. */
public final class PeerPort implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(PeerPort.class);
  private static final long GREETING_SECONDS = 30;
  private static final String NOT_SERVING =
      "HTTP/1.1 503 Service Unavailable\r\nconnection: close\r\n\r\n";
  private static final String TO_STRANGERS = "This port is for Seatkeeper's nodes, not its API.\n";

  private final PeerThreads threads = new PeerThreads("peer-port");
  private final PeerService service;
  private final Channel listening;

  /**
   * Listens.
   *
   * @param tls null for plain text
   */
  public PeerPort(InetSocketAddress address, @Nullable SslContext tls, PeerService service)
      throws IOException {
    this.service = service;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(threads.eventLoop())
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel caller) {
                    if (tls != null) {
                      caller.pipeline().addLast(tls.newHandler(caller.alloc()));
                    }
                    caller.pipeline().addLast(new HandshakeDecoder(caller));
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      threads.close();
      throw new IOException("Cannot listen on " + address, bound.cause());
    }
    this.listening = bound.channel();
  }

  public int port() {
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  /** Frees the port and ends all connections. */
  @Override
  public void close() {
    threads.close();
  }

  /** Logs only at debug level: rejected certificates are logged where they are checked. */
  static void closeConnection(ChannelHandlerContext context, Throwable cause) {
    LOGGER.debug("The connection from {} failed", context.channel().remoteAddress(), cause);
    var _ = context.close();
  }

  private final class HandshakeDecoder extends ByteToMessageDecoder {
    private final Future<?> late;

    HandshakeDecoder(Channel caller) {
      Runnable hangUp =
          () -> {
            var _ = caller.close();
          };
      this.late = caller.eventLoop().schedule(hangUp, GREETING_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      switch (ProtocolHandshake.detectClient(in)) {
        case NOT_KNOWN_YET -> {}
        case FRAMES -> {
          var _ = context.writeAndFlush(ProtocolHandshake.serverGreeting());
          context.pipeline().addLast(new PeerFrame.Reader(), new CallHandler()).remove(this);
        }
        case OTHER -> {
          if (service.httpPort() > 0) {
            context.pipeline().addLast(new HttpRelay(service.httpPort())).remove(this);
            return;
          }
          // Other cells check the health of a node that is still starting.
          String head = in.toString(US_ASCII).startsWith("GET /health/serving ") ? NOT_SERVING : "";
          in.skipBytes(in.readableBytes());
          var _ =
              context
                  .writeAndFlush(Unpooled.copiedBuffer(head + TO_STRANGERS, US_ASCII))
                  .addListener(ChannelFutureListener.CLOSE);
        }
      }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
      late.cancel(false);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      closeConnection(context, failure);
    }
  }

  /** Handles the calls of one connection, each as soon as it can. */
  private final class CallHandler extends SimpleChannelInboundHandler<PeerFrame> {
    private boolean ofLeader;

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerFrame call) {
      PeerMethod method = PeerMethod.of(call.kind());
      ofLeader |= method != null && method.isLeaderAppend();
      Runnable task =
          () -> {
            var _ =
                service
                    .respond(call.id(), method, call.bytes())
                    .thenAccept(frame -> frame.writeTo(context.channel()));
          };
      if (method == null || method.isHandledInline()) {
        task.run();
      } else {
        threads.blockingExecutor().execute(task);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      if (ofLeader) {
        service.notifyLeaderLost();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      closeConnection(context, failure);
    }
  }
}
