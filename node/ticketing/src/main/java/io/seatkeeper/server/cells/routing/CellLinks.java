package io.seatkeeper.server.cells.routing;

import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.gateway.CellProxy;
import io.vertx.core.http.HttpServerRequest;

/** A node's HTTP connections to and from other cells. */
public interface CellLinks {
  /** Whether a node has already routed a request to this cell. */
  boolean hasReceived(HttpServerRequest request);

  /** The port on which this node receives those requests. */
  int number();

  /** Fails until the port is open. */
  CellProxy proxyTo(Cell cell);
}
