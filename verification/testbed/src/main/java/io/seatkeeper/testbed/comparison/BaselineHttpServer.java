package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * A baseline for the cost of HTTP alone. It parses each request as the nodes' HTTP library does and
 * returns a node's response without doing any work. Do not change it when the nodes change: it is
 * the upper bound that they are measured against.
 */
final class BaselineHttpServer {
  private static final Buffer HELD =
      Buffer.buffer(
          "{\"holdToken\":\"ARUDNAzjiI7kAAAAAAANx_QADbugBG1haW4AAFrpnrjxuqg0VIriWub452tzwtBx-s_carEQ"
              + "CCmZKRZB\",\"remainingMillis\":899926,\"objects\":[{\"label\":\"1-1\",\"quantity\":1,"
              + "\"category\":\"1\"},{\"label\":\"1-2\",\"quantity\":1,\"category\":\"1\"}]}");

  private static final Buffer RELEASED = Buffer.buffer("{\"released\":2}");

  private static final Buffer REJECTED =
      Buffer.buffer(
          "{\"type\":\"/docs#OBJECT_NOT_FREE\",\"title\":\"Object not free.\",\"status\":409,"
              + "\"detail\":\"1-1 is no longer available. Choose another.\",\"code\":"
              + "\"OBJECT_NOT_FREE\",\"number\":16,\"objects\":[\"1-1\"],\"requestId\":"
              + "\"011bb7607c5ad4de\"}");

  private BaselineHttpServer() {}

  static BenchmarkedSystem startProcess(int port, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    TemporaryFolder folder = cleanup.add(TemporaryFolder.create("seatkeeper-bare-"));
    AttachedProcess server =
        BaselineHttpPeer.startProcess(BaselineHttpServer.class, port, folder.path().resolve("log"));
    cleanup.add(server);
    InetSocketAddress address = BaselineHttpPeer.addressOf(port);
    return new BenchmarkedServer(
        BenchmarkedSystemKind.BARE,
        List.of(server),
        address,
        () -> new SeatkeeperBenchProtocol(address, "sk_bare"),
        Integer.MAX_VALUE);
  }

  public static void main(String[] arguments) {
    BaselineHttpPeer.serve(Integer.parseInt(arguments[0]), BaselineHttpServer::respond);
  }

  private static void respond(HttpServerRequest request) {
    boolean soldOut = request.path().contains("/" + BenchVenueLayout.GONE.key() + "/");
    Buffer answer = soldOut ? REJECTED : request.path().endsWith("/releases") ? RELEASED : HELD;
    request
        .body()
        .onSuccess(
            _ -> {
              request
                  .response()
                  .setStatusCode(soldOut ? 409 : 201)
                  .putHeader("x-content-type-options", "nosniff")
                  .putHeader("x-request-id", "8520dbd51e6f22f9")
                  .putHeader("cache-control", "no-store")
                  .putHeader("access-control-allow-origin", "*")
                  .putHeader(
                      "access-control-expose-headers",
                      "seatkeeper-token, retry-after, etag, x-request-id")
                  .putHeader("seatkeeper-token", "142pygksm37y6.main.1.5")
                  .putHeader("content-type", "application/json")
                  .end(answer);
            });
  }
}
