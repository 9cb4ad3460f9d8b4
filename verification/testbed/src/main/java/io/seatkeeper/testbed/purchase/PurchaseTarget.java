package io.seatkeeper.testbed.purchase;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * A deployment, and the way in which clients reach it.
 *
 * @param protocol for one thread
 * @param proxies the process ids of what stands between the clients and the deployment
 */
record PurchaseTarget(
    PurchaseSystem system,
    Deployment deployment,
    InetSocketAddress address,
    PurchaseProtocol<?> protocol,
    int maxConnections,
    List<Long> proxies) {
  /** The processes whose CPU time counts. */
  List<Long> processes() {
    return Stream.concat(deployment.processes().stream(), proxies.stream()).toList();
  }
}
