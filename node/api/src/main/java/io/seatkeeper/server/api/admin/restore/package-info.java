/**
 * Restores a cluster, reconciles it with what happened after the restore point, and promotes it.
 */
@NullMarked
package io.seatkeeper.server.api.admin.restore;

import org.jspecify.annotations.NullMarked;
