package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The nodes' HTTP library with no application logic, running on all cores. Shows the cost of HTTP
 * alone.
 */
public final class BaselineHttpPeer extends VerticleBase {
  private static final int BACKLOG = 8192;

  private final int port;
  private final Function<Vertx, Handler<HttpServerRequest>> handlers;

  private BaselineHttpPeer(int port, Function<Vertx, Handler<HttpServerRequest>> handlers) {
    this.port = port;
    this.handlers = handlers;
  }

  /**
   * Starts a main class that calls {@link #serve}, on the nodes' Java. Its arguments are the port
   * and those given here.
   */
  public static AttachedProcess startProcess(
      Class<?> program, int port, Path log, Object... arguments)
      throws IOException, InterruptedException {
    List<String> command = NodeLauncher.javaCommand(program);
    command.add(String.valueOf(port));
    for (Object argument : arguments) {
      command.add(argument.toString());
    }
    AttachedProcess server = AttachedProcess.start(command, log);
    PortWaiter.await(program.getSimpleName(), server, addressOf(port), _ -> {});
    return server;
  }

  public static InetSocketAddress addressOf(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** Serves on a port of this machine until the process is ended. */
  public static void serve(int port, Handler<HttpServerRequest> handler) {
    servePerLoop(port, _ -> handler);
  }

  /** Like {@link #serve}, with a handler for each event loop, of which each core has one. */
  public static void servePerLoop(int port, Function<Vertx, Handler<HttpServerRequest>> handlers) {
    int loops = Runtime.getRuntime().availableProcessors();
    Vertx vertx =
        Vertx.vertx(new VertxOptions().setEventLoopPoolSize(loops).setPreferNativeTransport(true));
    vertx
        .deployVerticle(
            () -> new BaselineHttpPeer(port, handlers), new DeploymentOptions().setInstances(loops))
        .onFailure(BaselineHttpPeer::exit);
  }

  /** Ends the peer's process, which fails the benchmark. */
  public static void exit(Throwable failure) {
    System.err.println(failure);
    System.exit(1);
  }

  @Override
  public Future<?> start() {
    return vertx
        .createHttpServer(new HttpServerOptions().setTcpNoDelay(true).setAcceptBacklog(BACKLOG))
        .requestHandler(handlers.apply(vertx))
        .listen(port, "127.0.0.1");
  }
}
