/** The health of nodes and the state of the cluster, as operators and load balancers see them. */
@NullMarked
package io.seatkeeper.server.cluster.status;

import org.jspecify.annotations.NullMarked;
