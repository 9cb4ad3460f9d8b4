package io.seatkeeper.server.gateway;

import io.vertx.core.AsyncResult;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves one data node's host name and checks its health. Confined to one event loop.
 *
 * <p>The gateway connects by IP address, because the HTTP client would cache a name's addresses for
 * five minutes, and a restarted pod has a new one.
 */
final class DataNodeMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(DataNodeMonitor.class);
  private static final long TIMEOUT_MILLIS = 1_000;
  private static final int SERVING = 200;

  /** Failed checks between repeated log messages while a node is not ready. */
  private static final long REMINDER_CHECKS = 60;

  private final Vertx vertx;
  private final HttpClient client;
  private final boolean tls;
  private final DataNode node;
  private List<String> addresses = List.of();
  private int chosen;
  private boolean resolving;
  private boolean checking;
  private long failedChecks;
  private String lastReason = "";

  DataNodeMonitor(Vertx vertx, HttpClient client, boolean tls, DataNode node) {
    this.vertx = vertx;
    this.client = client;
    this.tls = tls;
    this.node = node;
  }

  /** Starts a lookup and a health check, unless they are in progress. Neither delays the other. */
  void poll() {
    if (!resolving) {
      resolving = true;
      vertx.executeBlocking(this::resolveHost, false).onComplete(this::onResolved);
    }
    checkHealth();
  }

  private List<String> resolveHost() throws UnknownHostException {
    return Stream.of(InetAddress.getAllByName(node.host()))
        .map(InetAddress::getHostAddress)
        .toList();
  }

  /** A failed lookup keeps the last addresses: sales continue while DNS is down. */
  private void onResolved(AsyncResult<List<String>> lookup) {
    resolving = false;
    if (lookup.failed()) {
      if (addresses.isEmpty()) {
        markNotReady("its host name cannot be resolved", ": " + lookup.cause().getMessage());
      }
      return;
    }
    List<String> previous = addresses;
    addresses = lookup.result();
    chosen = previous.isEmpty() ? -1 : addresses.indexOf(previous.get(chosen));
    if (chosen < 0) {
      if (!previous.isEmpty()) {
        LOG.info("Data node {} has moved from {} to {}", node.address(), previous, addresses);
      }
      selectAddress(0);
      checkHealth();
    }
  }

  private void selectAddress(int index) {
    chosen = index;
    node.connectTo(addresses.get(index));
  }

  private void checkHealth() {
    if (checking || addresses.isEmpty()) {
      return;
    }
    checking = true;
    String address = addresses.get(chosen);
    client
        .request(
            node.requestOptions(HttpMethod.GET, "/health/serving", tls).setTimeout(TIMEOUT_MILLIS))
        .compose(HttpClientRequest::send)
        .map(HttpClientResponse::statusCode)
        .onComplete(response -> onHealthResponse(address, response));
  }

  private void onHealthResponse(String address, AsyncResult<Integer> response) {
    checking = false;
    node.recordHealthCheck(response.succeeded());
    if (response.failed()) {
      if (node.isReady() && !node.isDown()) {
        // One late response is often just load, which slows all nodes at once.
        node.markSuspect();
      } else {
        markNotReady("no response", " from " + address + ": " + response.cause().getMessage());
      }
      if (address.equals(addresses.get(chosen))) {
        selectAddress((chosen + 1) % addresses.size());
      }
    } else if (response.result() != SERVING) {
      markNotReady("its health check returns " + response.result(), "");
    } else {
      if (!node.isReady()) {
        LOG.info("Data node {} is ready", node.address());
      }
      failedChecks = 0;
      node.setReady(true);
    }
  }

  private void markNotReady(String reason, String detail) {
    if (failedChecks++ % REMINDER_CHECKS == 0 || !reason.equals(lastReason)) {
      LOG.info("Data node {} is not ready: {}{}", node.address(), reason, detail);
    }
    lastReason = reason;
    node.setReady(false);
  }
}
