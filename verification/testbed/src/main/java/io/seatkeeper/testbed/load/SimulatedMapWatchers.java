package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.testbed.http.LoadHttpRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Simulates thousands of browsers with an event's map open, each receiving the live feed on its own
 * connection. One thread serves all of them.
 */
public final class SimulatedMapWatchers implements AutoCloseable {
  private static final String CHANGED = "event: changes\ndata: {\"version\":";

  /** Connections opened between two polls. */
  private static final int AT_ONCE = 20;

  private final Selector selector;
  private final ByteBuffer buffer = ByteBuffer.allocate(256 * 1024);
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;
  private volatile Count count = new Count(0, 0);
  private volatile long version;

  /** The watchers that have received a snapshot, and those that have reached the target version. */
  public record Count(int shown, int upToDate) {}

  private SimulatedMapWatchers(InetSocketAddress address, ByteBuffer request, int people)
      throws IOException {
    this.selector = Selector.open();
    this.thread = Thread.ofPlatform().name("crowd").unstarted(() -> run(address, request, people));
  }

  /** Connects watchers to {@code http://host:port} as fast as they are accepted. */
  public static SimulatedMapWatchers open(URI url, String event, int people) throws IOException {
    InetSocketAddress address = new InetSocketAddress(url.getHost(), url.getPort());
    ByteBuffer request =
        LoadHttpRequest.get("/v1/events/" + event + "/changes")
            .withHeader("Connection", "keep-alive")
            .withHeader(
                "User-Agent",
                "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko)"
                    + " Chrome/140.0.0.0 Safari/537.36")
            .withHeader("Accept", "text/event-stream")
            .withHeader("Cache-Control", "no-cache")
            .withHeader("Referer", url + "/e/" + event)
            .withHeader("Accept-Encoding", "gzip, deflate, br, zstd")
            .withHeader("Accept-Language", "en-GB,en;q=0.9")
            .encode(LoadHttpRequest.commonHeaders(address, ""));
    SimulatedMapWatchers watchers = new SimulatedMapWatchers(address, request, people);
    watchers.thread.start();
    return watchers;
  }

  public void setTargetVersion(long ofVersion) {
    version = ofVersion;
    count = new Count(0, 0);
  }

  /** Returns the latest periodic count. */
  public Count count() {
    return count;
  }

  private void run(InetSocketAddress address, ByteBuffer request, int people) {
    long countedNanos = System.nanoTime();
    int connectedCount = 0;
    try {
      while (closing.getCount() > 0) {
        for (int quota = AT_ONCE; quota > 0 && connectedCount < people; quota--) {
          connectWatcher(address, request);
          connectedCount++;
        }
        selector.select(this::readFeed, 5);
        long nowNanos = System.nanoTime();
        if (nowNanos - countedNanos > TimeUnit.MILLISECONDS.toNanos(200)) {
          countedNanos = nowNanos;
          recount();
        }
      }
    } catch (IOException _) {
      // There are no more connections to be had: those who are missing are seen in the count.
      recount();
    } finally {
      disconnectAll();
    }
  }

  private void connectWatcher(InetSocketAddress address, ByteBuffer request) throws IOException {
    SocketChannel channel = SocketChannel.open(address);
    channel.write(request.duplicate());
    channel.configureBlocking(false);
    channel.register(selector, SelectionKey.OP_READ, new FeedState());
  }

  private void readFeed(SelectionKey key) {
    FeedState feed = (FeedState) key.attachment();
    try {
      int length = ((SocketChannel) key.channel()).read(buffer.clear());
      if (length < 0) {
        key.interestOps(0);
      } else {
        feed.parseChunk(new String(buffer.array(), 0, length, US_ASCII));
      }
    } catch (IOException _) {
      key.interestOps(0);
    }
  }

  private void recount() {
    long upTo = version;
    int shownCount = 0;
    int upToDate = 0;
    for (SelectionKey key : selector.keys()) {
      FeedState feed = (FeedState) key.attachment();
      shownCount += feed.shown ? 1 : 0;
      upToDate += feed.version >= upTo ? 1 : 0;
    }
    if (upTo == version) {
      count = new Count(shownCount, upToDate);
    }
  }

  private void disconnectAll() {
    for (SelectionKey key : selector.keys()) {
      try {
        key.channel().close();
      } catch (IOException _) {
        // It is gone all the same.
      }
    }
    try {
      selector.close();
    } catch (IOException _) {
      // Nobody listens any more.
    }
  }

  @Override
  public void close() {
    closing.countDown();
    selector.wakeup();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static final class FeedState {
    private String end = "";
    private boolean shown;
    private long version = -1;

    void parseChunk(String piece) {
      String text = end + piece;
      shown |= text.contains("event: snapshot");
      int changeStart = text.lastIndexOf(CHANGED);
      int number = changeStart + CHANGED.length();
      int after = changeStart < 0 ? -1 : text.indexOf(',', number);
      if (after > 0) {
        version = Math.max(version, Long.parseLong(text, number, after, 10));
      }
      end = text.substring(Math.max(0, text.length() - 2 * CHANGED.length()));
    }
  }
}
