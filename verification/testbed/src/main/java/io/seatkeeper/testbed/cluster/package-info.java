/** A local cluster: nodes, load balancer and monitoring, each in its own process. */
@NullMarked
package io.seatkeeper.testbed.cluster;

import org.jspecify.annotations.NullMarked;
