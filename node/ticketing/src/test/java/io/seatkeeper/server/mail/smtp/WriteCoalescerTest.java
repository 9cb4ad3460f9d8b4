package io.seatkeeper.server.mail.smtp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WriteCoalescerTest {
  private static final int LINES = 100;

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(1, LocalIoHandler.newFactory());
  private final Channel channel = new LocalChannel();
  private final CompletableFuture<String> firstFlush = new CompletableFuture<>();
  private volatile boolean broken;

  private final class Socket extends ChannelOutboundHandlerAdapter {
    private final StringBuilder written = new StringBuilder();

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      ByteBuf bytes = (ByteBuf) message;
      written.append(bytes.toString(US_ASCII));
      bytes.release();
      if (broken) {
        promise.tryFailure(new IOException("reset"));
      }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
      if (channel.isOpen()) {
        firstFlush.complete(written.toString());
      }
    }
  }

  @BeforeEach
  void register() throws InterruptedException {
    channel.pipeline().addLast(new Socket(), new WriteCoalescer());
    loop.register(channel).sync();
  }

  @AfterEach
  void close() throws InterruptedException {
    loop.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
  }

  @Test
  void shouldFlushOnceWhenEachLineWaitsForThePreviousOne() {
    loop.execute(() -> writeFrom(0));

    assertThat(firstFlush.join())
        .isEqualTo(
            IntStream.range(0, LINES)
                .mapToObj(WriteCoalescerTest::text)
                .collect(Collectors.joining()));
  }

  @Test
  void shouldFlushBeforeItCloses() throws InterruptedException {
    loop.execute(() -> {
      var _ = channel.writeAndFlush(Unpooled.copiedBuffer("QUIT", US_ASCII));
      var _ = channel.close();
    });
    channel.closeFuture().sync();

    assertThat(firstFlush).isCompletedWithValue("QUIT");
  }

  @Test
  void shouldCloseWhenAWriteFails() throws InterruptedException {
    broken = true;

    loop.execute(() -> writeFrom(LINES - 1));

    assertThat(channel.closeFuture().await(30, TimeUnit.SECONDS)).isTrue();
  }

  /** So long that the lines together fill several chunks. */
  private static String text(int line) {
    return line + "x".repeat(900) + "\r\n";
  }

  private void writeFrom(int line) {
    if (line < LINES) {
      var _ =
          channel
              .writeAndFlush(Unpooled.copiedBuffer(text(line), US_ASCII))
              .addListener(_ -> writeFrom(line + 1));
    }
  }
}
