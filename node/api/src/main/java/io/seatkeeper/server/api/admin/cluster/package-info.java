/** HTTP endpoints for monitoring and operating the cluster. */
@NullMarked
package io.seatkeeper.server.api.admin.cluster;

import org.jspecify.annotations.NullMarked;
