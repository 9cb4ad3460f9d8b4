package io.seatkeeper.server.listener;

import io.seatkeeper.replication.raft.ListenCheck;
import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.pipeline.RequestListener;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP server on its event loops, all on one port. */
public final class Listeners implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);
  private static final int MAX_LINE_BYTES = 4096;

  /** The largest headers a request may have. */
  public static final int MAX_HEADER_BYTES = 16 * 1024;

  private static final int BACKLOG = 8192;
  private static final long SWEEP_MILLIS = 1000;
  private static final long START_SECONDS = 30;
  private static final long DRAIN_SECONDS = 10;

  private final Vertx vertx;
  private final List<HttpServer> servers;
  private final RequestListener requestListener;
  private final ConnectionLimits limits;

  private Listeners(
      Vertx vertx,
      List<HttpServer> servers,
      RequestListener requestListener,
      ConnectionLimits limits) {
    this.requestListener = requestListener;
    this.limits = limits;
    this.vertx = vertx;
    this.servers = servers;
  }

  /**
   * Creates one event loop per processor. They use io_uring where Linux allows it, which batches
   * the I/O of many connections and saves a quarter of a node's CPU time. Otherwise they use native
   * epoll, which reports all ready connections: the JDK's selector reports only 1,024, which would
   * hide how long the others wait.
   */
  public static Vertx newVertx() {
    VertxOptions options =
        new VertxOptions()
            .setEventLoopPoolSize(Runtime.getRuntime().availableProcessors())
            .setPreferNativeTransport(true);
    Transport ring = Transport.IO_URING;
    boolean allowed = ring != null && ring.available();
    LOG.info(
        "HTTP connections use {}",
        allowed ? "io_uring" : "the default transport: io_uring is not available");
    return allowed
        ? Vertx.builder().with(options).withTransport(ring).build()
        : Vertx.vertx(options);
  }

  /**
   * Listens on every event loop.
   *
   * @param vertx the event loops, which are closed with the listeners
   * @param others the other ports it listens on as well
   * @param limits what connections may do
   * @throws IOException when a port cannot be listened on
   */
  public static Listeners open(
      Vertx vertx,
      String host,
      int port,
      RequestListener requestListener,
      List<? extends TlsPort> others,
      ConnectionLimits limits)
      throws IOException {
    int loops = Runtime.getRuntime().availableProcessors();
    List<HttpServer> servers = new CopyOnWriteArrayList<>();
    try {
      SocketAddress address =
          port == 0
              ? SocketAddress.sharedRandomPort(1, host)
              : SocketAddress.inetSocketAddress(port, host);
      listen(vertx, address, serverOptions(limits), requestListener, limits, servers, loops);
      for (TlsPort other : others) {
        SocketAddress localAddress = SocketAddress.inetSocketAddress(other.port(), other.host());
        listen(
            vertx,
            localAddress,
            other.configureTls(serverOptions(limits)),
            requestListener,
            limits,
            servers,
            loops);
      }
      return new Listeners(vertx, servers, requestListener, limits);
    } catch (IOException e) {
      var _ = vertx.close();
      throw e;
    }
  }

  /** A port that was opened while the node runs. */
  @FunctionalInterface
  public interface OpenPort {
    void close();
  }

  /**
   * Takes the same requests on a further port.
   *
   * @throws IOException when it cannot be listened on
   */
  public OpenPort openTls(TlsPort other) throws IOException {
    SocketAddress address = SocketAddress.inetSocketAddress(other.port(), other.host());
    List<HttpServer> portServers = new CopyOnWriteArrayList<>();
    int loops = Runtime.getRuntime().availableProcessors();
    String deployment =
        listen(
            vertx,
            address,
            other.configureTls(serverOptions(limits)),
            requestListener,
            limits,
            portServers,
            loops);
    servers.addAll(portServers);
    return () -> {
      servers.removeAll(portServers);
      var _ = vertx.undeploy(deployment);
    };
  }

  /**
   * Serves an additional plain HTTP port with its own handler.
   *
   * @throws IOException when it cannot be listened on
   */
  public OpenPort openPlain(String host, int port, Handler<HttpServerRequest> handler)
      throws IOException {
    SocketAddress address = SocketAddress.inetSocketAddress(port, host);
    HttpServer server =
        bindAndWait(
            address,
            () ->
                vertx
                    .createHttpServer(serverOptions(limits))
                    .requestHandler(handler)
                    .listen(address));
    return () -> {
      var _ = server.close();
    };
  }

  /** Takes the same requests on a free loopback port, and returns it. */
  public int openLoopback() throws IOException {
    SocketAddress address =
        SocketAddress.sharedRandomPort(2, InetAddress.getLoopbackAddress().getHostAddress());
    List<HttpServer> portServers = new CopyOnWriteArrayList<>();
    listen(
        vertx,
        address,
        serverOptions(limits),
        requestListener,
        limits,
        portServers,
        Runtime.getRuntime().availableProcessors());
    servers.addAll(portServers);
    return portServers.getFirst().actualPort();
  }

  public Vertx vertx() {
    return vertx;
  }

  public int port() {
    return servers.getFirst().actualPort();
  }

  @Override
  public void close() {
    try {
      Future.join(
              servers.stream()
                  .map(server -> server.shutdown(DRAIN_SECONDS, TimeUnit.SECONDS))
                  .toList())
          .toCompletionStage()
          .toCompletableFuture()
          .get(DRAIN_SECONDS + 5, TimeUnit.SECONDS);
      vertx.close().toCompletionStage().toCompletableFuture().get(5, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("The HTTP server did not close in time", e);
    }
  }

  private static HttpServerOptions serverOptions(ConnectionLimits limits) {
    return new HttpServerOptions()
        .setAcceptBacklog(BACKLOG)
        .setTcpNoDelay(true)
        // Load balancers speak HTTP/1.1 to what is behind them, and so does everything here.
        .setHttp2ClearTextEnabled(false)
        .setIdleTimeout(limits.defaultIdleMillis())
        .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
        // It would count all clients of a proxy together; Http2ResetLimit applies instead.
        .setHttp2RstFloodMaxRstFramePerWindow(0)
        .setMaxInitialLineLength(MAX_LINE_BYTES)
        .setMaxHeaderSize(MAX_HEADER_BYTES)
        // Nobody speaks WebSocket here, and each request would be looked at for it.
        .setPerMessageWebSocketCompressionSupported(false)
        .setPerFrameWebSocketCompressionSupported(false)
        .setHandle100ContinueAutomatically(false);
  }

  /** Returns the Vert.x deployment ID. */
  private static String listen(
      Vertx vertx,
      SocketAddress address,
      HttpServerOptions options,
      RequestListener requestListener,
      ConnectionLimits limits,
      List<HttpServer> servers,
      int instances)
      throws IOException {
    return bindAndWait(
        address,
        () ->
            vertx.deployVerticle(
                () -> new Listener(options, address, requestListener, limits, servers),
                new DeploymentOptions().setInstances(instances)));
  }

  private static <T> T bindAndWait(SocketAddress address, Supplier<Future<T>> start)
      throws IOException {
    try {
      if (address.port() > 0) {
        try (ListenCheck check = new ListenCheck()) {
          check.reserve(address.host(), address.port(), "the address");
        }
      }
      return start
          .get()
          .toCompletionStage()
          .toCompletableFuture()
          .get(START_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while starting to listen", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(
          "Cannot listen on "
              + address.host()
              + ":"
              + Math.max(0, address.port())
              + ": is another program using it? Choose another"
              + " port.",
          e);
    }
  }

  /** One event loop's share of the connections. */
  private static final class Listener extends VerticleBase {
    private final HttpServerOptions options;
    private final SocketAddress address;
    private final RequestListener requestListener;
    private final ConnectionLimits limits;
    private final List<HttpServer> servers;

    Listener(
        HttpServerOptions options,
        SocketAddress address,
        RequestListener requestListener,
        ConnectionLimits limits,
        List<HttpServer> servers) {
      this.options = options;
      this.address = address;
      this.requestListener = requestListener;
      this.limits = limits;
      this.servers = servers;
    }

    @Override
    public Future<?> start() {
      Context ownContext = context;
      EventLoopMailbox loop = new EventLoopMailbox(ownContext);
      vertx.setPeriodic(SWEEP_MILLIS, _ -> requestListener.timeOutRequests(loop));
      vertx.setPeriodic(EventLoopMailbox.TICK_MILLIS, _ -> loop.measureLag());
      Handler<HttpServerRequest> requestHandler = requestListener.handlerFor(loop);
      return vertx
          .createHttpServer(options)
          .connectionHandler(connectionHandler(loop))
          .requestHandler(request -> {
            ConnectionLimits.onRequest(request);
            requestHandler.handle(request);
          })
          .invalidRequestHandler(requestListener::rejectMalformed)
          .listen(address)
          .onSuccess(servers::add);
    }

    private Handler<HttpConnection> connectionHandler(EventLoopMailbox loop) {
      AdmissionQueue admissionQueue = requestListener.newAdmissionQueue(loop);
      ConnectionThrottle connectionThrottle = new ConnectionThrottle(admissionQueue == null);
      return connection -> {
        limits.onConnection(connection);
        if (connection instanceof ConnectionBase base) {
          connectionThrottle.onConnection(base.channel());
          if (admissionQueue != null) {
            admissionQueue.onConnection(base.channel());
          }
        }
      };
    }
  }
}
