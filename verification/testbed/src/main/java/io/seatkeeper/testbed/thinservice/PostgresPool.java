package io.seatkeeper.testbed.thinservice;

import io.seatkeeper.testbed.comparison.PostgresWire;
import io.seatkeeper.testbed.comparison.PostgresWire.Statement;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * One event loop's connections to PostgreSQL, so that a request never changes threads. A lost
 * connection ends the process, because a benchmark must not continue with a smaller pool.
 */
final class PostgresPool {
  private static final byte[] NOTHING = {};

  private final Deque<Connection> idle = new ArrayDeque<>();
  private final Deque<Query> waiting = new ArrayDeque<>();

  /** Vert.x closes a client that is no longer referenced. */
  private final NetClient client;

  private record Query(Statement statement, List<String> parameters, Promise<String> result) {}

  PostgresPool(Vertx vertx) {
    this.client = vertx.createNetClient();
  }

  /** Adds a connection, once it has prepared the statements. */
  void connect(int port, List<Statement> statements) {
    client
        .connect(port, "127.0.0.1")
        .compose(socket -> new Connection(socket).logIn(statements))
        .onSuccess(this::release)
        .onFailure(failure -> exit(failure.toString()));
  }

  private static void exit(String reason) {
    System.err.println(reason);
    System.exit(1);
  }

  /** Runs a statement as one transaction. The result is its first value, or empty. */
  Future<String> execute(Statement statement, String... parameters) {
    Query query = new Query(statement, List.of(parameters), Promise.promise());
    if (idle.isEmpty()) {
      waiting.add(query);
    } else {
      run(idle.pop(), query);
    }
    return query.result.future();
  }

  private void run(Connection connection, Query query) {
    connection
        .send(connection.wire.executeText(query.statement, query.parameters))
        .onComplete(
            result -> {
              release(connection);
              query.result.handle(result);
            });
  }

  private void release(Connection connection) {
    if (waiting.isEmpty()) {
      idle.push(connection);
    } else {
      run(connection, waiting.remove());
    }
  }

  private static final class Connection {
    private final PostgresWire wire = new PostgresWire();
    private final ByteBuffer received = wire.resumeBuffer(NOTHING);
    private final NetSocket socket;
    private Promise<String> pending = Promise.promise();

    Connection(NetSocket socket) {
      this.socket = socket;
    }

    Future<Connection> logIn(List<Statement> statements) {
      socket.handler(this::receive).closeHandler(_ -> exit("PostgreSQL has closed a connection."));
      return send(wire.encodeLogin())
          .compose(_ -> send(wire.encodePreparation(statements)))
          .map(this);
    }

    Future<String> send(ByteBuffer request) {
      pending = Promise.promise();
      received.clear();
      socket.write(Buffer.buffer(request.remaining()).setBytes(0, request));
      return pending.future();
    }

    private void receive(Buffer bytes) {
      received.put(bytes.getBytes());
      if (wire.isComplete()) {
        try {
          pending.complete(wire.firstText());
        } catch (IOException e) {
          pending.fail(e);
        }
      }
    }
  }
}
