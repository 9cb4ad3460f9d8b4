/** A node's health checks and metrics endpoint. */
@NullMarked
package io.seatkeeper.server.api.admin.health;

import org.jspecify.annotations.NullMarked;
