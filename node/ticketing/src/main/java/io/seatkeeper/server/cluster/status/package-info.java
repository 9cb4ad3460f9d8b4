/** HTTP endpoints for monitoring and operating the cluster. */
@NullMarked
package io.seatkeeper.server.cluster.status;

import org.jspecify.annotations.NullMarked;
