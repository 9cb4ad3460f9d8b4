package io.seatkeeper.replication.peer;

import io.seatkeeper.replication.ClusterConfig;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections: resolves the host, connects, performs the handshake and sends the greeting.
 */
record PeerDialler(PeerThreads threads, @Nullable SslContext tls) {
  private static final int CONNECT_MILLIS = 1_000;

  /**
   * Connects to an address. To be called on the connections' thread.
   *
   * @return completes on that thread, also where the host is not found
   */
  CompletableFuture<FrameTransport> dial(String address, FrameTransport.Listener listener) {
    return CompletableFuture.supplyAsync(() -> resolve(address), threads.blockingExecutor())
        .whenCompleteAsync((_, _) -> {}, threads.eventLoop())
        .thenCompose(this::connect)
        .thenCompose(channel -> handshake(channel, address, listener));
  }

  /** Not cached: a restarted node's name may resolve to another address. */
  private static List<InetSocketAddress> resolve(String address) {
    int port = ClusterConfig.port(address);
    try {
      return Stream.of(InetAddress.getAllByName(ClusterConfig.host(address)))
          .map(host -> new InetSocketAddress(host, port))
          .toList();
    } catch (UnknownHostException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Tries the addresses of a host one after the other. */
  private CompletableFuture<Channel> connect(List<InetSocketAddress> addresses) {
    CompletableFuture<Channel> result = new CompletableFuture<>();
    ChannelFuture attempt =
        new Bootstrap()
            .group(threads.eventLoop())
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(addresses.getFirst());
    var _ =
        attempt.addListener(future -> {
          if (future.isSuccess()) {
            result.complete(attempt.channel());
          } else {
            result.completeExceptionally(future.cause());
          }
        });
    return addresses.size() == 1
        ? result
        : result.exceptionallyCompose(_ -> connect(addresses.subList(1, addresses.size())));
  }

  private CompletableFuture<FrameTransport> handshake(
      Channel channel, String address, FrameTransport.Listener listener) {
    if (tls != null) {
      SslHandler handshake =
          tls.newHandler(channel.alloc(), ClusterConfig.host(address), ClusterConfig.port(address));
      SSLParameters parameters = handshake.engine().getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      handshake.engine().setSSLParameters(parameters);
      channel.pipeline().addLast(handshake);
    }
    return FrameTransport.handshake(channel, listener);
  }
}
