package io.seatkeeper.testbed.faults;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy on loopback through which everything takes a while, each way, as between two regions;
 * and which can be cut.
 *
 * <p>A connection is accepted at once, cut or not: its delay begins with its first byte. A target
 * that refuses shows as a connection that ends. What is under way in one direction is bounded.
 */
public final class SlowLink implements AutoCloseable {
  private static final int BACKLOG = 1024;
  private static final int CHUNK_BYTES = 16 * 1024;
  private static final int MAX_CHUNKS = 256;
  private static final int CONNECT_MILLIS = 5_000;

  private final InetSocketAddress target;
  private final long oneWayNanos;
  private final ServerSocket listener;
  private final Wire up = new Wire();
  private final Wire down = new Wire();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private boolean cut;
  private boolean closed;

  /** Bytes, and when they come out at the other end; no bytes for the end of the stream. */
  private record Chunk(ByteBuffer bytes, long dueNanos) {}

  private SlowLink(InetSocketAddress target, Duration oneWay, ServerSocket listener) {
    this.target = target;
    this.oneWayNanos = oneWay.toNanos();
    this.listener = listener;
  }

  /** A link to an address; who connects to {@link #address()} reaches it. */
  public static SlowLink to(InetSocketAddress target, Duration oneWay) throws IOException {
    return between(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), target, oneWay);
  }

  /** The same with a near end of one's own choice. */
  public static SlowLink between(
      InetSocketAddress localAddress, InetSocketAddress target, Duration oneWay)
      throws IOException {
    ServerSocket listener =
        new ServerSocket(localAddress.getPort(), BACKLOG, localAddress.getAddress());
    SlowLink link = new SlowLink(target, oneWay, listener);
    Thread.ofVirtual().name("slow link").start(link::accept);
    return link;
  }

  /** The way to the target, which all connections share. */
  public Wire up() {
    return up;
  }

  /** The way back. */
  public Wire down() {
    return down;
  }

  /** The near end. */
  public InetSocketAddress address() {
    return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
  }

  /** Connections that pass through it. */
  public int connections() {
    return sockets.size() / 2;
  }

  /** Lets nothing through any more; connections stay, and what is under way waits. */
  public synchronized void cut() {
    cut = true;
  }

  /** Lets everything through again, what waited first. */
  public synchronized void heal() {
    cut = false;
    notifyAll();
  }

  /** Ends all connections, as a machine in between that restarts. */
  public void drop() {
    sockets.forEach(SlowLink::close);
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    close(listener);
    drop();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        Thread.ofVirtual().name("slow link opening").start(() -> open(client));
      } catch (IOException _) {
        // Closed, which ends the loop, or a connection that ended while it was accepted.
      }
    }
  }

  private void open(Socket client) {
    Socket far = new Socket();
    sockets.add(client);
    sockets.add(far);
    try {
      passes();
      far.connect(target, CONNECT_MILLIS);
      client.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      pump(client, far, up);
      pump(far, client, down);
    } catch (IOException | InterruptedException _) {
      end(client, far);
    }
  }

  private void pump(Socket from, Socket to, Wire wire) {
    BlockingQueue<Chunk> underWay = new ArrayBlockingQueue<>(MAX_CHUNKS);
    Thread writer = Thread.ofVirtual().name("slow link out").start(() -> write(underWay, from, to));
    Thread.ofVirtual().name("slow link in").start(() -> read(from, to, wire, underWay, writer));
  }

  private void read(
      Socket from, Socket to, Wire wire, BlockingQueue<Chunk> underWay, Thread writer) {
    try {
      InputStream in = from.getInputStream();
      byte[] buffer = new byte[CHUNK_BYTES];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, count);
        underWay.put(new Chunk(bytes, wire.carry(bytes) + oneWayNanos));
        buffer = new byte[CHUNK_BYTES];
      }
      underWay.put(new Chunk(ByteBuffer.allocate(0), System.nanoTime() + oneWayNanos));
    } catch (IOException | InterruptedException _) {
      writer.interrupt();
      end(from, to);
    }
  }

  private void write(BlockingQueue<Chunk> underWay, Socket from, Socket to) {
    try {
      OutputStream out = to.getOutputStream();
      while (true) {
        Chunk chunk = underWay.take();
        Thread.sleep(Duration.ofNanos(chunk.dueNanos() - System.nanoTime()));
        passes();
        if (!chunk.bytes().hasRemaining()) {
          break;
        }
        out.write(chunk.bytes().array(), 0, chunk.bytes().limit());
      }
      to.shutdownOutput();
      if (from.isOutputShutdown()) {
        end(from, to);
      }
    } catch (IOException | InterruptedException _) {
      end(from, to);
    }
  }

  /** Waits while the link is cut. */
  private synchronized void passes() throws InterruptedException, IOException {
    while (cut && !closed) {
      wait();
    }
    if (closed) {
      throw new IOException("the link is closed");
    }
  }

  private void end(Socket first, Socket other) {
    close(first);
    close(other);
    sockets.remove(first);
    sockets.remove(other);
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // It is gone either way.
    }
  }
}
