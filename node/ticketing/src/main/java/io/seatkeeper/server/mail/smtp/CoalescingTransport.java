package io.seatkeeper.server.mail.smtp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.transport.Transport;
import org.jspecify.annotations.Nullable;

/** Vert.x's default transport, with a {@link WriteCoalescer} on each outgoing connection. */
final class CoalescingTransport extends NioTransport implements Transport {
  @Override
  public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
    ChannelFactory<? extends Channel> delegate = super.channelFactory(domainSocket);
    return () -> {
      Channel channel = delegate.newChannel();
      channel.pipeline().addFirst(new WriteCoalescer());
      return channel;
    };
  }

  @Override
  public String name() {
    return "coalescing-nio";
  }

  @Override
  public boolean available() {
    return true;
  }

  @Override
  public @Nullable Throwable unavailabilityCause() {
    return null;
  }

  @Override
  public NioTransport implementation() {
    return this;
  }
}
