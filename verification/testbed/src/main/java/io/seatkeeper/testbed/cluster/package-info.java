/**
 * A cluster on this machine: its nodes, load balancer and monitoring, each in a process of its own.
 */
@NullMarked
package io.seatkeeper.testbed.cluster;

import org.jspecify.annotations.NullMarked;
