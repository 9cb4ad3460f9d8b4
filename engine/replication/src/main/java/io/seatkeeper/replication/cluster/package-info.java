/** This node among others: its replicas, their membership, and what operators ask of a cluster. */
@NullMarked
package io.seatkeeper.replication.cluster;

import org.jspecify.annotations.NullMarked;
