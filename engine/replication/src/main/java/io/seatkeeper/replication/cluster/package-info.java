/** This node's part in a cluster: its replicas, their membership, and operator commands. */
@NullMarked
package io.seatkeeper.replication.cluster;

import org.jspecify.annotations.NullMarked;
