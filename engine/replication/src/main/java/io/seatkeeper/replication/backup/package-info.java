/** Continuous backup of the logs, and bootstrapping a cluster from it. */
@NullMarked
package io.seatkeeper.replication.backup;

import org.jspecify.annotations.NullMarked;
