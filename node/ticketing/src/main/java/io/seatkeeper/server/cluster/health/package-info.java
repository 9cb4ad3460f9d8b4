/** A node's health checks and metrics endpoint. */
@NullMarked
package io.seatkeeper.server.cluster.health;

import org.jspecify.annotations.NullMarked;
