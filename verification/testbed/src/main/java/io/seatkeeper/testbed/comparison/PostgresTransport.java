package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.driver.NonBlockingConnectionPool.Listener;
import io.seatkeeper.testbed.driver.Transport;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a load generator's transactions to PostgreSQL, and keeps the latest result. */
public final class PostgresTransport implements Transport<PostgresTransport.Transaction> {
  private static final long BUSY_POLL_MILLIS = 20;

  private AsyncResult<RowSet<Row>> latest = Future.failedFuture("Nothing has been sent.");

  /** One prepared statement, which commits by itself. */
  public record Transaction(String sql, Tuple parameters) {}

  @Override
  public <C> Connections<C> open(
      List<InetSocketAddress> addresses,
      int count,
      Function<C, Transaction> requests,
      Listener<C> listener)
      throws IOException {
    Vertx vertx = singleLoop();
    try {
      return new Pooled<>(vertx, addresses.getFirst().getPort(), count, requests, listener);
    } catch (IOException e) {
      vertx.close().await();
      throw e;
    }
  }

  /** Runs one statement on a new connection, and returns its first value, if any. */
  static String query(int port, String sql) throws IOException {
    Vertx vertx = singleLoop();
    try {
      return PostgresPool.firstText(
          await(new PostgresPool(vertx, port, 1).execute(sql, Tuple.tuple())));
    } finally {
      vertx.close().await();
    }
  }

  private static Vertx singleLoop() {
    return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setPreferNativeTransport(true));
  }

  private static <T> T await(Future<T> future) throws IOException {
    try {
      return future.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new IOException("PostgreSQL has failed: " + e.getCause(), e);
    }
  }

  /**
   * Whether the latest statement affected any rows.
   *
   * @throws IOException if it failed
   */
  public boolean affectedRows() throws IOException {
    return rows().rowCount() > 0;
  }

  /**
   * The first column of the latest result, which must be two seats.
   *
   * @throws IOException if it is not
   */
  public int[] twoSeats() throws IOException {
    RowSet<Row> rows = rows();
    if (rows.size() != 2) {
      throw new IOException("PostgreSQL returned " + rows.size() + " seats instead of two.");
    }
    var seats = rows.iterator();
    return new int[] {seats.next().getInteger(0), seats.next().getInteger(0)};
  }

  private RowSet<Row> rows() throws IOException {
    if (latest.failed()) {
      throw new IOException("PostgreSQL has failed: " + latest.cause(), latest.cause());
    }
    return latest.result();
  }

  /**
   * The event loop calls the listener itself, which sends the next request from there: two thread
   * switches per transaction would take processor time from PostgreSQL. The owner holds the lock
   * except while it polls, so the clients are still used by one thread at a time.
   */
  private final class Pooled<C> implements Connections<C> {
    private final ReentrantLock turn = new ReentrantLock();
    private final Condition ownerIsNeeded = turn.newCondition();
    private final Vertx vertx;
    private final Context context;
    private final Thread loop;
    private final PostgresPool pool;
    private final int count;
    private final Function<C, Transaction> requests;
    private final Listener<C> listener;
    private int busy;
    private boolean closed;
    private @Nullable IOException failure;

    @SuppressWarnings("LockNotBeforeTry") // It is held until close.
    Pooled(
        Vertx vertx, int port, int count, Function<C, Transaction> requests, Listener<C> listener)
        throws IOException {
      this.vertx = vertx;
      this.context = vertx.getOrCreateContext();
      this.count = count;
      this.requests = requests;
      this.listener = listener;
      this.pool = new PostgresPool(vertx, port, count);
      this.loop = await(onLoop(context, pool::connect));
      turn.lock();
    }

    @Override
    public boolean anyIdle() {
      return busy < count;
    }

    @Override
    public boolean anyBusy() {
      return busy > 0;
    }

    @Override
    public void send(C client) {
      busy++;
      Transaction transaction = requests.apply(client);
      if (Thread.currentThread().equals(loop)) {
        execute(client, transaction);
      } else {
        context.runOnContext(_ -> execute(client, transaction));
      }
    }

    private void execute(C client, Transaction transaction) {
      pool.execute(transaction.sql(), transaction.parameters())
          .onComplete(result -> deliver(client, result));
    }

    private void deliver(C client, AsyncResult<RowSet<Row>> result) {
      turn.lock();
      try {
        if (!closed) {
          int others = --busy;
          latest = result;
          listener.onResponse(client);
          if (busy == others) {
            ownerIsNeeded.signal();
          }
        }
      } catch (IOException | RuntimeException e) {
        failure = new IOException(e.getMessage(), e);
      } finally {
        turn.unlock();
      }
    }

    @Override
    @SuppressWarnings("WaitNotInLoop") // The caller polls in a loop.
    public void poll() throws IOException {
      try {
        // While all connections are busy, waking the owner would only cost processor time.
        boolean _ = ownerIsNeeded.await(anyIdle() ? 1 : BUSY_POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
      if (failure != null) {
        throw failure;
      }
    }

    @Override
    public long cpuNanos() {
      return ManagementFactory.getThreadMXBean().getThreadCpuTime(loop.threadId());
    }

    @Override
    public void close() {
      closed = true;
      turn.unlock();
      vertx.close().await();
    }
  }

  /** Starts the work on the context's event loop, and returns that thread when it is done. */
  private static Future<Thread> onLoop(Context context, Supplier<Future<?>> work) {
    Promise<Thread> promise = Promise.promise();
    context.runOnContext(_ -> work.get().map(Thread.currentThread()).onComplete(promise));
    return promise.future();
  }
}
